/** Real workers that are paused, slowed, crashed or disconnected from NATS. */
import { expect, test } from "vitest";
import type { ClusterEvent } from "../../../src/lab/cluster/events.ts";
import { becomes, ended, faultBench, leads, nobody, SHORT_TIMEOUTS, sharedBench } from "./bench.ts";

const healedBench = sharedBench();

/** A fault must outlast the election that it causes, even if the votes split. */
const LONGER_THAN_AN_ELECTION = "5s";

test("a paused leader is replaced, and follows the new leader when the pause ends", async () => {
  const { cluster, leader, event, events, until } = await faultBench({ timing: SHORT_TIMEOUTS });
  const from = events.length;
  await cluster.node(leader).pause(LONGER_THAN_AN_ELECTION);
  let answered = false;
  const report = cluster
    .node(leader)
    .report()
    .then(() => {
      answered = true;
    });
  expect(await event(leads, from)).toMatchObject({ node: expect.not.stringMatching(leader) });
  expect(answered).toBe(false);
  expect(cluster.node(leader).running).toBe(true);
  await event(ended("pause"), from);
  await report;
  await until(leader, ({ leader: known }) => known === cluster.leader && known !== leader);
});

test("a paused node continues at once on resume or heal", async () => {
  const { cluster, followers } = await healedBench();
  const [one = nobody()] = followers;
  for (const resume of [() => cluster.node(one).resume(), () => cluster.heal()]) {
    await cluster.node(one).pause("60s");
    expect(cluster.faults).toHaveLength(1);
    await resume();
    expect(cluster.faults).toEqual([]);
    expect((await cluster.node(one).report()).id).toBe(one);
  }
});

test("a node with two overlapping pauses stays paused until the longer one ends", async () => {
  const { cluster, followers, event, events } = await healedBench();
  const [one = nobody()] = followers;
  const from = events.length;
  // The first pause is long enough for the second to begin during it, even on a slow machine.
  await cluster.node(one).pause(1_500);
  await cluster.node(one).pause("60s");
  const answer = cluster
    .node(one)
    .report()
    .then(() => "answered");
  await event(ended("pause"), from);
  await expect(Promise.race([answer, new Promise((resolve) => setImmediate(resolve, "still"))])).resolves.toBe("still");
  await cluster.heal();
  expect(await answer).toBe("answered");
});

test("a slow event loop makes a node answer late, and healing ends the fault", async () => {
  const { cluster, followers } = await healedBench();
  const [one = nobody()] = followers;
  const answerMs = async (): Promise<number> => {
    const fromMs = performance.now();
    await cluster.node(one).report();
    return performance.now() - fromMs;
  };
  const slowest = async (): Promise<number> => {
    const untilMs = performance.now() + 1_000;
    let slowestMs = 0;
    while (performance.now() < untilMs) slowestMs = Math.max(slowestMs, await answerMs());
    return slowestMs;
  };
  await cluster.node(one).slow({ busyMs: 400, everyMs: 420 });
  expect(await slowest()).toBeGreaterThan(200);
  await cluster.heal();
  expect(cluster.faults).toEqual([]);
});

test("a disconnected leader says that it lost NATS, is replaced, and comes back by itself", async () => {
  const { cluster, leader, event, events, until } = await faultBench({ timing: SHORT_TIMEOUTS });
  const from = events.length;
  await cluster.node(leader).disconnect(LONGER_THAN_AN_ELECTION);
  await event(becomes(leader, "follower", "disconnected"), from);
  expect(await event(leads, from)).toMatchObject({ node: expect.not.stringMatching(leader) });
  expect(await cluster.node(leader).report()).toMatchObject({ connected: false, leader: null });
  await event(ended("disconnect"), from);
  await until(leader, (report) => report.connected && report.leader === cluster.leader);
});

test("the broker announces a disconnected leader, so the followers need not wait for an election timeout", async () => {
  const { cluster, leader, event, events } = await faultBench();
  const from = events.length;
  await cluster.node(leader).disconnect("60s");
  await event((one) => one.type === "stateChange" && one.node !== leader && one.cause === "leaderGone", from);
});

test("a leader with a clogged connection is replaced, and follows the new leader when the clog ends", async () => {
  const { cluster, leader, event, events, until } = await faultBench({ timing: SHORT_TIMEOUTS });
  const from = events.length;
  await cluster.node(leader).clog(LONGER_THAN_AN_ELECTION);
  expect(await event(leads, from)).toMatchObject({ node: expect.not.stringMatching(leader) });
  await event(ended("clog"), from);
  const { connected } = await until(leader, (report) => report.leader === cluster.leader && report.leader !== leader);
  expect(connected).toBe(true);
});

