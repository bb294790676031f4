/**
 * The effect of each fault method on the node or the link that it names. The tests share a cluster whose election
 * timeouts never expire. The other files of this folder show how a cluster reacts to a fault that lasts.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import type { ClusterNode, NodeReport } from "../../../src/index.ts";
import { PATIENT, sharedCluster } from "../cluster/shared-cluster.ts";

const shared = sharedCluster();

const until = (node: ClusterNode, isWanted: (report: NodeReport) => boolean): Promise<void> =>
  expect.poll(() => node.report()).toSatisfy(isWanted);

/** Waits until the node has sent or received three more heartbeats. */
async function someHeartbeats(node: ClusterNode): Promise<void> {
  const { heartbeats } = await node.report();
  await until(node, (report) => report.heartbeats >= heartbeats + 3);
}

/** Commits a write without `one`, and says whether `one` has received it a few heartbeats later. */
async function receivesWrite(): Promise<boolean> {
  const revision = await shared.leader.put("key", "1");
  await someHeartbeats(shared.other);
  return (await shared.one.report()).lastIndex >= revision;
}

async function durationOf(work: () => Promise<unknown>): Promise<number> {
  const beganMs = performance.now();
  await work();
  return performance.now() - beganMs;
}

/** Says whether `call` is still pending after a short time. */
const isPending = (call: Promise<unknown>): Promise<boolean> =>
  Promise.race([call.then(() => false), sleep(100, true)]);

const stopsOf = ({ id }: ClusterNode) =>
  shared.events.filter((event) => event.type === "nodeStopped" && event.node === id);

describe("a fault of the network", () => {
  const toOne = () => shared.cluster.link(shared.leader.id, shared.one.id);

  test.each<[string, () => Promise<void>]>([
    ["link(leader, follower).cut()", () => toOne().cut()],
    ["link(leader, follower).drop(1)", () => toOne().drop(1)],
    ["link(leader, follower).delay()", () => toOne().delay("1m")],
    ["link(leader, follower).reorder()", () => toOne().reorder("1m", "2m")],
    ["link(leader, follower).corrupt(1)", () => toOne().corrupt(1)],
    ["link(leader, follower).block()", () => toOne().block("AppendEntries")],
    ["link(null, follower).cut()", () => shared.cluster.link(null, shared.one.id).cut()],
    ["links(leader, follower).cut()", () => shared.cluster.links(shared.leader.id, shared.one.id).cut()],
    ["links(follower, leader).cut()", () => shared.cluster.links(shared.one.id, shared.leader.id).cut()],
    ["partition()", () => shared.cluster.partition([shared.one.id], [shared.leader.id, shared.other.id])],
    ["inject()", () => shared.cluster.inject({ type: "isolate", nodes: [shared.one.id] })],
    ["isolate()", () => shared.one.isolate()],
    ["clog()", () => shared.one.clog()],
  ])("from %s keeps a write from the follower until heal()", async (_, inject) => {
    await inject();
    expect(await receivesWrite()).toBe(false);
    await shared.cluster.heal();
    await shared.cluster.waitForSync(PATIENT);
    expect(shared.cluster.faults).toEqual([]);
  });

  test("of one direction, or of one kind of message, lets the other messages pass", async () => {
    const { cluster, leader, one } = shared;
    await cluster.link(one.id, leader.id).cut();
    await toOne().block("AppendEntries");
    await toOne().drop(0);
    await someHeartbeats(one);
  });

  test.each(["delay", "reorder"] as const)("from %s() makes a write take at least the given time", async (method) => {
    await shared.cluster.link(shared.leader.id, null)[method]("100ms", "110ms");
    expect(await durationOf(() => shared.leader.put("key", "1"))).toBeGreaterThanOrEqual(99);
  });

  test("from duplicate() delivers more heartbeats than the leader sends", async () => {
    const { leader, one } = shared;
    const surplus = async () => (await one.report()).heartbeats - (await leader.report()).heartbeats;
    const before = await surplus();
    await toOne().duplicate(1);
    await expect.poll(surplus).toBeGreaterThan(before + 8);
  });

  test("from corrupt() makes the receiver count unauthenticated frames", async () => {
    const { traffic } = await shared.one.report();
    await toOne().corrupt(1);
    await until(shared.one, (report) => report.traffic.unauthenticated > traffic.unauthenticated);
  });

  test("from disconnect() ends the node's connection to NATS, which returns on the node's heal()", async () => {
    const { one, other } = shared;
    await one.disconnect();
    await until(one, ({ connected }) => !connected);
    expect((await other.report()).connected).toBe(true);
    await one.heal();
    await until(one, ({ connected }) => connected);
  });
});

