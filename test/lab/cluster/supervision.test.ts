/**
 * Workers that die, or hang, without being asked to.
 *
 * @module-tag long
 */
import { describe, expect, test } from "vitest";
import type { ClusterEvent } from "../../../src/lab/cluster/events.ts";
import { Restarts } from "../../../src/lab/cluster/restarts.ts";
import { leaderOf, Sabotage } from "../../lib/diagnostics/leader-change/saboteur.ts";

type Of<Type extends ClusterEvent["type"]> = Extract<ClusterEvent, { type: Type }>;

const of =
  <Type extends ClusterEvent["type"]>(type: Type, node: string) =>
  (event: ClusterEvent): event is Of<Type> =>
    event.type === type && "node" in event && event.node === node;

describe("restart intensity", () => {
  test("is so many restarts within so long, of each node", { tags: ["sample"] }, () => {
    const restarts = new Restarts({ max: 2, withinMs: 1_000 });
    expect(restarts.next("n1", 0)).toBe(0);
    expect(restarts.next("n1", 500)).toBe(50);
    expect(restarts.next("n2", 500)).toBe(0);
    expect(restarts.next("n1", 999)).toBeNull();
    expect(restarts.next("n1", 1_100)).toBe(50);
    expect(restarts.exhausted("n1")).toMatchObject({ code: "RESTARTS_EXHAUSTED", values: { node: "n1", max: 2 } });
  });
});

describe("a worker that dies by itself", () => {
  test.each([
    ["throw", { class: "TypeError", errorCode: "SABOTAGED", reason: "sabotage" }, "saboteur.mjs"],
    ["reject", { class: "RangeError", reason: "nobody waits for this" }, "saboteur.mjs"],
    ["exit", { exitCode: 7 }, null],
  ])("of %s tells its supervisor of what, and is started again", async (harm, values, place) => {
    const sabotage = new Sabotage();
    const cluster = await sabotage.cluster;
    const { leader } = await sabotage.harmLeader(harm);
    const { error } = await sabotage.event(of("nodeStopped", leader));
    expect(error).toMatchObject({ code: "NODE_STOPPED", values });
    if (place !== null) expect(error?.stack).toContain(place);
    const later = sabotage.events.findIndex(of("nodeStopped", leader));
    const isBack = of("nodeStarted", leader);
    await sabotage.event(
      (event): event is Of<"nodeStarted"> => isBack(event) && sabotage.events.indexOf(event) > later,
    );
    expect(cluster.node(leader).running).toBe(true);
  });

  test("too often is given up", { tags: ["sample"] }, async () => {
    const sabotage = new Sabotage({ restart: { max: 0, withinMs: 60_000 } });
    const { leader } = await sabotage.harmLeader("throw");
    const { error } = await sabotage.event(of("nodeGivenUp", leader));
    expect(error).toMatchObject({ code: "RESTARTS_EXHAUSTED", values: { node: leader, max: 0 } });
  });

  test("on request is left down", async () => {
    const sabotage = new Sabotage({ restart: { max: 0, withinMs: 60_000 } });
    const cluster = await sabotage.cluster;
    const { leader } = await leaderOf(cluster);
    await cluster.node(leader).crash();
    await cluster.waitForLeader();
    expect(cluster.node(leader).running).toBe(false);
    expect(sabotage.events.some(({ type }) => type === "nodeGivenUp")).toBe(false);
  });
});

test("a node that is started while it still goes down is started as soon as it is, once, for all who asked", async () => {
  const sabotage = new Sabotage();
  const cluster = await sabotage.cluster;
  const { leader } = await leaderOf(cluster);
  const node = cluster.node(leader);
  const reported = async (): Promise<string> => {
    await node.restart();
    return (await node.report()).id;
  };
  const closing = node.close();
  expect(await Promise.all([reported(), reported()])).toEqual([leader, leader]);
  await closing;
  expect(node.running).toBe(true);
  expect(sabotage.events.filter(of("nodeStarted", leader))).toHaveLength(2);
});

test("of those who want a node up or down the last is heard", async () => {
  const cluster = await new Sabotage().cluster;
  const { leader } = await leaderOf(cluster);
  const node = cluster.node(cluster.nodeIds.find((id) => id !== leader) ?? expect.fail("no follower"));
  const overruled = { status: "rejected", reason: { code: "NODE_STOPPED" } };
  expect(await Promise.allSettled([node.crash(), node.restart(), node.crash()])).toMatchObject([{}, overruled, {}]);
  expect(node.running).toBe(false);
  expect(await Promise.allSettled([node.restart(), node.close()])).toMatchObject([overruled, {}]);
  expect(node.running).toBe(false);
  await node.restart();
  expect((await node.report()).id).toBe(node.id);
});

test("a node that runs is not started a second time", async () => {
  const sabotage = new Sabotage();
  const cluster = await sabotage.cluster;
  await cluster.node("n1").start();
  await cluster.node("n1").restart();
  expect(sabotage.events.filter(of("nodeStarted", "n1"))).toHaveLength(1);
});

test("a node that was removed is started by nobody who still has a handle of it", async () => {
  const cluster = await new Sabotage().cluster;
  const { leader } = await leaderOf(cluster);
  const node = cluster.node(cluster.nodeIds.find((id) => id !== leader) ?? expect.fail("no follower"));
  await cluster.remove(node.id);
  await expect(node.restart()).rejects.toMatchObject({ code: "UNKNOWN_NODE", values: { node: node.id } });
  expect(node.running).toBe(false);
});

test("a worker that hangs and is crashed does not answer: it has stopped, and is told of before its callers", async () => {
  const sabotage = new Sabotage({ hungAfterMs: 100 });
  const cluster = await sabotage.cluster;
  const { leader } = await leaderOf(cluster);
  const hung = cluster.nodeIds.find((id) => id !== leader) ?? expect.fail("no follower");
  await cluster.node(hung).pause("60s");
  await sabotage.event(of("nodeHung", hung));
  const restarted = cluster
    .node(hung)
    .report()
    .then(
      () => expect.fail("it stands still"),
      () => cluster.node(hung).restart(),
    );
  await cluster.node(hung).crash();
  await restarted;
  const emitted = sabotage.events.filter((event) => "node" in event && event.node === hung).map(({ type }) => type);
  expect(emitted.slice(emitted.lastIndexOf("nodeHung")).filter((type) => type !== "stateChange")).toEqual([
    "nodeHung",
    "nodeStopped",
    "nodeStarted",
  ]);
});

test("a worker that hangs is told of, and told of again when it answers", async () => {
  const sabotage = new Sabotage({ hungAfterMs: 400 });
  const cluster = await sabotage.cluster;
  const { leader } = await sabotage.harmLeader("pause 1500");
  const { silentMs } = await sabotage.event(of("nodeHung", leader));
  expect(silentMs).toBeGreaterThanOrEqual(400);
  expect(cluster.hungNodes).toEqual([leader]);
  const { hungMs } = await sabotage.event(of("nodeAnswers", leader));
  expect(hungMs).toBeGreaterThan(silentMs);
  expect(cluster.hungNodes).toEqual([]);
});