test("a crashed node restarts when its fault expires, and a stopped node restarts on heal", async () => {
  const { cluster, followers, event, events } = await faultBench();
  const [one = nobody()] = followers;
  const reported = (wanted: "nodeStopped" | "nodeStarted", after: number): Promise<unknown> =>
    event((event) => event.type === wanted && event.node === one, after);
  let from = events.length;
  await cluster.inject({ type: "crash", nodes: [one] }, { forMs: 300 });
  // Wait for the events, because on a busy machine the node may already be running again.
  await reported("nodeStopped", from);
  await reported("nodeStarted", from);
  from = events.length;
  await cluster.inject({ type: "stop", nodes: [one] });
  expect(cluster.node(one).running).toBe(false);
  await cluster.heal();
  await reported("nodeStarted", from);
  expect(cluster.faults).toEqual([]);
});

test("a leader that is stopped steps down before it ends", async () => {
  const { cluster, leader, event, events } = await faultBench();
  const from = events.length;
  await cluster.inject({ type: "stop", nodes: [leader] });
  const follows = await event(becomes(leader, "follower"), from);
  const stopped = await event(({ type }) => type === "nodeStopped", from);
  expect(events.indexOf(follows)).toBeLessThan(events.indexOf(stopped));
});

test("restarting a running node stops it and starts it again", async () => {
  const { cluster, followers, events } = await faultBench();
  const [one = nobody()] = followers;
  const from = events.length;
  await cluster.inject({ type: "restart", nodes: [one] });
  const restarts = events.slice(from).flatMap((event) => ("node" in event && event.node === one ? [event.type] : []));
  expect(restarts.filter((type) => type === "nodeStopped" || type === "nodeStarted")).toEqual([
    "nodeStopped",
    "nodeStarted",
  ]);
});

test("a node that is stopped while its connection is clogged logs no error about its pending subscription to join requests", async () => {
  const { cluster, followers, event, events, logs } = await faultBench({ timing: SHORT_TIMEOUTS });
  const [one = nobody()] = followers;
  await cluster.node(one).crash();
  const from = events.length;
  await cluster.node(one).restart();
  await cluster.node(one).clog("60s");
  // By its first election timeout, the node has tried to subscribe to join requests.
  await event(becomes(one, "preCandidate"), from);
  await cluster.inject({ type: "stop", nodes: [one] }, { force: true });
  expect(logs.filter((line) => line.includes("newcomers"))).toEqual([]);
});

test("a node restarts if its crash is healed while it is still stopping", async () => {
  const { cluster, followers } = await faultBench();
  const [one = nobody()] = followers;
  const node = cluster.node(one);
  const terminate = node.terminate.bind(node);
  let isHealed: Promise<void> | null = null;
  node.terminate = async () => {
    isHealed = cluster.heal();
    await terminate();
  };
  await cluster.inject({ type: "crash", nodes: [one] });
  await isHealed;
  expect(cluster.faults).toEqual([]);
  expect(node.running).toBe(true);
});

test("a node that is crashed right at its nodeStarted event restarts when the fault expires", async () => {
  const { cluster, followers, event, events } = await faultBench();
  const [one = nobody()] = followers;
  const hasStarted = (event: ClusterEvent): boolean => event.type === "nodeStarted" && event.node === one;
  await cluster.node(one).crash();
  const crashed = new Promise<number>((resolve) => {
    const ignore = cluster.observe((event) => {
      if (!hasStarted(event)) return;
      ignore();
      const from = events.length;
      void cluster.inject({ type: "crash", nodes: [one] }, { forMs: 300 }).then(() => resolve(from));
    });
  });
  // The restart may reject, because the node can crash before it has confirmed its start.
  await cluster
    .node(one)
    .restart()
    .catch(() => undefined);
  await event(hasStarted, await crashed);
});

test("a node whose disk was wiped comes back as another incarnation", async () => {
  const { cluster, followers } = await faultBench();
  const [one = nobody()] = followers;
  const { incarnation } = await cluster.node(one).report();
  await cluster.node(one).wipe();
  expect(cluster.node(one).running).toBe(false);
  await cluster.heal();
  const after = await cluster.node(one).report();
  expect(after.incarnation).not.toBe(incarnation);
  // Ask the leader, because the node's own log may not have the new configuration yet.
  const { voters } = await cluster.node(await cluster.waitForLeader()).report();
  expect(voters).toContainEqual({ id: one, incarnation: after.incarnation });
});

test("restarting a node whose disk was wiped brings it back at once, and ends the wipe fault", async () => {
  const { cluster, followers } = await faultBench();
  const [one = nobody()] = followers;
  await cluster.node(one).wipe();
  await cluster.inject({ type: "restart", nodes: [one] });
  expect([cluster.node(one).running, cluster.faults]).toEqual([true, []]);
});

test("wiping a disk is refused if too few intact copies would remain, even when all nodes are down", async () => {
  const { cluster } = await faultBench();
  const [one = nobody(), other = nobody()] = cluster.nodeIds;
  await cluster.inject({ type: "crash", nodes: cluster.nodeIds }, { force: true });
  await cluster.node(one).wipe();
  await expect(cluster.node(other).wipe()).rejects.toMatchObject({ code: "FAULT_BREAKS_QUORUM" });
});