describe("a fault of a process", () => {
  test("from pause() holds back the node's answers until resume()", async () => {
    await shared.one.pause();
    const report = shared.one.report();
    expect(await isPending(report)).toBe(true);
    await shared.one.resume();
    expect([(await report).id, shared.cluster.faults]).toEqual([shared.one.id, []]);
  });

  test("from slow() makes the node answer late", async () => {
    await shared.one.slow({ busyMs: "150ms", everyMs: 160 });
    await expect.poll(() => durationOf(() => shared.one.report()), { interval: 1 }).toBeGreaterThan(100);
  });

  test("from clock() makes the node's time pass at the given rate", async () => {
    const { one, other } = shared;
    const gainMs = async () => (await one.report()).uptimeMs - (await other.report()).uptimeMs;
    const beforeMs = await gainMs();
    await expect(one.clock({ rate: 3 })).rejects.toMatchObject({ code: "INVALID_OPTION" });
    await one.clock({ rate: 3, force: true });
    await expect.poll(gainMs).toBeGreaterThan(beforeMs + 500);
  });

  test("from clock() makes the wall clock jump ahead, which ends the leader's lease", async () => {
    const { leader } = shared;
    await leader.lead(async ({ lost }) => {
      await leader.clock({ jumpMs: "60m" });
      await expect.poll(() => lost.aborted).toBe(true);
    });
  });

  test("from crash() stops the leader without a hand-over, and the node restarts after forMs", async () => {
    const { cluster, leader, events } = shared;
    await leader.crash({ forMs: 100 });
    await expect.poll(() => cluster.why()).toMatchObject({ previous: leader.id, cause: "crash" });
    await expect.poll(() => events).toContainEqual({ type: "nodeStarted", node: leader.id });
    expect([stopsOf(leader).length, cluster.faults]).toEqual([1, []]);
  });
});

describe("a fault of a disk", () => {
  test("that is slow makes a write take at least `ms`", async () => {
    for (const node of [shared.one, shared.other]) await node.disk("slow", { ms: "100ms" });
    expect(await durationOf(() => shared.leader.put("key", "1"))).toBeGreaterThanOrEqual(99);
  });

  test("that is stuck holds back a write until the disk is well", async () => {
    const { leader, one, other } = shared;
    for (const node of [one, other]) await node.disk("stuck", { force: true });
    const write = leader.put("key", "1");
    expect(await isPending(write)).toBe(true);
    await one.disk("well");
    await write;
  });

  test("that is full is reported by its node until heal()", async () => {
    const { cluster, leader, one } = shared;
    await one.disk("full");
    await leader.put("key", Buffer.alloc(10_000));
    await until(one, ({ diskFull }) => diskFull);
    await cluster.heal();
    await until(one, ({ diskFull }) => !diskFull);
  });

  test("whose fsync fails stops the node with STORAGE_FAILED", async () => {
    await shared.one.disk("failsFsync");
    await shared.leader.put("key", "1");
    await expect.poll(() => stopsOf(shared.one)).toMatchObject([{ error: { code: "STORAGE_FAILED" } }]);
  });

  test("from tearNextWrite() crashes the node at its next write, and corrupt() then damages its log", async () => {
    const { cluster, leader, one } = shared;
    // Damage in the last write looks like a torn write, and a slow follower would store all entries with one.
    for (let count = 0; count < 5; count += 1) {
      await leader.put("key", Buffer.alloc(10_000));
      await cluster.waitForSync(PATIENT);
    }
    await one.tearNextWrite();
    await expect(one.corrupt("log")).rejects.toMatchObject({ code: "NODE_RUNNING" });
    await leader.put("key", Buffer.alloc(5000));
    await expect.poll(() => stopsOf(one)).toMatchObject([{ error: null }]);
    await one.corrupt("log");
    await expect(one.restart()).rejects.toMatchObject({ code: "LOG_DAMAGED" });
  });

  test("from wipe() stops the node, and heal() brings it back as a new incarnation that votes", async () => {
    const { cluster, leader, one } = shared;
    const before = await one.report();
    await one.wipe();
    expect(one.running).toBe(false);
    await cluster.heal();
    const { id, incarnation } = await one.report();
    expect(incarnation).not.toBe(before.incarnation);
    expect((await leader.report()).voters).toContainEqual({ id, incarnation });
  });
});

