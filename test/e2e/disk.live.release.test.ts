/** Running nodes whose data folder goes away, or whose application occupies libuv's thread pool. */
import { existsSync, readdirSync, renameSync, rmSync } from "node:fs";
import { open, stat } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { startBroker } from "../../src/lab/broker/server.ts";
import { startCluster } from "../../src/lab/cluster/cluster.ts";
import type { ClusterEvent } from "../../src/lab/cluster/events.ts";
import type { GraftError } from "../../src/lib/errors.ts";
import { startNode } from "../../src/lib/node/start-node.ts";
import { encodeCommand } from "../../src/lib/store/keys/format.ts";
import { blockOnFifo, hasFifos } from "../lib/storage/fifo.ts";
import { scratchFolder } from "../lib/storage/scratch.ts";
import { eventually } from "../support/eventually.ts";
import { QUICK, settledLeader } from "../support/live-cluster.ts";

// Load the modules that `startNode` imports lazily now, because Node.js reads modules through libuv's thread pool,
// which some tests block.
await Promise.all([import("../../src/lib/node/same-thread.ts"), import("../../src/lib/node/compat/graft-node.ts")]);

const LOST = { code: "DATA_FOLDER_LOST" };

/** The options of a cluster of one node, for either protocol. */
async function alone() {
  const broker = await startBroker();
  onTestFinished(() => broker.close());
  const dataDir = join(scratchFolder(), "n1");
  return { cluster: { name: "zy", size: 1 }, nats: { servers: broker.url }, dataDir, timing: QUICK };
}

const put = (bytes: number): Uint8Array => encodeCommand({ type: "put", key: "key", value: new Uint8Array(bytes) });

/** Blocks every thread of libuv's pool. Returns a function that checks that they are still blocked. */
function blockPool(): () => void {
  const size = Number(process.env.UV_THREADPOOL_SIZE ?? 4);
  blockOnFifo((path) => Promise.all(Array.from({ length: size }, async () => (await open(path, "r")).close())));
  const answered = vi.fn();
  void stat(".").then(answered);
  return () => expect(answered).not.toHaveBeenCalled();
}

describe.each(["same", "worker"] as const)("thread: %s", (thread) => {
  test("an idle node stops when its data folder is deleted, and does not recreate the folder to save its recording", async () => {
    const options = await alone();
    const node = await startNode({ ...options, thread, logLevel: "silent", record: true });
    onTestFinished(() => node.close());
    await node.lead(() => undefined);
    const failed = new Promise<GraftError>((resolve) => node.on("error", resolve));
    rmSync(options.dataDir, { recursive: true });
    expect(await failed).toMatchObject({ ...LOST, values: { folder: options.dataDir } });
    expect(node.isLeader()).toBe(false);
    expect(existsSync(options.dataDir)).toBe(false);
  });

  test("a node that waits for the others to form a cluster gives up when its folder is deleted", async () => {
    const options = { ...(await alone()), cluster: { name: "zy", size: 3 } };
    const onWait = (): void => rmSync(options.dataDir, { recursive: true, force: true });
    await expect(startNode({ ...options, thread, logLevel: "silent", onWait })).rejects.toMatchObject(LOST);
  });

  test.runIf(hasFifos)(
    "a node forms a cluster, leads, starts a new log segment and takes a snapshot while libuv's thread pool is blocked",
    async () => {
      const options = await alone();
      const expectStillBlocked = blockPool();
      const node = await startNode({ ...options, thread, logLevel: "silent", snapshotEvery: 100 });
      await node.lead(() => undefined);
      for (let i = 0; i < 4; i++) await node.propose(put(200_000));
      for (let i = 0; i < 100; i++) await node.propose(put(10));
      await eventually(async () => expect((await node.report()).snapshotIndex).toBeGreaterThan(0));
      await node.lead(() => undefined);
      await node.close();
      expectStillBlocked();
    },
  );
});

describe('with the option protocol: "graft"', () => {
  test.each(["", "graft-state.json"])(
    "a node stops when its data folder or its state file is deleted (path in the folder: '%s')",
    async (name) => {
      const options = await alone();
      const node = await startNode({ ...options, protocol: "graft" });
      onTestFinished(() => node.close());
      await expect.poll(() => node.isLeader()).toBe(true);
      const failed = new Promise<GraftError>((resolve) => node.on("error", resolve));
      const file = join(options.dataDir, name);
      rmSync(file, { recursive: true });
      expect(await failed).toMatchObject(LOST);
      expect(node.state).toBe("stopped");
      expect(existsSync(file)).toBe(false);
    },
  );

  test.runIf(hasFifos)("a node saves its vote and leads while libuv's thread pool is blocked", async () => {
    const options = await alone();
    const expectStillBlocked = blockPool();
    const node = await startNode({ ...options, protocol: "graft" });
    await expect.poll(() => node.isLeader()).toBe(true);
    await node.close();
    expectStillBlocked();
  });
});

test("startCluster does not restart a node whose data folder is gone, and restart() works once the folder is back", async () => {
  const dataDir = scratchFolder();
  const events: ClusterEvent[] = [];
  const onEvent = (event: ClusterEvent): void => void events.push(event);
  const cluster = await startCluster({ size: 3, dataDir, timing: QUICK, logLevel: "silent", onEvent });
  onTestFinished(() => cluster.close());
  const id = await settledLeader(cluster);
  const node = cluster.node(id);
  const { incarnation } = await node.report();
  renameSync(join(dataDir, id), join(dataDir, "away"));
  const stopped = await eventually(
    () => events.find(({ type }) => type === "nodeStopped") ?? expect.fail("no node has stopped"),
  );
  expect(stopped).toMatchObject({ node: id, error: LOST });
  await expect.poll(async () => (await cluster.waitForLeader()) !== id).toBe(true);
  expect(node.running).toBe(false);
  await expect(node.restart()).rejects.toMatchObject(LOST);
  expect(readdirSync(dataDir)).not.toContain(id);
  renameSync(join(dataDir, "away"), join(dataDir, id));
  await node.restart();
  expect(await node.report()).toMatchObject({ incarnation });
});
