/** The modes of everything that nodes and tools create on a real disk. */
import { chmodSync, lstatSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { backup, rescue, restore, startNode } from "../../src/index.ts";
import { startBroker } from "../../src/lab/broker/server.ts";
import { saveInFolder } from "../../src/lib/operations/diagnostics/recorder/recording-file.ts";
import { poolIo } from "../../src/lib/storage/io-pool.ts";
import { DiskFileSystem } from "../../src/lib/storage/real-file-system.ts";
import { releasedFiles } from "../lib/node/restore/old-cluster.ts";
import { STEADY, testFolder } from "../support/live-cluster.ts";

const modeOf = (path: string): number => lstatSync(path).mode & 0o777;

/** Checks that only the owner can access each file and folder below `root`, and returns their names. */
function expectPrivate(root: string): string[] {
  const names = readdirSync(root, { recursive: true, encoding: "utf8" });
  for (const name of names) {
    // A listed file may be gone by now, because a running node renames its preallocated log segments.
    const status = lstatSync(join(root, name), { throwIfNoEntry: false });
    if (status !== undefined)
      expect((status.mode & 0o777).toString(8), name).toBe(status.isDirectory() ? "700" : "600");
  }
  return names;
}

async function setUp() {
  const broker = await startBroker();
  onTestFinished(() => broker.close());
  const options = { cluster: { name: "zy", size: 1 }, nats: { servers: broker.url }, timing: STEADY };
  return { root: await testFolder(), servers: broker.url, options };
}

describe.skipIf(process.platform === "win32")("with a umask of 0", () => {
  beforeEach(() => {
    const before = process.umask(0);
    return () => void process.umask(before);
  });

  test("only the owner may read a data folder, its backup, and a restored or rescued folder", async () => {
    const { root, servers, options } = await setUp();
    const dataDir = join(root, "data/n1");
    const node = await startNode({ ...options, dataDir, logLevel: "silent" });
    onTestFinished(() => node.close());
    await backup(join(root, "backup"), { cluster: "zy", servers, callTimeoutMs: 30_000 });
    expect(expectPrivate(root)).toEqual(expect.arrayContaining(["data/n1/snapshot.dat", "data/n1/key-value-store"]));
    await node.close();
    await restore(join(root, "backup"), { dataDir: join(root, "restored/n1") });
    await rescue(dataDir, { confirm: true });
    expect(expectPrivate(root)).toEqual(
      expect.arrayContaining(["restored/n1/snapshot.dat", expect.stringMatching(/before-rescue.*snapshot/)]),
    );
  });

  test("only the owner may read the folder of protocol graft, where a node stores its vote", async () => {
    const { root, options } = await setUp();
    const node = await startNode({ ...options, protocol: "graft", dataDir: join(root, "n1") });
    await node.close();
    expect(expectPrivate(root)).toContain("n1/graft-state.json");
  });

  test("only the owner may read a node's recording, even if it is written through libuv's thread pool", async () => {
    const root = await testFolder();
    await saveInFolder(new DiskFileSystem(poolIo), join(root, "recordings"), "n1", Uint8Array.of(1));
    expect(expectPrivate(root)).toHaveLength(2);
  });

  test("a world-readable data folder from an earlier release can be opened, and keeps its mode", async () => {
    const { root, options } = await setUp();
    const dataDir = join(root, "a");
    mkdirSync(dataDir);
    chmodSync(dataDir, 0o755);
    for (const [name, bytes] of releasedFiles("a")) writeFileSync(join(dataDir, name), bytes, { mode: 0o644 });
    const node = await startNode({ ...options, cluster: { name: "fixture" }, dataDir, logLevel: "silent" });
    await node.close();
    expect([node.id, modeOf(dataDir), modeOf(join(dataDir, "snapshot.dat"))]).toEqual(["a", 0o755, 0o644]);
  });
});