describe("the list of faults", () => {
  test("has each fault with its lifetime, until endFault() or the node's heal() ends it", async () => {
    const { cluster, leader, one, other, events } = shared;
    await one.isolate("50s");
    await other.disk("slow", { ms: 1 });
    await cluster.link(leader.id, one.id).drop(0.5, { forMs: null });
    const [isolation, disk, link] = cluster.faults;
    const lifetimes = cluster.faults.map(({ beganAtMs, endsAtMs }) => endsAtMs && endsAtMs - beganAtMs);
    expect(lifetimes).toEqual([50_000, 60_000, null]);
    expect(events).toContainEqual({ type: "faultBegan", statement: `isolate ${one.id}`, active: isolation });
    await other.heal();
    expect(cluster.faults).toEqual([isolation, link]);
    await cluster.endFault(link);
    expect([cluster.faults, await receivesWrite()]).toEqual([[isolation], false]);
    expect(events.filter(({ type }) => type === "faultEnded")).toMatchObject([{ active: disk }, { active: link }]);
    expect(cluster.timeline()).toContain(`isolate ${one.id}`);
  });

  test("loses a fault after forMs, and the fault's effect ends then", async () => {
    expect(await durationOf(() => shared.one.pause("200ms").then(() => shared.one.report()))).toBeGreaterThan(190);
    await expect.poll(() => shared.cluster.faults).toEqual([]);
  });

  test("does not get a fault that would break the quorum, unless it is forced", async () => {
    const { cluster, one, other } = shared;
    await one.isolate();
    const faults = [() => other.pause(), () => other.isolate(), () => other.crash({ force: false })];
    for (const inject of [...faults, () => cluster.broker.stop(), () => cluster.broker.pause()])
      await expect(inject()).rejects.toMatchObject({ code: "FAULT_BREAKS_QUORUM" });
    await other.isolate({ force: true });
    expect(cluster.faults).toHaveLength(2);
  });
});

describe("a fault of the broker", () => {
  test("from pause() holds back a write until heal(), and keeps the connections", async () => {
    const { cluster, leader } = shared;
    await cluster.broker.pause({ force: true });
    const write = leader.put("key", "1").catch(() => undefined);
    expect([await isPending(write), (await leader.report()).connected]).toEqual([true, true]);
    await cluster.heal();
    await write;
  });

  test("from stop() disconnects the nodes until heal()", async () => {
    await shared.cluster.broker.stop({ force: true });
    await until(shared.leader, ({ connected }) => !connected);
    await shared.cluster.heal();
    await until(shared.leader, ({ connected }) => connected);
  });

  test("from restart() lasts for the given time, and the nodes then connect again", async () => {
    const { traffic } = await shared.one.report();
    expect(await durationOf(() => shared.cluster.broker.restart("300ms"))).toBeGreaterThanOrEqual(299);
    await until(shared.one, (report) => report.traffic.reconnects > traffic.reconnects);
  });
});
