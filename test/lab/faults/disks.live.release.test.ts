/** Disks that are slow, stuck, full, failing, torn or damaged, under real workers. */
import { expect, test } from "vitest";
import { parseScenario } from "../../../src/lab/scenario/language/parse.ts";
import { playLive } from "../../../src/lab/scenario/live/backend.ts";
import { becomes, faultBench, leads, nobody, SHORT_TIMEOUTS } from "./bench.ts";

const stopped = (node: string) => (event: { type: string; node?: string }) =>
  event.type === "nodeStopped" && event.node === node;

test("slow disks delay a write by their sync time, until they are healed", async () => {
  const { cluster, putMs } = await faultBench();
  for (const id of cluster.nodeIds) await cluster.node(id).disk("slow", { ms: 150 });
  expect(await putMs()).toBeGreaterThanOrEqual(149);
  await cluster.heal();
  // If the disks stayed this slow, the last write would outlast the test.
  for (const id of cluster.nodeIds) await cluster.node(id).disk("slow", { ms: 600_000 });
  await cluster.heal();
  await putMs();
});

test("a leader whose disk is stuck steps down, and catches up after the disk is healed", async () => {
  const { cluster, client, leader, event, events, until, putMs } = await faultBench({ timing: SHORT_TIMEOUTS });
  const from = events.length;
  await cluster.node(leader).disk("stuck");
  const put = client.put("a", new Uint8Array(1)).catch(() => undefined);
  await event(becomes(leader, "follower", "diskStalled"), from);
  expect(await event(leads, from)).toMatchObject({ node: expect.not.stringMatching(leader) });
  await put;
  await putMs();
  await cluster.heal();
  const { commitIndex } = await cluster.node(cluster.leader ?? nobody()).report();
  await until(leader, (report) => report.leader === cluster.leader && report.commitIndex >= commitIndex);
});

test("a leader whose disk stays slow gives up its leadership, and its slow writes are reported as the cause", async () => {
  const { cluster, leader, event, events, putMs } = await faultBench();
  const from = events.length;
  await cluster.node(leader).disk("slow", { ms: 400 });
  while (cluster.leader === leader) await putMs();
  const explained = await event((one) => one.type === "why" && one.why.final && one.why.previous === leader, from);
  expect(explained.why).toMatchObject({ cause: "slowWrites", blamed: [leader] });
});

test("a follower whose disk is full stops appending, and catches up once there is space", async () => {
  const { cluster, leader, followers, until, putMs } = await faultBench();
  const [one = nobody()] = followers;
  await cluster.node(one).disk("full");
  await putMs(10_000);
  await until(one, (report) => report.diskFull);
  await putMs();
  const { commitIndex } = await cluster.node(leader).report();
  expect((await cluster.node(one).report()).lastIndex).toBeLessThan(commitIndex);
  await cluster.heal();
  await until(one, (report) => !report.diskFull && report.commitIndex >= commitIndex);
});

test("a leadership transfer to a node whose disk is full fails with that reason", async () => {
  const { cluster, leader, followers, until, putMs } = await faultBench();
  const [one = nobody()] = followers;
  await cluster.node(one).disk("full");
  await putMs(10_000);
  await until(one, (report) => report.diskFull);
  await expect(cluster.node(leader).transferLeadership(one)).rejects.toMatchObject({
    code: "TIMED_OUT",
    message: `${one} did not take over leadership, because its disk is full`,
    values: { node: one, reason: "diskFull" },
  });
});

test("a leader whose disk is full is replaced, and catches up once there is space", async () => {
  const { cluster, leader, event, events, until, putMs } = await faultBench({ timing: SHORT_TIMEOUTS });
  const from = events.length;
  await cluster.node(leader).disk("full");
  const put = putMs(10_000);
  await until(leader, (report) => report.diskFull);
  expect(await event(leads, from)).toMatchObject({ node: expect.not.stringMatching(leader) });
  await put;
  await cluster.heal();
  const { commitIndex } = await cluster.node(cluster.leader ?? nobody()).report();
  await until(leader, (report) => !report.diskFull && report.commitIndex >= commitIndex);
});

