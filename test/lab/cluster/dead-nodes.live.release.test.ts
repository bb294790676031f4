/**
 * `waitForSync` fails if a node returns from a fault, and is then stopped by an error of the application's state
 * machine.
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { type ClusterOptions, startCluster } from "../../../src/lab/cluster/cluster.ts";
import { connectClient } from "../../../src/lib/client/session/connect.ts";
import { STEADY, settledLeader, testFolder } from "../../support/live-cluster.ts";

const PATIENT = { timeoutMs: "1m" };

/**
 * The source of a faulty state machine. Its snapshot forgets that "open" was applied, so "use" throws after a restore.
 * A command that equals a node's id throws on that node only.
 */
const forgetful = (restore: string) => `
  import { workerData } from "node:worker_threads";
  export function createStateMachine() {
    let isOpen = false;
    return {
      apply(bytes) {
        const command = Buffer.from(bytes).toString();
        if (command === workerData.nodeId) throw new Error("killed on purpose");
        if (command === "use" && !isOpen) throw new Error("the account is not open");
        isOpen = true;
        return bytes;
      },
      query: (bytes) => bytes,
      snapshot: () => [],
      async restore(chunks) {
        for await (const _ of chunks);
        isOpen = false;
        ${restore}
      },
    };
  }`;

async function started(options: ClusterOptions = {}, restore = "") {
  const stateMachine = join(await testFolder(), "machine.mjs");
  await writeFile(stateMachine, forgetful(restore));
  const cluster = await startCluster({ size: 3, timing: STEADY, logLevel: "silent", stateMachine, ...options });
  onTestFinished(() => cluster.close());
  const { client, close } = await connectClient({ ...(await cluster.access()).nats, cluster: "graft", name: "test" });
  onTestFinished(close);
  const execute = (command: string) => client.execute(Buffer.from(command));
  const takeSnapshot = async (id: string) => {
    const { appliedIndex } = await cluster.node(id).report();
    await cluster.node(id).takeSnapshot();
    await expect.poll(async () => (await cluster.node(id).report()).snapshotIndex).toBeGreaterThanOrEqual(appliedIndex);
  };
  await execute("open");
  await cluster.waitForSync(PATIENT);
  const leader = await settledLeader(cluster);
  const [node, other] = cluster.nodeIds.filter((id) => id !== leader).map((id) => cluster.node(id));
  return { cluster, leader, node, other, execute, takeSnapshot, stateMachine };
}

const diedOf = (code: string, node: string, reason: string) => ({
  code,
  values: { node },
  message: expect.stringMatching(new RegExp(`^${node} .*${reason}`)),
});

test.each([
  ["heal", (cluster) => cluster.heal()],
  ["node.heal", (_, node) => node.heal()],
  ["endFault", (cluster) => cluster.endFault(cluster.faults[0])],
  ["restart", (_, node) => node.restart()],
])(
  "waitForSync fails if a crashed node is brought back by %s and then dies of an error in its state machine",
  async (_, bringBack) => {
    const { cluster, node, execute, takeSnapshot } = await started();
    await takeSnapshot(node.id);
    await node.crash();
    await execute("use");
    await bringBack(cluster, node);
    await expect(cluster.waitForSync(PATIENT)).rejects.toMatchObject(diedOf("APPLY_FAILED", node.id, "is not open"));
    await node.stop();
    await cluster.waitForSync(PATIENT);
  },
);

test("waitForSync fails if a node dies after an isolation, because the snapshot that it receives is faulty", async () => {
  const { cluster, leader, node, execute, takeSnapshot } = await started({ keepEntries: 0 });
  await node.isolate();
  for (let count = 0; count < 3; count += 1) await execute("open");
  await takeSnapshot(leader);
  await execute("use");
  await cluster.heal();
  await expect(cluster.waitForSync(PATIENT)).rejects.toMatchObject({ values: { node: node.id } });
});

test.each([
  ["APPLY_FAILED", ""],
  ["SNAPSHOT_UNREADABLE", 'throw new Error("cannot restore");'],
])(
  "waitForSync fails with %s if a node falls behind on a lossy link, and then dies because of a faulty snapshot",
  async (code, restore) => {
    const { cluster, leader, node, execute, takeSnapshot } = await started({ keepEntries: 0 }, restore);
    await cluster.link(leader, node.id).drop(0.999_999);
    for (let count = 0; count < 3; count += 1) await execute("open");
    await takeSnapshot(leader);
    await execute("use");
    await cluster.heal();
    await expect(cluster.waitForSync(PATIENT)).rejects.toMatchObject({ code, values: { node: node.id } });
  },
);

test("waitForSync fails if a node dies while it applies a command that it had missed during an isolation", async () => {
  const { cluster, node, execute } = await started();
  await node.isolate();
  await execute(node.id);
  await cluster.heal();
  await expect(cluster.waitForSync(PATIENT)).rejects.toMatchObject(diedOf("APPLY_FAILED", node.id, "on purpose"));
});

test("waitForSync fails if a node cannot restore its snapshot when it restarts after a crash", async () => {
  const { cluster, node, takeSnapshot } = await started({}, 'throw new Error("cannot restore");');
  await takeSnapshot(node.id);
  // If the 1 ms crash ends before the worker has exited, `crash` itself restarts the node, and rejects when that fails.
  await node.crash(1).catch(() => undefined);
  await expect.poll(() => cluster.timeline()).toContain("cannot restore");
  const failure = diedOf("SNAPSHOT_UNREADABLE", node.id, "cannot restore");
  await expect(cluster.waitForSync(PATIENT)).rejects.toMatchObject(failure);
});

test("waitForSync fails if a node cannot load its state machine when it restarts after a crash", async () => {
  const { cluster, node, stateMachine } = await started();
  await writeFile(stateMachine, 'throw new Error("cannot load");');
  await node.crash(1).catch(() => undefined);
  await expect.poll(() => cluster.timeline()).toContain("cannot load");
  await expect(cluster.waitForSync(PATIENT)).rejects.toMatchObject(diedOf("MACHINE_UNUSABLE", node.id, "cannot load"));
});

test("waitForSync fails at once if so many nodes have died that there can be no leader", async () => {
  const { cluster, node, other, execute } = await started();
  for (const follower of [node, other]) {
    await follower.crash();
    await follower.heal();
  }
  await execute(node.id);
  execute(other.id).catch(() => undefined);
  await expect.poll(() => node.running || other.running).toBe(false);
  await expect(cluster.waitForSync({ timeoutMs: "1h" })).rejects.toMatchObject({ code: "APPLY_FAILED" });
});

test("waitForSync passes although a test has deliberately killed a healthy node with a command that its state machine cannot apply", async () => {
  const { cluster, node, other, execute } = await started();
  await other.crash();
  await node.disk("slow", { ms: 1 });
  await cluster.heal();
  await execute(node.id);
  await expect.poll(() => node.running).toBe(false);
  await cluster.waitForSync(PATIENT);
});
