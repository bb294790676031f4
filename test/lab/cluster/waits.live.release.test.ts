/** Tests `waitForLeader` and `waitForSync`, and the messages of their timeouts. */
import { expect, onTestFinished, test } from "vitest";
import { type Cluster, type ClusterOptions, startCluster } from "../../../src/lab/cluster/cluster.ts";
import { STEADY, settledLeader } from "../../support/live-cluster.ts";

const PATIENT = { timeoutMs: "1m" };

async function started(options: ClusterOptions = {}) {
  const cluster = await startCluster({ size: 3, logLevel: "silent", ...options });
  onTestFinished(() => cluster.close());
  const leader = await settledLeader(cluster);
  const [one = "", other = ""] = cluster.nodeIds.filter((id) => id !== leader);
  return { cluster, leader, one, other };
}

const appliedBy = async (cluster: Cluster, id: string): Promise<number> =>
  (await cluster.node(id).report()).appliedIndex;

test("waitForLeader({ not }) returns the new leader after the old one is isolated, paused or removed", async () => {
  const { cluster } = await started();
  const faults = [
    (id: string) => cluster.node(id).isolate(),
    (id: string) => cluster.node(id).pause(),
    (id: string) => cluster.remove(id),
  ];
  for (const inject of faults) {
    const old = await settledLeader(cluster);
    await inject(old);
    expect(await cluster.waitForLeader({ not: old, ...PATIENT })).not.toBe(old);
    await cluster.heal();
    await cluster.waitForSync(PATIENT);
  }
  await expect(cluster.waitForLeader({ not: "n9" })).rejects.toMatchObject({ code: "UNKNOWN_NODE" });
  await expect(cluster.waitForLeader({ not: 1 as never })).rejects.toMatchObject({ code: "INVALID_OPTION" });
});

test("waitForSync waits for an isolated follower until it is healed, and writes nothing", async () => {
  const { cluster, leader, one } = await started({ timing: STEADY });
  await cluster.node(one).isolate();
  await (await cluster.connect()).kv.put("k", "v");
  const index = await appliedBy(cluster, leader);
  await expect(cluster.waitForSync({ timeoutMs: 1000 })).rejects.toMatchObject({
    code: "TIMED_OUT",
    message: expect.stringContaining(`active faults: isolate ${one}`),
  });
  await cluster.heal();
  await cluster.waitForSync(PATIENT);
  expect(await appliedBy(cluster, one)).toBe(index);
});

test("waitForSync waits until followers have applied the last write of a crashed leader, and until a restarting node has caught up", async () => {
  const { cluster, leader, one, other } = await started({ timing: STEADY });
  const { kv } = await cluster.connect();
  await cluster.link(leader, null).delay(200);
  await kv.put("k", "v");
  const index = await appliedBy(cluster, leader);
  await cluster.node(leader).crash();
  await cluster.waitForSync(PATIENT);
  for (const id of [one, other]) expect(await appliedBy(cluster, id)).toBeGreaterThanOrEqual(index);
  await Promise.all([cluster.node(leader).restart(), cluster.waitForSync(PATIENT)]);
  expect(await appliedBy(cluster, leader)).toBeGreaterThan(index);
});

test("the timeout error of a wait describes each node and the active faults, and closing the cluster rejects a pending wait", async () => {
  const { cluster, leader, one, other } = await started({ timing: STEADY });
  await cluster.node(leader).pause();
  await cluster.node(one).crash();
  const { message, values } = await cluster.waitForLeader({ not: [leader], timeoutMs: 9.9976 }).catch((error) => error);
  expect(values).toMatchObject({ timeoutMs: 10 });
  expect(message).toContain(`no leader other than ${leader} within 10 ms: `);
  expect(message).toContain(`${leader} is paused, and was leader in term `);
  expect(message).toContain(`${one} is down`);
  expect(message).toMatch(
    new RegExp(`${other} is \\w+ in term \\d+ \\(last index \\d+, committed \\d+, applied \\d+\\)`),
  );
  expect(message).toContain(`active faults: pause ${leader}`);
  await expect(cluster.waitForSync({ timeoutMs: 10 })).rejects.toThrow("no leader confirmed the commit index");
  const waiting = expect(cluster.waitForSync(PATIENT)).rejects.toMatchObject({ code: "CLUSTER_STOPPED" });
  await cluster.close();
  await waiting;
});

test("a crash whose forMs is undefined is listed among the faults", async () => {
  const { cluster, leader } = await started({ size: 1 });
  await cluster.node(leader).crash({ forMs: undefined });
  expect(cluster.faults).toMatchObject([{ endsAtMs: null }]);
});
