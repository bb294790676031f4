/** `endFault` and `node.heal()` end some faults, while the others go on. */
import { expect, test } from "vitest";
import type { Cluster } from "../../../src/lab/cluster/cluster.ts";
import { faultText } from "../../../src/lab/faults/write-fault.ts";
import { faultBench } from "./bench.ts";

const FORCE = { force: true };

const listed = (cluster: Cluster) => cluster.faults.map(({ fault }) => faultText(fault));

/** Starts five nodes, and then pauses one follower and crashes another. The leader keeps a majority. */
async function besideBrokenNodes() {
  const bench = await faultBench({ size: 5 });
  const [paused, crashed, one, other] = bench.followers.map((id) => bench.cluster.node(id));
  await paused.pause();
  await crashed.crash();
  return { ...bench, paused, crashed, one, other, broken: listed(bench.cluster) };
}

test("endFault ends only the given isolation, and leaves the faults of other nodes in place", async () => {
  const { cluster, leader, paused, crashed, one, other, until } = await besideBrokenNodes();
  const [pause, crash] = cluster.faults;
  await one.isolate(FORCE);
  await other.isolate(FORCE);
  const [, , first, second] = cluster.faults;
  const { lastIndex } = await other.report();
  cluster
    .node(leader)
    .put("a", "1")
    .catch(() => undefined);

  await cluster.endFault(first);
  await until(one.id, (report) => report.lastIndex > lastIndex);
  expect(cluster.faults).toEqual([pause, crash, second]);
  expect(await other.report()).toMatchObject({ lastIndex });
  expect(crashed.running).toBe(false);
  await expect(paused.log()).rejects.toMatchObject({ code: "TIMED_OUT" });
});

test("an isolated node stays isolated when endFault ends its crash or its pause", async () => {
  const { cluster, client, paused, crashed } = await besideBrokenNodes();
  const [pause, crash] = cluster.faults;
  await paused.isolate();
  await crashed.isolate();
  const revision = await client.put("a", "1");

  await cluster.endFault(crash);
  await cluster.endFault(pause);
  await client.put("a", "2");
  expect(listed(cluster)).toEqual([`isolate ${paused.id}`, `isolate ${crashed.id}`]);
  for (const node of [paused, crashed]) expect((await node.report()).lastIndex).toBeLessThan(revision);
});

test("endFault recognizes a cloned entry of cluster.faults, ignores an ended fault, and refuses anything else", async () => {
  const { cluster, events } = await faultBench({ size: 1 });
  await cluster.node("n1").disk("slow", { ms: 1 });
  const [entry] = cluster.faults;
  const ofOtherCluster = { ...entry, beganAtMs: entry.beganAtMs - 1 };
  for (const wrong of [undefined, 1, entry.fault, { ...entry, id: 2 }, ofOtherCluster])
    await expect(cluster.endFault(wrong as never)).rejects.toMatchObject({ code: "INVALID_OPTION" });
  expect(cluster.faults).toEqual([entry]);

  await cluster.endFault(structuredClone(entry));
  await cluster.endFault(entry);
  expect(cluster.faults).toEqual([]);
  expect(events.filter(({ type }) => type === "faultEnded")).toHaveLength(1);
});

test("node.heal ends the node's own faults and restarts it, but does not end link faults, partitions or faults of other nodes", async () => {
  const { cluster, leader, crashed, one, other, broken } = await besideBrokenNodes();
  await cluster.link(leader, one.id).delay(1);
  await cluster.partition([one.id], [other.id]);
  const staying = listed(cluster);
  await one.isolate(FORCE);
  await one.disk("slow", { ms: 1 });
  await one.disk("slow", { ms: 2 });
  await one.clock({ rate: 1.01 });
  await one.crash();

  await one.heal();
  expect(listed(cluster)).toEqual(staying);
  expect(staying).toEqual(expect.arrayContaining(broken));
  expect([one.running, crashed.running]).toEqual([true, false]);
});

test("node.heal resumes a paused node or restarts a crashed node, without healing the other node", async () => {
  const { cluster, paused, crashed } = await besideBrokenNodes();
  await paused.heal();
  await paused.report();
  expect([listed(cluster), crashed.running]).toEqual([[`crash ${crashed.id}`], false]);
  await crashed.heal();
  await cluster.waitForSync({ timeoutMs: "1m" });
  expect([listed(cluster), crashed.running]).toEqual([[], true]);
});

test.each([
  ["a full disk", "DATA_FOLDER_UNREADABLE", (node) => node.disk("full")],
  ["a disconnect", "NATS_UNREACHABLE", (node) => node.disconnect()],
])("a node that could not restart because of %s starts when endFault ends that fault", async (_, code, prevent) => {
  const { cluster, followers } = await faultBench();
  const node = cluster.node(followers[0]);
  await prevent(node);
  await node.disk("slow", { ms: 1 });
  await node.crash();
  const [preventing, harmless, crash] = cluster.faults;
  await expect(cluster.endFault(crash)).rejects.toMatchObject({ code });
  await cluster.endFault(harmless);

  await cluster.endFault(preventing);
  expect((await node.report()).id).toBe(node.id);
});

test("a node that could not restart during a broker outage starts when the outage ends, unless it was stopped meanwhile", async () => {
  const { cluster, followers } = await faultBench();
  const [wanted, stopped] = followers.map((id) => cluster.node(id));
  await Promise.all([wanted.stop(), stopped.stop()]);
  await cluster.broker.stop(FORCE);
  for (const node of [wanted, stopped])
    await expect(node.restart()).rejects.toMatchObject({ code: "NATS_UNREACHABLE" });
  await stopped.stop();

  await cluster.endFault(cluster.faults[0]);
  expect([wanted.running, stopped.running]).toEqual([true, false]);
});

test("a node with a full disk and a damaged log still fails with LOG_DAMAGED after the disk has space again", async () => {
  const { cluster, followers } = await faultBench();
  await cluster.waitForSync({ timeoutMs: "1m" });
  await cluster.node(cluster.leader).put("a", "1");
  await cluster.waitForSync({ timeoutMs: "1m" });
  const node = cluster.node(followers[0]);
  await node.crash();
  await node.disk("full");
  await expect(node.restart()).rejects.toMatchObject({ code: "DATA_FOLDER_UNREADABLE" });
  await node.corrupt("log");

  await node.disk("well");
  await expect(node.restart()).rejects.toMatchObject({ code: "LOG_DAMAGED" });
});

test("calling endFault for a torn write that has already crashed its node restarts the node", async () => {
  const { cluster, followers, putMs } = await faultBench();
  const node = cluster.node(followers[0]);
  await node.tearNextWrite();
  const [torn] = cluster.faults;
  await putMs(5_000);
  await expect.poll(() => node.running).toBe(false);

  await cluster.endFault(torn);
  expect([node.running, cluster.faults]).toEqual([true, []]);
});

test("the leader accepts a put and a follower answers a get, while one of five nodes is paused and one has crashed", async () => {
  const { cluster, leader, one } = await besideBrokenNodes();
  const revision = await cluster.node(leader).put("a", "1");
  expect(await one.get("a")).toMatchObject({ revision });
});
