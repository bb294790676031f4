/** Supervision of workers that die or hang unexpectedly. */
import { describe, expect, test } from "vitest";
import type { ClusterEvent } from "../../../src/lab/cluster/events.ts";
import { Restarts } from "../../../src/lab/cluster/restarts.ts";
import { leaderOf, Sabotage } from "../../lib/operations/diagnostics/leader-change/saboteur.ts";

type Of<Type extends ClusterEvent["type"]> = Extract<ClusterEvent, { type: Type }>;

const of =
  <Type extends ClusterEvent["type"]>(type: Type, node: string) =>
  (event: ClusterEvent): event is Of<Type> =>
    event.type === type && "node" in event && event.node === node;

describe("the restart limit", () => {
  test("allows each node a maximum number of restarts within a time window", () => {
    const restarts = new Restarts({ max: 2, withinMs: 1_000 });
    expect(restarts.next("n1", 0)).toBe(0);
    expect(restarts.next("n1", 500)).toBe(50);
    expect(restarts.next("n2", 500)).toBe(0);
    expect(restarts.next("n1", 999)).toBeNull();
    expect(restarts.next("n1", 1_100)).toBe(50);
    expect(restarts.exhausted("n1")).toMatchObject({ code: "RESTARTS_EXHAUSTED", values: { node: "n1", max: 2 } });
  });
});

describe("a worker that dies", () => {
  test.each([
    ["throw", { class: "TypeError", errorCode: "SABOTAGED", reason: "sabotage" }, "saboteur.mjs"],
    ["reject", { class: "RangeError", reason: "nobody waits for this" }, "saboteur.mjs"],
    ["exit", { exitCode: 7 }, null],
  ])("through an unexpected %s reports the cause to its supervisor, and is restarted", async (harm, values, place) => {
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

  test("more often than the restart limit allows is not restarted again", async () => {
    const sabotage = new Sabotage({ restart: { max: 0, withinMs: 60_000 } });
    const { leader } = await sabotage.harmLeader("throw");
    const { error } = await sabotage.event(of("nodeGivenUp", leader));
    expect(error).toMatchObject({ code: "RESTARTS_EXHAUSTED", values: { node: leader, max: 0 } });
  });

  test("because the test has crashed it on purpose is not restarted", async () => {
    const sabotage = new Sabotage({ restart: { max: 0, withinMs: 60_000 } });
    const cluster = await sabotage.cluster;
    const { leader } = await leaderOf(cluster);
    await cluster.node(leader).crash();
    await cluster.waitForLeader();
    expect(cluster.node(leader).running).toBe(false);
    expect(sabotage.events.some(({ type }) => type === "nodeGivenUp")).toBe(false);
  });
});

test("restarts that are requested while a node is stopping start it once, after it has stopped", async () => {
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

test("of concurrent requests to start and stop a node, the last one wins", async () => {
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

test("starting a running node does not start it a second time", async () => {
  const sabotage = new Sabotage({ size: 1 });
  const cluster = await sabotage.cluster;
  await cluster.node("n1").start();
  await cluster.node("n1").restart();
  expect(sabotage.events.filter(of("nodeStarted", "n1"))).toHaveLength(1);
});

test("a removed node cannot be restarted through an old handle", async () => {
  const cluster = await new Sabotage().cluster;
  const { leader } = await leaderOf(cluster);
  const node = cluster.node(cluster.nodeIds.find((id) => id !== leader) ?? expect.fail("no follower"));
  await cluster.remove(node.id);
  await expect(node.restart()).rejects.toMatchObject({ code: "UNKNOWN_NODE", values: { node: node.id } });
  expect(node.running).toBe(false);
});

test("when a hung worker is crashed, nodeStopped is emitted before its pending calls reject", async () => {
  const sabotage = new Sabotage({ hungAfterMs: 100 });
  const cluster = await sabotage.cluster;
  const { leader } = await leaderOf(cluster);
  const hung = cluster.nodeIds.find((id) => id !== leader) ?? expect.fail("no follower");
  await cluster.node(hung).pause("60s");
  await expect.poll(() => cluster.hungNodes).toContain(hung);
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
  expect(emitted.filter((type) => type === "nodeStarted" || type === "nodeStopped")).toEqual([
    "nodeStarted",
    "nodeStopped",
    "nodeStarted",
  ]);
});

test("the supervisor emits nodeHung for a worker that hangs, and nodeAnswers when the worker responds again", async () => {
  const sabotage = new Sabotage({ hungAfterMs: 1_500 });
  const cluster = await sabotage.cluster;
  const { leader } = await sabotage.harmLeader("pause 4500");
  const { silentMs } = await sabotage.event(of("nodeHung", leader));
  expect(silentMs).toBeGreaterThanOrEqual(1_500);
  expect(cluster.hungNodes).toEqual([leader]);
  const { hungMs } = await sabotage.event(of("nodeAnswers", leader));
  expect(hungMs).toBeGreaterThan(silentMs);
  expect(cluster.hungNodes).toEqual([]);
});
