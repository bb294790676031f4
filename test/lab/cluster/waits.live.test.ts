/** Tests `waitForLeader` and `waitForSync`, the messages of their timeouts, and the ways to give a fault's duration. */
import { expect, onTestFinished, test } from "vitest";
import { type Cluster, type ClusterOptions, startCluster } from "../../../src/lab/cluster/cluster.ts";
import type { Duration, FaultOptions } from "../../../src/lab/cluster/faults/fault-api.ts";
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

test("every fault method takes its duration either as a plain argument or as the option forMs", async () => {
  const { cluster, leader, one, other } = await started({ timing: STEADY });
  await cluster.connect({ name: "worker" });
  const node = cluster.node(one);
  const link = cluster.link(one, other);
  const client = cluster.client("worker");
  type Fault = (forMs: Duration | FaultOptions, options: FaultOptions) => Promise<void>;
  const faults: Fault[] = [
    ...[node.crash, node.pause, node.disconnect, node.clog, node.isolate, node.tearNextWrite, node.wipe].map((method) =>
      method.bind(node),
    ),
    ...[link.drop, link.duplicate, link.corrupt].map((method) => method.bind(link, 0.5)),
    ...[link.delay, link.reorder].map((method) => method.bind(link, 1, 2)),
    ...[link.delay, link.reorder].map((method) => method.bind(link, "20ms-80ms")),
    ...[client.isolate, client.pause].map((method) => method.bind(client)),
    ...[cluster.broker.stop, cluster.broker.pause].map((method) => method.bind(cluster.broker)),
    link.cut.bind(link),
    link.block.bind(link, "AppendEntries"),
    client.delay.bind(client, 5),
    node.disk.bind(node, "full"),
    node.clock.bind(node, { rate: 1.01 }),
    (forMs, options) => cluster.partition([one], [leader, other], forMs, options),
  ];
  await cluster.inject({ type: "isolate", nodes: [one] }, "30s");
  await cluster.inject({ type: "cut", links: [{ from: one, to: leader }] }, { forMs: "30s" });
  await link.delay("5ms", { forMs: "30s" });
  await node.crash("30s");
  expect(cluster.faults.map(({ beganAtMs, endsAtMs }) => Number(endsAtMs) - beganAtMs)).toEqual(Array(4).fill(30_000));
  await expect(cluster.node(other).crash("1s", { force: false })).rejects.toMatchObject({
    code: "FAULT_BREAKS_QUORUM",
  });

  // Each fault method only calls `inject`, so the remaining checks record those calls instead of injecting the faults.
  const injected: unknown[][] = [];
  cluster.inject = async (...given) => void injected.push(given);
  for (const fault of faults) for (const forMs of ["2s", 2000, { forMs: "2s" }]) await fault(forMs, { force: true });
  expect(injected.map(([, options]) => options)).toEqual(Array(3 * faults.length).fill({ forMs: 2000, force: true }));
  await cluster.broker.restart({ forMs: "2s" });
  expect(injected.at(-1)?.[0]).toEqual({ type: "broker", downMs: 2000 });
  await node.isolate(null as never);
  expect(injected.at(-1)?.[1]).toMatchObject({ forMs: null });

  for (const fault of faults) await expect(fault("1s", "2s" as never)).rejects.toThrow(/1s and 2s.*only one duration/);
  await expect(node.crash("1s", { forMs: "2s" })).rejects.toThrow("only one duration");
  await expect(node.slow("80ms", "100ms")).rejects.toThrow("only one duration");
  await expect(node.slow(80 as never)).rejects.toThrow("{ busyMs: 80 }");
  await expect(node.disk("slow", 200)).rejects.toThrow("{ ms: 200 }");

  injected.length = 0;
  await link.delay("20ms-80ms", "2s");
  for (const forMs of ["2s", { forMs: 2000 }]) await Promise.all([node.slow(forMs), node.disk("slow", forMs)]);
  await node.pause("1s", { forMs: "2s" });
  await node.slow({ forMs: "1s" }, { forMs: "2s" });
  expect(injected[0]?.[0]).toMatchObject({ weather: { minMs: 20, maxMs: 80 } });
  expect(injected.map(([, options]) => options)).toMatchObject(Array(7).fill({ forMs: 2000 }));
});

test("a crash whose forMs is undefined is listed among the faults", async () => {
  const { cluster, leader } = await started({ size: 1 });
  await cluster.node(leader).crash({ forMs: undefined });
  expect(cluster.faults).toMatchObject([{ endsAtMs: null }]);
});
