/** The storage on a real disk: the file system, and the lock between threads and processes. */
import { type ChildProcess, type ForkOptions, fork, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { link, mkdir, mkdtemp, readdir, readFile, rename, rm, stat, symlink, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { build } from "esbuild";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { lockBySocketFile, lockFromWithin, socketFileOf } from "../../../src/lib/storage/folder-lock.ts";
import { realFileSystem } from "../../../src/lib/storage/real-file-system.ts";
import { append, formation, NOTHING, open, refusal, reopen, vote } from "./support.ts";

let scratch: string;
let folder: string;
let holderFile: string;
const workers: Worker[] = [];
const children: ChildProcess[] = [];

beforeAll(async () => {
  const bundles = await mkdtemp(join(tmpdir(), "graft-holder-"));
  holderFile = join(bundles, "holder.mjs");
  const entry = new URL("fixtures/holder.ts", import.meta.url).pathname;
  await build({ entryPoints: [entry], outfile: holderFile, bundle: true, platform: "node", format: "esm" });
});
afterAll(() => rm(join(holderFile, ".."), { recursive: true }));

beforeEach(async () => {
  scratch = await mkdtemp(join(tmpdir(), "graft-storage-"));
  folder = join(scratch, "deep", "n1");
});
afterEach(async () => {
  await Promise.all(workers.splice(0).map((worker) => worker.terminate()));
  for (const child of children.splice(0)) await kill(child);
  await rm(scratch, { recursive: true });
});

async function startWorker(): Promise<{ worker: Worker; message: unknown }> {
  const worker = new Worker(holderFile, { workerData: folder });
  workers.push(worker);
  const [message] = await once(worker, "message");
  return { worker, message };
}

async function startProcess(options: ForkOptions = {}): Promise<{ child: ChildProcess; message: unknown }> {
  const child = fork(holderFile, [folder], options);
  children.push(child);
  const [message] = await once(child, "message");
  return { child, message };
}

/** Options for a process that shares the disk but has its own network namespace, like a container. */
const apart: ForkOptions = { execPath: "unshare", execArgv: ["-rn", process.execPath] };
const hasNetworksApart = spawnSync("unshare", ["-rn", "true"]).status === 0;

async function kill(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const exited = once(child, "exit");
  child.kill("SIGKILL");
  await exited;
}

/** Leaves a stale socket file at `path`, as a killed lock holder does. */
async function leaveSocket(path: string): Promise<void> {
  const script = `require("net").createServer().listen(${JSON.stringify(path)}, () => process.kill(process.pid, "SIGKILL"))`;
  const child = spawn(process.execPath, ["-e", script]);
  children.push(child);
  await once(child, "exit");
}

describe("a write", () => {
  test.each([1, 256 * 1024, 256 * 1024 + 1, 1024 * 1024])(
    "of %d bytes is written completely at its offset",
    async (bytes) => {
      const path = join(scratch, "file");
      const file = await realFileSystem.open(path, "create");
      await file.write(Buffer.from("ab"), 0);
      await file.write(Buffer.alloc(bytes, 7), 1);
      await file.sync();
      await file.close();
      const found = await readFile(path);
      expect(found.length).toBe(1 + bytes);
      expect(found.indexOf(7)).toBe(1);
      expect(found.every((byte, at) => at === 0 || byte === 7)).toBe(true);
    },
  );

  test("starts only after the microtasks that were already queued", async () => {
    const path = join(scratch, "file");
    const file = await realFileSystem.open(path, "create");
    const order: string[] = [];
    queueMicrotask(() => order.push(`said, ${readFileSync(path).length} bytes on disk`));
    await file.write(Buffer.from("x"), 0).then(() => order.push(`written, ${readFileSync(path).length} bytes on disk`));
    expect(order).toEqual(["said, 0 bytes on disk", "written, 1 bytes on disk"]);
    await file.close();
  });

  test("that the kernel refuses rejects with the kernel's error code", async () => {
    const path = join(scratch, "file");
    const file = await realFileSystem.open(path, "create");
    await file.close();
    for (const bytes of [1, 1024 * 1024])
      await expect(file.write(Buffer.alloc(bytes), 0)).rejects.toMatchObject({ code: "EBADF" });
  });
});

describe("on a real disk", () => {
  test("the term, the vote and the initial configuration survive many segment changes and restarts", async () => {
    const at = { folder, segmentBytes: 1024 };
    let term = 0;
    for (let restart = 0; restart < 4; restart++) {
      const storage = await open(realFileSystem, at);
      expect(storage.recovered).toMatchObject({ hardState: { term }, tornBytes: 0 });
      if (restart === 0) await append(storage, { ...NOTHING, formation });
      for (let i = 0; i < 30; i++) await append(storage, vote(++term, "n2"));
      await storage.close();
    }
    expect(await reopen(realFileSystem, at)).toMatchObject({ formation, hardState: vote(120, "n2").hardState });
    expect(await realFileSystem.list(folder)).toEqual(["segment-0.log", "segment-1.log"]);
  });

  test("opening the storage discards a torn write at the end of the log, and fails with LOG_DAMAGED for a flipped bit", async () => {
    const at = { folder, segmentBytes: 4096 };
    const path = join(folder, "segment-0.log");
    const storage = await open(realFileSystem, at);
    for (let term = 1; term <= 3; term++) await append(storage, vote(term, "n2"));
    await storage.close();
    const bytes = await readFile(path);
    const end = bytes.findLastIndex((byte) => byte !== 0);
    bytes[end] = 0;
    await writeFile(path, bytes);
    const torn = await reopen(realFileSystem, at);
    expect(torn.hardState.term).toBe(2);
    expect(torn.tornBytes).toBeGreaterThan(40);
    const flipped = await readFile(path);
    flipped.writeUInt8(flipped.readUInt8(70) ^ 1, 70);
    await writeFile(path, flipped);
    const values = { file: path, offset: 32 };
    expect(await refusal(open(realFileSystem, at))).toEqual({ code: "LOG_DAMAGED", values });
    expect((await readFile(path)).equals(flipped)).toBe(true);
  });

  test("a path that is a file cannot be a data folder", async () => {
    const file = join(scratch, "file");
    await writeFile(file, "mine");
    for (const path of [file, join(file, "below")]) {
      const { code, values } = await refusal(open(realFileSystem, { folder: path }));
      expect(code).toBe("DATA_FOLDER_UNREADABLE");
      expect(values).toMatchObject({ folder: path, reason: expect.stringMatching(/EEXIST|ENOTDIR/) });
    }
    expect(await readFile(file, "utf8")).toBe("mine");
  });

  test("realFileSystem creates, writes, reads, renames and removes files as the FileSystem interface specifies", async () => {
    await realFileSystem.makeFolder(folder);
    await realFileSystem.makeFolder(folder);
    const path = join(folder, "file");
    await expect(realFileSystem.open(path, "existing")).rejects.toThrow("ENOENT");
    const file = await realFileSystem.open(path, "create");
    await expect(realFileSystem.open(path, "create")).rejects.toThrow("EEXIST");
    await file.write(Buffer.from("abcdef"), 2);
    await file.sync();
    expect(await file.size()).toBe(8);
    const bytes = Buffer.alloc(10);
    expect(await file.read(bytes, 4)).toBe(4);
    expect(bytes.subarray(0, 4).toString()).toBe("cdef");
    await file.close();
    await realFileSystem.rename(path, join(folder, "renamed"));
    await realFileSystem.syncFolder(folder);
    expect(await realFileSystem.list(folder)).toEqual(["renamed"]);
    await realFileSystem.remove(join(folder, "renamed"));
    expect(await realFileSystem.list(folder)).toEqual([]);
  });
});

test.runIf(process.platform === "linux")(
  "makeFolder fails instead of looping where the file system cannot create folders",
  async () => {
    await expect(realFileSystem.makeFolder("/proc/graft-test/n1")).rejects.toThrow("ENOENT");
  },
);

test("makeFolder reports a dangling link or a file in the path by its error code", async () => {
  await symlink(join(scratch, "unmounted"), join(scratch, "link"));
  await expect(realFileSystem.makeFolder(join(scratch, "link", "n1"))).rejects.toThrow(/ENOENT.*link'$/);
  await writeFile(join(scratch, "file"), "");
  await expect(realFileSystem.makeFolder(join(scratch, "file"))).rejects.toThrow("EEXIST");
  await expect(realFileSystem.makeFolder(join(scratch, "file", "n1"))).rejects.toThrow("ENOTDIR");
});

test("a locked folder can be synced even after it has been renamed", async () => {
  await realFileSystem.makeFolder(folder);
  const lock = await realFileSystem.lock(folder);
  await rename(folder, join(scratch, "elsewhere"));
  await realFileSystem.syncFolder(folder);
  await lock?.release();
  await expect(realFileSystem.syncFolder(folder)).rejects.toThrow("ENOENT");
});

describe("the lock of a data folder", () => {
  const inUse = () => ({ code: "DATA_FOLDER_IN_USE", values: { folder } });

  test("refuses a second open in the same process, even through a symlink", async () => {
    const storage = await open(realFileSystem, { folder });
    expect(await refusal(open(realFileSystem, { folder }))).toEqual(inUse());
    const otherPath = join(scratch, "link");
    await symlink(folder, otherPath);
    expect((await refusal(open(realFileSystem, { folder: otherPath }))).code).toBe("DATA_FOLDER_IN_USE");
    await storage.close();
    await (await open(realFileSystem, { folder: otherPath })).close();
  });

  test("is held by a worker thread until the thread is terminated", async () => {
    const { worker, message } = await startWorker();
    expect(message).toBe("held");
    expect(await refusal(open(realFileSystem, { folder }))).toEqual(inUse());
    expect((await startWorker()).message).toBe("DATA_FOLDER_IN_USE");
    await worker.terminate();
    await (await open(realFileSystem, { folder })).close();
  });

  test("is held by another process until the process is killed", async () => {
    const { child, message } = await startProcess();
    expect(message).toBe("held");
    expect(await refusal(open(realFileSystem, { folder }))).toEqual(inUse());
    await kill(child);
    const storage = await open(realFileSystem, { folder });
    expect((await startProcess()).message).toBe("DATA_FOLDER_IN_USE");
    await storage.close();
  });

  test.skipIf(!hasNetworksApart)(
    "is held by a process in another network namespace until the process is killed",
    async () => {
      const { child, message } = await startProcess(apart);
      expect(message).toBe("held");
      expect(await refusal(open(realFileSystem, { folder }))).toEqual(inUse());
      await kill(child);
      const storage = await open(realFileSystem, { folder });
      expect((await startProcess(apart)).message).toBe("DATA_FOLDER_IN_USE");
      await storage.close();
      expect(await readdir(folder)).toEqual(["segment-0.log", "segment-1.log"]);
    },
  );

  test("does not affect another folder", async () => {
    const first = await open(realFileSystem, { folder });
    const second = await open(realFileSystem, { folder: join(scratch, "n2") });
    await Promise.all([first.close(), second.close()]);
  });
});

describe.runIf(process.platform === "linux")("the lock socket inside a data folder", () => {
  beforeEach(() => mkdir(folder, { recursive: true }));

  test("has one holder and is removed on release, however long the folder's path is", async () => {
    const far = join(folder, "far".repeat(50));
    await mkdir(far);
    for (const path of [folder, far]) {
      const lock = await lockFromWithin(path);
      expect(lock).not.toBeNull();
      expect(await lockFromWithin(path)).toBeNull();
      await lock?.release();
      const next = await lockFromWithin(path);
      expect(next).not.toBeNull();
      await next?.release();
    }
    expect(await readdir(far)).toEqual([]);
  });

  test("is not essential: a folder in which no socket can be created still cannot be locked twice", async () => {
    const lock = await realFileSystem.lock("/proc/self");
    expect(lock).not.toBeNull();
    expect(await realFileSystem.lock("/proc/self")).toBeNull();
    await lock?.release();
  });

  test("is never granted twice when several callers clean up after a dead holder at once", async () => {
    const left = join(scratch, "left.sock");
    await leaveSocket(left);
    for (let round = 0; round < 20; round++) {
      await link(left, join(folder, "in-use-0123456789abcdef.sock"));
      const locks = await Promise.all(Array.from({ length: 5 }, () => lockFromWithin(folder)));
      expect(locks.filter((lock) => lock !== null).length).toBeLessThan(2);
      await Promise.all(locks.map((lock) => lock?.release()));
      const lock = await lockFromWithin(folder);
      expect(lock).not.toBeNull();
      await lock?.release();
      expect(await readdir(folder)).toEqual([]);
    }
  });
});

describe("a lock that is a socket file", () => {
  test("has one holder, and can be taken again after its release", async () => {
    const path = join(scratch, "lock.sock");
    const lock = await lockBySocketFile(path);
    expect(lock).not.toBeNull();
    expect(await lockBySocketFile(path)).toBeNull();
    await lock?.release();
    const next = await lockBySocketFile(path);
    expect(next).not.toBeNull();
    await next?.release();
  });

  test("is placed in /tmp if its path in the system's temporary folder would exceed the 103-byte limit for sockets", () => {
    const longest = "/".padEnd(103 - "/lock.sock".length, "t");
    expect(socketFileOf("lock", longest)).toBe(`${longest}/lock.sock`);
    expect(socketFileOf("lock", longest.replace("t", "é"))).toBe("/tmp/lock.sock");
  });

  test("is taken over when a dead holder left it behind", async () => {
    const path = join(scratch, "lock.sock");
    await leaveSocket(path);
    expect((await stat(path)).isSocket()).toBe(true);
    const lock = await lockBySocketFile(path);
    expect(lock).not.toBeNull();
    expect(await lockBySocketFile(path)).toBeNull();
    await lock?.release();
  });

  test("is not taken from a holder that is alive", async () => {
    const path = join(scratch, "lock.sock");
    const server = createServer().listen(path);
    await once(server, "listening");
    expect(await lockBySocketFile(path)).toBeNull();
    server.close();
  });
});