test("a failing fsync stops the node, which restarts when the disk is healed", async () => {
  const { cluster, followers, event, events, putMs, until } = await faultBench();
  const [one = nobody()] = followers;
  const from = events.length;
  await cluster.node(one).disk("failsFsync");
  await putMs();
  expect(await event(stopped(one), from)).toMatchObject({ error: { code: "STORAGE_FAILED" } });
  await expect(cluster.node(one).restart()).rejects.toMatchObject({ message: expect.stringContaining("EIO") });
  await cluster.heal();
  await until(one, (report) => report.leader === cluster.leader);
});

test("a node restarts if its disk is healed while it is still stopping from the disk failure", async () => {
  const { cluster, followers, event, events, putMs } = await faultBench();
  const [one = nobody()] = followers;
  const from = events.length;
  await cluster.node(one).disk("failsFsync");
  await putMs();
  await event(becomes(one, "stopped", "diskFailed"), from);
  await cluster.heal();
  expect(await cluster.node(one).report()).toMatchObject({ id: one, role: expect.not.stringMatching("stopped") });
});

test("a torn write is truncated at the restart, and the node catches up", async () => {
  const { cluster, followers, event, events, logs, putMs, until } = await faultBench();
  const [one = nobody()] = followers;
  const from = events.length;
  await cluster.node(one).tearNextWrite();
  await putMs(5_000);
  expect(await event(stopped(one), from)).toMatchObject({ error: null });
  expect(cluster.faults).toMatchObject([{ fault: { type: "crash", nodes: [one] } }]);
  await cluster.heal();
  const { commitIndex } = await cluster.node(cluster.leader ?? nobody()).report();
  await until(one, (report) => report.commitIndex >= commitIndex);
  const cut = logs.map((line): { node: string; tornBytes?: number } => JSON.parse(line));
  expect(cut).toContainEqual(expect.objectContaining({ node: one, tornBytes: expect.any(Number) }));
});

test("in a scenario, a node that is stopped by a torn write can be restarted", async () => {
  const scenario = `
    cluster of 3
    wait leader within 10s
    tear n2
    write 20 keys one by one
    wait n2 down within 10s
    restart n2
    wait n2 running within 10s
  `;
  const { failure } = await playLive(parseScenario(scenario), { nats: null, broker: "embedded", seed: 1 });
  expect(failure).toBeNull();
});

test("a torn write that is injected while a node is down fails its next start, but not the start after that", async () => {
  const { cluster, followers, until } = await faultBench();
  const [one = nobody()] = followers;
  const node = cluster.node(one);
  await cluster.inject({ type: "crash", nodes: [one] });
  await node.tearNextWrite();
  await expect(node.restart()).rejects.toMatchObject({ code: "NODE_STOPPED" });
  await node.restart();
  await until(one, (report) => report.leader === cluster.leader);
  expect(cluster.faults).toEqual([]);
});

test("a bit that was flipped in the log is found at the next start, and the node is replaced", async () => {
  const { cluster, followers, putMs, until } = await faultBench();
  const [one = nobody(), other = nobody()] = followers;
  // Damage in the last write looks like a torn write, and a slow follower would store all entries with one.
  for (let n = 0; n < 5; n += 1) {
    await putMs(1_000);
    await cluster.waitForSync({ timeoutMs: "1m" });
  }
  await expect(cluster.node(one).corrupt("log")).rejects.toMatchObject({ code: "NODE_RUNNING" });
  await cluster.inject({ type: "crash", nodes: [one] });
  await cluster.node(one).corrupt("log");
  await expect(cluster.node(one).restart()).rejects.toMatchObject({ code: "LOG_DAMAGED" });
  await expect(cluster.node(other).corrupt("log")).rejects.toMatchObject({ code: "FAULT_BREAKS_QUORUM" });
  await cluster.heal();
  await until(one, (report) => report.leader === cluster.leader);
});
