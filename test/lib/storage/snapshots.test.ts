/** Snapshot files, and how the log is recovered with them. */
import { normalize } from "node:path";
import { describe, expect, test } from "vitest";
import { MemoryFileSystem } from "../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import type { Storage } from "../../../src/lib/raft/ports/storage.ts";
import {
  append,
  chooser,
  commands,
  FOLDER,
  formation,
  loseAll,
  open,
  refusal,
  reopen,
  settle,
  write,
} from "./support.ts";

const { configuration } = formation;
const at = (index: number, term = 1) => ({ index, term });

async function take(storage: Storage, index: number, chunks: readonly string[], term = 1): Promise<void> {
  const sink = await storage.snapshots.begin(at(index, term), configuration);
  for (const chunk of chunks) await sink.write(Buffer.from(chunk));
  await sink.commit();
}

async function dataOf({ snapshots }: Storage): Promise<string> {
  const bytes = await snapshots.read(0, 1_000);
  return Buffer.from(bytes).toString();
}

interface Held {
  /** Resolves when the snapshot has reached the step at which it is held up. */
  readonly reached: Promise<void>;
  goOn(): void;
}

/** Holds up the next snapshot, either when its file is created or when it is synced. */
function holdSnapshot(disk: MemoryFileSystem, step: "create" | "sync"): Held {
  let reach = (): void => undefined;
  let goOn = (): void => undefined;
  const reached = new Promise<void>((done) => (reach = done));
  const gone = new Promise<void>((done) => (goOn = done));
  const wait = (): Promise<void> => {
    reach();
    return gone;
  };
  const open = disk.open.bind(disk);
  disk.open = async (path, mode) => {
    if (!path.endsWith("snapshot.dat.new")) return open(path, mode);
    if (step === "create") await wait();
    const file = await open(path, mode);
    return { ...file, sync: () => (step === "sync" ? wait().then(file.sync) : file.sync()) };
  };
  return { reached, goOn };
}

