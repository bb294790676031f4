/**
 * Injects errors into the real file system with libfiu, which makes `pwrite`, `fdatasync` or `open` fail in a process
 * that runs the real driver or a whole node. `prlimit` takes a node's file descriptors away. Every acknowledged write
 * must still be there when the node restarts without faults.
 */
import { type ChildProcess, execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { constants, tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { buildSync } from "esbuild";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { clusterStatus, connect, type Graft } from "../../src/index.ts";
import { readFolder } from "../../src/lib/storage/read-folder.ts";
import { realFileSystem } from "../../src/lib/storage/real-file-system.ts";
import { GRAFT, GraftCluster, GraftProcess } from "../support/graft-cluster.ts";
import { missingTools, skipNoteFor } from "../support/tools.ts";

const { EDQUOT, EIO, ENOSPC } = constants.errno;
const WRITE = "posix/io/rw/pwrite";
const SYNC = "posix/io/sync/fdatasync";
const OPEN = "posix/io/oc/open";

const missing = spawnSync("fiu-run", ["-h"]).error !== undefined;
if (missing) process.stderr.write("skipped: the real disk's faults need fiu-run (Debian: fiu-utils)\n");

type Line = Readonly<Record<string, unknown>> & { readonly type: string };

const folder = missing ? "" : mkdtempSync(join(tmpdir(), "graft-disk-"));
const program = join(folder, "disk-node.mjs");
const control = join(folder, "ctrl");

afterAll(() => {
  if (!missing) rmSync(folder, { recursive: true, force: true });
});

function setFault(pid: number | undefined, command: "enable" | "disable", name: string, errno = 0): void {
  const what = command === "enable" ? `enable name=${name},failinfo=${errno}` : `disable name=${name}`;
  execFileSync("fiu-ctrl", ["-f", control, "-c", what, String(pid)]);
}

/** A node on a disk whose faults can be switched on and off. */
class FaultyNode {
  readonly lines: Line[] = [];
  readonly #child: ChildProcess;
  #reported: () => void = () => undefined;

  constructor(data: string) {
    this.#child = spawn("fiu-run", ["-x", "-f", control, process.execPath, program, data]);
    onTestFinished(() => void this.#child.kill("SIGKILL"));
    if (this.#child.stdout === null) throw new Error("no output");
    createInterface({ input: this.#child.stdout }).on("line", (line) => {
      const parsed: Line = JSON.parse(line);
      this.lines.push(parsed);
      this.#reported();
    });
  }

  /** Resolves with the first matching line, past or future, whose position is `from` or later. */
  async line(matches: (line: Line) => boolean, from = 0): Promise<Line> {
    for (;;) {
      const found = this.lines.slice(from).find(matches);
      if (found !== undefined) return found;
      await new Promise<void>((reported) => {
        this.#reported = reported;
      });
    }
  }

  async leading(): Promise<this> {
    await this.line(({ role }) => role === "leader");
    return this;
  }

  send(command: string): void {
    this.#child.stdin?.write(`${command}\n`);
  }

  async propose(count: number, bytes: number): Promise<Line[]> {
    const from = this.lines.length;
    this.send(`propose ${count} ${bytes}`);
    await this.line(({ type }) => type === "answered", from);
    return this.lines.slice(from);
  }

  async request(command: "report" | "journal"): Promise<Line> {
    const from = this.lines.length;
    this.send(command);
    return this.line(({ type }) => type === command, from);
  }

  fault(command: "enable" | "disable", name: string, errno = 0): void {
    setFault(this.#child.pid, command, name, errno);
  }

  get acknowledged(): unknown[] {
    return this.lines.filter(({ type }) => type === "acknowledged").map(({ text }) => text);
  }

  async stop(): Promise<Line> {
    this.send("close");
    return this.stopped();
  }

  async stopped(): Promise<Line> {
    const line = await this.line(({ type }) => type === "stopped");
    if (this.#child.exitCode === null && this.#child.signalCode === null) await once(this.#child, "exit");
    return line;
  }
}

let runs = 0;
const start = (data: string): Promise<FaultyNode> => new FaultyNode(data).leading();
const newData = (): string => join(folder, `data-${++runs}`);

/** Returns the index after which the log on disk begins. */
async function logBaseIndex(data: string): Promise<number> {
  const contents = await readFolder(realFileSystem, data);
  await contents.close();
  return contents.recovered.base.index;
}

/** Restarts the node without faults, and checks that it has each of the `acknowledged` commands exactly once. */
async function expectKept(data: string, acknowledged: readonly unknown[]): Promise<void> {
  const node = await start(data);
  await node.propose(1, 10);
  const { texts } = await node.request("journal");
  if (!Array.isArray(texts)) throw new Error("no journal");
  expect(texts.filter((text) => acknowledged.includes(text))).toEqual(acknowledged);
  await node.stop();
}

describe.skipIf(missing)("on the real file system", () => {
  beforeAll(() => {
    buildSync({
      entryPoints: [fileURLToPath(new URL("./disk-node.ts", import.meta.url))],
      outfile: program,
      bundle: true,
      platform: "node",
      format: "esm",
      target: "node20.15",
    });
  });

  test.each([
    ["EIO on a write", WRITE, EIO],
    ["EIO on a sync", SYNC, EIO],
    ["ENOSPC on a sync", SYNC, ENOSPC],
  ])("%s stops the node, and every acknowledged command survives the restart", async (_, name, errno) => {
    const data = newData();
    const node = await start(data);
    await node.propose(20, 300);
    expect(node.acknowledged).toHaveLength(20);
    node.fault("enable", name, errno);
    node.send("propose 20 300");
    expect(await node.stopped()).toMatchObject({ code: "STORAGE_FAILED" });
    expect(node.acknowledged).toHaveLength(20);
    const refused = node.lines.filter(({ type }) => type === "refused");
    expect(refused).toHaveLength(20);
    expect(new Set(refused.map(({ code, mayHaveExecuted }) => `${code} ${mayHaveExecuted}`))).toEqual(
      new Set(["UNCERTAIN true"]),
    );
    await expectKept(data, node.acknowledged);
  });

  test("ENOSPC on a write makes the node refuse commands, and the accepted ones commit once there is space", async () => {
    const data = newData();
    const node = await start(data);
    await node.propose(20, 300);
    node.fault("enable", WRITE, ENOSPC);
    node.send("propose 1 300");
    while ((await node.request("report")).diskFull !== true);
    const refused = await node.propose(5, 300);
    expect(refused.filter(({ type }) => type === "refused")).toMatchObject(
      Array.from({ length: 5 }, () => ({ code: "OVERLOADED", mayHaveExecuted: false })),
    );
    expect(await node.request("report")).toMatchObject({ role: "leader", diskFull: true });
    expect(node.acknowledged).toHaveLength(20);
    node.fault("disable", WRITE);
    await node.line(({ type }) => type === "answered", node.lines.indexOf(refused.at(-1) ?? { type: "" }) + 1);
    expect(node.acknowledged).toHaveLength(21);
    while ((await node.request("report")).diskFull !== false);
    await node.propose(5, 300);
    expect(node.acknowledged).toHaveLength(26);
    expect(await node.stop()).toMatchObject({ code: null });
    await expectKept(data, node.acknowledged);
  });

  test("a node that compacts its log because the disk is full restores the compacted commands from its snapshot after a restart", async () => {
    const data = newData();
    const node = await start(data);
    await node.propose(20, 300);
    node.send("snapshot");
    await expect.poll(async () => (await node.request("report")).snapshotIndex).toBeGreaterThan(20);
    node.fault("enable", OPEN, ENOSPC);
    while ((await node.request("report")).diskFull !== true) await node.propose(16, 1_000);
    await expect.poll(() => logBaseIndex(data)).toBeGreaterThan(20);
    expect(await node.stop()).toMatchObject({ code: null });
    await expectKept(data, node.acknowledged);
  });

  test("ENOSPC on creating the next segment makes the node refuse commands, and loses no acknowledged one", async () => {
    const data = newData();
    const node = await start(data);
    node.fault("enable", OPEN, ENOSPC);
    for (let i = 0; (await node.request("report")).diskFull !== true && i < 100; i++) await node.propose(16, 1_000);
    const answers = await node.propose(5, 1_000);
    expect(answers.filter(({ type, code }) => type === "refused" && code === "OVERLOADED")).toHaveLength(5);
    expect(await node.request("report")).toMatchObject({ role: "leader", diskFull: true });
    expect(await node.stop()).toMatchObject({ code: null });
    await expectKept(data, node.acknowledged);
  });
});

/**
 * Makes a process run out of a resource, such as file descriptors or disk space. Returns the function that ends the
 * shortage.
 */
type Refusal = (pid: number | undefined) => () => void;

const refuseDescriptors: Refusal = (pid) => {
  const prlimit = (...args: string[]): string =>
    execFileSync("prlimit", ["--pid", String(pid), ...args], { encoding: "utf8" }).trim();
  const usual = prlimit("--nofile", "--output=SOFT", "--noheadings");
  // Only the standard streams fit under this limit. The files that are open stay open.
  prlimit("--nofile=3:");
  return () => void prlimit(`--nofile=${usual}:`);
};

const refuseWrites =
  (errno: number): Refusal =>
  (pid) => {
    setFault(pid, "enable", WRITE, errno);
    return () => setFault(pid, "disable", WRITE);
  };

const SNAPSHOT_EVERY = 100;
/**
 * How long a shortage lasts. An idle node checks its memory and its folder once a second, so both checks run during it.
 */
const REFUSED_MS = 2_000;

const PROGRAMS = {
  "graft node": [GRAFT, "node", "--json", "--log-level", "warn"],
  startNode: [fileURLToPath(new URL("./embedded-node.mjs", import.meta.url))],
};

/** Starts the only node of `cluster`, which wins each election however busy the host is. */
async function startWholeNode(cluster: GraftCluster, form: keyof typeof PROGRAMS): Promise<GraftProcess> {
  const flags = ["--data", join(cluster.folder, "n1"), "--size", "1", "--snapshot-every", String(SNAPSHOT_EVERY)];
  const args = ["-f", control, process.execPath, ...PROGRAMS[form], ...flags];
  const node = new GraftProcess(args, { NATS_URL: cluster.url }, ["fiu-run", "-x"]);
  onTestFinished(async () => void (await node.kill()));
  await node.prints(/"nodeStarted"/);
  return node;
}

/** Writes new keys, and remembers those that the node has acknowledged. */
class Writer {
  readonly acknowledged: string[] = [];
  readonly #kv: Graft["kv"];
  #written = 0;

  constructor({ kv }: Graft) {
    this.#kv = kv;
  }

  /** Writes enough keys to make the node take a snapshot. Rejects if a write fails. */
  async write(): Promise<void> {
    const keys = Array.from({ length: SNAPSHOT_EVERY }, () => `key/${this.#written++}`);
    await Promise.all(keys.map((key) => this.#kv.put(key, "value").then(() => this.acknowledged.push(key))));
  }
}

const noPrlimit = missingTools("prlimit");

describe.skipIf(missing || noPrlimit !== null).each(["graft node", "startNode"] as const)(
  `a node that is started with %s${skipNoteFor(noPrlimit)}`,
  (form) => {
    test.each([
      ["descriptors", "EIO", refuseDescriptors],
      ["space", "ENOSPC", refuseWrites(ENOSPC)],
      ["quota", "EDQUOT", refuseWrites(EDQUOT)],
    ] as const)("survives running out of %s, but stops if an fsync fails with %s", async (_, syncError, refuse) => {
      const cluster = await GraftCluster.start({ size: 0 });
      onTestFinished(() => cluster.close());
      const node = await startWholeNode(cluster, form);
      const access = { servers: cluster.url, cluster: "graft" };
      const graft = await connect({ ...access, callTimeoutMs: 60_000 });
      onTestFinished(() => graft.close());
      const writer = new Writer(graft);
      const snapshotIndex = async () => (await clusterStatus(access)).nodes[0]?.detail?.report?.snapshotIndex;
      const whileRunning = (work: Promise<unknown>) =>
        Promise.race([work, node.ended.then(({ stdout }) => expect.fail(`the node has stopped:\n${stdout}`))]);

      await graft.kv.put("ready", "value");
      let allow = refuse(node.child.pid);
      await sleep(REFUSED_MS);
      allow();
      await whileRunning(writer.write());

      allow = refuse(node.child.pid);
      const writing = writer.write().then(() => writer.write());
      await node.prints(/the disk is full|the disk has no space/);
      await sleep(REFUSED_MS);
      const whileRefused = await snapshotIndex();
      allow();
      await whileRunning(writing.then(() => writer.write()));
      await expect.poll(snapshotIndex).toBeGreaterThan(whileRefused ?? Number.NaN);

      setFault(node.child.pid, "enable", SYNC, constants.errno[syncError]);
      const unsynced = graft.kv.put("unsynced", "value").catch(() => undefined);
      await node.prints(/STORAGE_FAILED/);
      await node.kill();

      await startWholeNode(cluster, form);
      await unsynced;
      const { items } = await graft.kv.listKeys("key/", { limit: 1000 });
      expect(items.map(({ key }) => key).toSorted()).toEqual(writer.acknowledged.toSorted());
    });
  },
);
