/** `endFault` and `node.heal()` end some faults, while the others go on. */
import { expect, test } from "vitest";
import type { Cluster } from "../../../src/lab/cluster/cluster.ts";
import { faultText } from "../../../src/lab/faults/write-fault.ts";
import { STEADY } from "../../support/live-cluster.ts";
import { faultBench } from "./bench.ts";

const FORCE = { force: true };

const listed = (cluster: Cluster) => cluster.faults.map(({ fault }) => faultText(fault));

/** The leader of five nodes keeps a majority with one follower paused and one crashed. */
async function besideBrokenNodes() {
  const bench = await faultBench({ size: 5, timing: STEADY });
  const [paused, crashed, one, other] = bench.followers.map((id) => bench.cluster.node(id));
  await paused.pause();
  await crashed.crash();
  return { ...bench, paused, crashed, one, other, broken: listed(bench.cluster) };
}

test("endFault ends one isolation, while a paused, a crashed and another isolated node stay as they are", async () => {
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

test("a node whose crash or pause is ended comes back into its isolation", async () => {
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

test("endFault ignores an entry that has ended, accepts a copy, and refuses anything else", async () => {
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

test("node.heal ends the node's own faults and restarts it, and leaves links, partitions and other nodes", async () => {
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

test("node.heal resumes a paused node and restarts a crashed one, each by itself", async () => {
  const { cluster, paused, crashed } = await besideBrokenNodes();
  await paused.heal();
  await paused.report();
  expect([listed(cluster), crashed.running]).toEqual([[`crash ${crashed.id}`], false]);
  await crashed.heal();
  await cluster.waitForSync({ timeoutMs: "1m" });
  expect([listed(cluster), crashed.running]).toEqual([[], true]);
});