describe("a snapshot", () => {
  test("that was written in chunks of any size is read back unchanged after a loss of power", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    await append(storage, write(...commands(1, 1, 5)));
    await take(storage, 3, ["abc", "", "defg"]);
    disk.crash(loseAll);
    const again = await open(disk);
    expect(again.snapshots.latest).toEqual({ last: at(3), configuration, bytes: 7 });
    expect(await dataOf(again)).toBe("abcdefg");
    expect(Buffer.from(await again.snapshots.read(2, 3)).toString()).toBe("cde");
    expect(await again.snapshots.read(7, 10)).toHaveLength(0);
    expect(again.recovered.entries).toHaveLength(5);
    await again.close();
  });

  test("that is unfinished is ignored after a restart, and removed when the next one begins", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    await append(storage, write(...commands(1, 1, 9)));
    await take(storage, 3, ["old"]);
    const sink = await storage.snapshots.begin(at(6), configuration);
    await sink.write(Buffer.from("half"));
    expect(await dataOf(storage)).toBe("old");
    disk.kill();
    const again = await open(disk);
    expect(again.snapshots.latest?.last).toEqual(at(3));
    await take(again, 9, ["new"]);
    expect(await dataOf(again)).toBe("new");
    expect((await disk.list(FOLDER)).filter((name) => name.startsWith("snapshot"))).toEqual(["snapshot.dat"]);
    await again.close();
  });

  test("is synced after every 4 MiB, even within one large chunk, so that a sync of the log never waits for the whole snapshot", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    const unsynced = [0];
    disk.onOperation = ({ type, path, bytes }) => {
      if (path.includes("snapshot")) unsynced.push(type === "sync" ? 0 : (unsynced.at(-1) ?? 0) + bytes);
    };
    const mebibyte = "x".repeat(1024 * 1024);
    await take(storage, 3, [mebibyte.repeat(9), ...Array.from({ length: 9 }, () => mebibyte)]);
    expect(Math.max(...unsynced)).toBe(4 * 1024 * 1024);
    expect(storage.snapshots.latest?.bytes).toBe(18 * 1024 * 1024);
    await storage.close();
    const again = await open(disk);
    expect(again.snapshots.latest?.bytes).toBe(18 * 1024 * 1024);
    await again.close();
  });

  test("is intact even if the caller's buffer changes during the write", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    const sink = await storage.snapshots.begin(at(3), configuration);
    const state = Buffer.from("as it was");
    disk.onOperation = ({ type }) => void (type === "write" && state.fill("x"));
    await sink.write(state);
    await sink.commit();
    disk.onOperation = () => undefined;
    await storage.close();
    const again = await open(disk);
    expect(await dataOf(again)).toBe("as it was");
    await again.close();
  });

  test("that finds no space fails with DISK_FULL, and the previous one is kept", async () => {
    for (const failing of ["create", "write", "rename"]) {
      const disk = new MemoryFileSystem();
      const storage = await open(disk);
      await append(storage, write(...commands(1, 1, 9)));
      await take(storage, 3, ["the old one"]);
      disk.failOperation = ({ type, path }) =>
        type === failing && path.includes("snapshot") ? Object.assign(new Error("full"), { code: "ENOSPC" }) : null;
      expect(await refusal(take(storage, 6, ["new"])), failing).toEqual({
        code: "DISK_FULL",
        values: { reason: "full" },
      });
      disk.failOperation = null;
      expect(await dataOf(storage)).toBe("the old one");
      await take(storage, 6, ["the new one"]);
      await append(storage, write(...commands(1, 10, 10)));
      disk.crash(loseAll);
      const again = await open(disk);
      expect(await dataOf(again)).toBe("the new one");
      await again.close();
    }
  });

  test("that hits the limit of open files fails with DISK_FULL, and the next one succeeds", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    const list = disk.list.bind(disk);
    const tooMany = (): Error => Object.assign(new Error("too many open files"), { code: "EMFILE" });
    disk.list = () => Promise.reject(tooMany());
    disk.failOperation = ({ type }) => (type === "create" ? tooMany() : null);
    expect(await refusal(take(storage, 3, ["new"]))).toMatchObject({ code: "DISK_FULL" });
    disk.list = list;
    disk.failOperation = null;
    await take(storage, 3, ["new"]);
    expect(await dataOf(storage)).toBe("new");
    await storage.close();
  });

  test("that was aborted leaves no file", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    const sink = await storage.snapshots.begin(at(3), configuration);
    await sink.write(Buffer.from("half"));
    await sink.abort();
    expect((await disk.list(FOLDER)).filter((name) => name.startsWith("snapshot"))).toEqual([]);
    await expect(sink.write(Buffer.from("more"))).rejects.toThrow("aborted");
    await storage.close();
  });

  test("that is being committed during close() is finished before the folder is unlocked", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    await append(storage, write(...commands(1, 1, 9)));
    const sync = holdSnapshot(disk, "sync");
    const taken = take(storage, 6, ["the last one"]);
    await sync.reached;
    const closed = storage.close();
    await settle();
    expect((await refusal(open(disk))).code).toBe("DATA_FOLDER_IN_USE");
    sync.goOn();
    await Promise.all([taken, closed]);
    const again = await open(disk);
    expect(await dataOf(again)).toBe("the last one");
    await again.close();
  });

  test("that begins during close() leaves no file, and none can begin afterwards", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    const creation = holdSnapshot(disk, "create");
    const begun = storage.snapshots.begin(at(3), configuration);
    await creation.reached;
    const closed = storage.close();
    await settle();
    expect((await refusal(open(disk))).code).toBe("DATA_FOLDER_IN_USE");
    creation.goOn();
    await closed;
    await expect((await begun).write(Buffer.from("more"))).rejects.toThrow("aborted");
    await expect(storage.snapshots.begin(at(3), configuration)).rejects.toThrow("closed");
    expect(await disk.list(FOLDER)).toEqual(["segment-0.log", "segment-1.log"]);
  });

  test("whose sync gives ENOSPC fails with STORAGE_FAILED", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    disk.failOperation = ({ type }) => (type === "sync" ? Object.assign(new Error("full"), { code: "ENOSPC" }) : null);
    expect((await refusal(take(storage, 3, ["new"]))).code).toBe("STORAGE_FAILED");
  });

  test("that is missing after the log was compacted gives LOG_DAMAGED", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    await append(storage, write(...commands(1, 1, 9)));
    await take(storage, 6, ["the state"]);
    storage.forget(at(5));
    await append(storage, write(...commands(1, 10, 10)));
    await storage.close();
    await disk.remove(`${FOLDER}/snapshot.dat`);
    expect(await refusal(open(disk))).toEqual({
      code: "LOG_DAMAGED",
      values: { file: normalize(`${FOLDER}/snapshot.dat`), offset: 0 },
    });
  });

  test("is the old one or the new one, whole, wherever the power is cut", async () => {
    for (let cut = 0; cut < 14; cut++)
      for (let seed = 0; seed < 8; seed++) {
        const disk = new MemoryFileSystem();
        const storage = await open(disk);
        await append(storage, write(...commands(1, 1, 9)));
        await take(storage, 3, ["the old one"]);
        let left = cut;
        disk.onOperation = () => {
          left -= 1;
          if (left < 0) disk.powerOff();
        };
        const done = await take(storage, 6, ["the", " new", " one"]).then(
          () => true,
          () => false,
        );
        disk.onOperation = null;
        disk.crash(chooser(seed));
        const again = await open(disk);
        const index = again.snapshots.latest?.last.index;
        expect([cut, seed, index, await dataOf(again)]).toEqual([
          cut,
          seed,
          index,
          index === 6 ? "the new one" : "the old one",
        ]);
        if (done) expect([cut, seed, index]).toEqual([cut, seed, 6]);
        await again.close();
      }
  });

  test("with any byte damaged gives LOG_DAMAGED with its file name", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    await append(storage, write(...commands(1, 1, 3)));
    await take(storage, 3, ["some data"]);
    await storage.close();
    const path = `${FOLDER}/snapshot.dat`;
    const whole = disk.contents(path);
    for (let position = 0; position < whole.length; position++) {
      disk.corrupt(path, position, Uint8Array.of((whole[position] ?? 0) ^ 0x40));
      expect(await refusal(open(disk))).toMatchObject({ code: "LOG_DAMAGED", values: { file: normalize(path) } });
      disk.corrupt(path, position, Uint8Array.of(whole[position] ?? 0));
    }
    expect((await reopen(disk)).entries).toHaveLength(3);
  });
});

describe("a log with a snapshot", () => {
  test("is reset to the snapshot if the log is too short or conflicts with the snapshot, and then accepts later entries", async () => {
    for (const entries of [[], commands(1, 1, 4), commands(1, 1, 9)]) {
      const disk = new MemoryFileSystem();
      const storage = await open(disk);
      await append(storage, write(...entries));
      await take(storage, 7, ["of a leader"], 5);
      disk.crash(loseAll);
      const again = await open(disk);
      expect(again.recovered).toMatchObject({ base: at(7, 5), entries: [] });
      await append(again, write(...commands(5, 8, 9)));
      disk.crash(loseAll);
      expect(await reopen(disk)).toMatchObject({ base: at(7, 5), entries: commands(5, 8, 9) });
    }
  });

  test("drops the compacted entries when it switches to a new segment, and stays small", async () => {
    const disk = new MemoryFileSystem();
    const storage = await open(disk);
    for (let index = 1; index <= 400; index++) {
      await append(storage, write(...commands(1, index, index)));
      if (index % 10 !== 0) continue;
      await take(storage, index, [`state ${index}`]);
      storage.forget(at(index - 2));
    }
    expect(storage.bytesOnDisk).toBeLessThan(3 * 2_048);
    disk.crash(loseAll);
    const { base, entries } = await reopen(disk);
    expect(entries.at(-1)?.index).toBe(400);
    expect(base.index).toBeGreaterThan(300);
    expect(entries[0]?.index).toBe(base.index + 1);
  });

  test("takes no entries that would leave a gap", async () => {
    const storage = await open(new MemoryFileSystem());
    await append(storage, write(...commands(1, 1, 3)));
    expect(() => storage.append(write(...commands(1, 5, 5)), () => undefined)).toThrow(RangeError);
    await storage.close();
  });
});
