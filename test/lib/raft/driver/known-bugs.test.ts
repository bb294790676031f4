/**
 * Bugs that real Raft systems have shipped, replayed on whole nodes: client, log, disk, network with the real codec,
 * and state machine, on a virtual clock.
 */
import { describe, expect, test } from "vitest";
import type { NodeId } from "../../../../src/lib/raft/core/types.ts";
import type { ClientResponse } from "../../../../src/lib/service/ports/client-listener.ts";
import { type Instance, NetworkRig } from "./network-rig.ts";
import { utf8 } from "./rig.ts";

const THREE: readonly NodeId[] = ["n1", "n2", "n3"];

interface Cluster {
  readonly rig: NetworkRig;
  readonly instances: Map<NodeId, Instance>;
}

async function started(ids: readonly NodeId[], snapshotEvery = Number.POSITIVE_INFINITY): Promise<Cluster> {
  const rig = new NetworkRig({ size: ids.length, delayMs: 1, snapshotEvery });
  const instances = new Map<NodeId, Instance>();
  for (const id of ids) instances.set(id, await rig.start(id, undefined, true));
  return { rig, instances };
}

/** Cuts the power of all nodes at once, and restarts them. */
async function restartAll({ rig, instances }: Cluster): Promise<void> {
  const disks = [...instances].map(([id, instance]) => [id, rig.crash(instance)] as const);
  for (const [id, disk] of disks) instances.set(id, await rig.start(id, disk, true));
}

async function leaderOf({ rig, instances }: Cluster): Promise<Instance> {
  for (let passedMs = 0; passedMs < 10_000; passedMs += 1) {
    const leader = [...instances.values()].find(({ listener }) => listener.isOpen);
    if (leader !== undefined) return leader;
    await rig.pass(1);
  }
  throw new Error("nobody leads");
}

const propose = ({ listener }: Instance, text: string): ClientResponse[] =>
  listener.request({ type: "propose", clientId: 0, sequence: 0, command: utf8(text) });

/** Sends a linearizable read to a node, and collects the answer in `answers`. */
const count = ({ driver }: Instance, answers: ClientResponse[]): void =>
  driver.application.request({ type: "read", consistency: "linearizable", query: utf8("count") }, (answer) =>
    answers.push(answer),
  );

async function acknowledged({ rig }: Cluster, leader: Instance, texts: readonly string[]): Promise<void> {
  const answers = texts.map((text) => propose(leader, text));
  await rig.pass(50);
  expect(answers.flat().map(({ type }) => type)).toEqual(texts.map(() => "ok"));
}

const results = (answers: readonly ClientResponse[]): string[] =>
  answers.map((answer) => (answer.type === "ok" ? Buffer.from(answer.result).toString() : answer.code));

/** Reads from every node once a millisecond, and returns the distinct results of the reads that succeeded. */
async function readByAll({ rig, instances }: Cluster): Promise<string[]> {
  const requested = [...instances.values()].map((instance) => ({ instance, answers: [] as ClientResponse[] }));
  for (let passedMs = 0; passedMs < 400; passedMs += 1) {
    for (const { instance, answers } of requested) count(instance, answers);
    await rig.pass(1);
  }
  const each = requested.map(({ answers }) => results(answers).filter((result) => result !== "NOT_LEADER"));
  for (const one of each) expect(one.length).toBeGreaterThan(100);
  return [...new Set(each.flat())];
}

describe("reads and applied state after a restart", () => {
  test("a restarted single node serves no read until its state includes every acknowledged write", async () => {
    const cluster = await started(["n1"]);
    await acknowledged(cluster, await leaderOf(cluster), ["a", "b", "c"]);
    await restartAll(cluster);
    expect(await readByAll(cluster)).toEqual(["3"]);
  });

  test("none of three restarted nodes serves a stale read, not even a node that missed the writes and has a slow disk", async () => {
    const cluster = await started(THREE);
    const leader = await leaderOf(cluster);
    const [away] = [...cluster.instances.values()].filter(({ id }) => id !== leader.id);
    if (away === undefined) throw new Error("no follower");
    const disk = cluster.rig.crash(away);
    cluster.instances.delete(away.id);
    await acknowledged(cluster, leader, ["a", "b", "c"]);
    await restartAll(cluster);
    const slow = await cluster.rig.start(away.id, disk);
    const { clock } = cluster.rig;
    slow.storage.onAppend = () => void clock.at(clock.nowMs() + 60, () => slow.storage.sync());
    cluster.instances.set(away.id, slow);
    expect(await readByAll(cluster)).toEqual(["3"]);
  });

  test("every entry is applied exactly once when the nodes restart between or during snapshots", async () => {
    const cluster = await started(THREE, 3);
    const texts: string[] = [];
    for (let instance = 0; instance < 8; instance += 1) {
      const more = Array.from({ length: 1 + (instance % 4) }, (_, place) => `run ${instance} command ${place}`);
      await acknowledged(cluster, await leaderOf(cluster), more);
      texts.push(...more);
      await restartAll(cluster);
      await cluster.rig.pass(500);
      for (const { machine } of cluster.instances.values()) expect(machine.journal).toEqual(texts);
    }
    for (const { state } of cluster.instances.values()) expect(state.snapshot).not.toBeNull();
  });
});

describe("a full disk that makes a write fail with an error", () => {
  test("stops the leader, whose client learns that the outcome is uncertain, and the other nodes continue", async () => {
    const cluster = await started(THREE);
    const full = await leaderOf(cluster);
    await acknowledged(cluster, full, ["before"]);
    full.storage.onAppend = () => cluster.rig.clock.afterInput(() => full.storage.fail());
    const answers = propose(full, "to a full disk");
    await cluster.rig.pass(5);
    expect(full.stopped.map((error) => error?.code)).toEqual(["STORAGE_FAILED"]);
    expect(answers).toMatchObject([{ type: "error", mayHaveExecuted: true }]);
    expect(full.listener.isOpen).toBe(false);
    cluster.instances.delete(full.id);
    const next = await leaderOf(cluster);
    await acknowledged(cluster, next, ["after"]);
    await cluster.rig.pass(100);
    const [first, second] = [...cluster.instances.values()].map(({ machine }) => machine.journal);
    expect(first?.filter((text) => text !== "to a full disk")).toEqual(["before", "after"]);
    expect(second).toEqual(first);
  });

  test("stops a follower, while the leader and the term stay the same", async () => {
    const cluster = await started(THREE);
    const leader = await leaderOf(cluster);
    const { term } = leader.state;
    const [full] = [...cluster.instances.values()].filter(({ id }) => id !== leader.id);
    if (full === undefined) throw new Error("no follower");
    full.storage.onAppend = () => cluster.rig.clock.afterInput(() => full.storage.fail());
    await acknowledged(cluster, leader, ["a", "b"]);
    expect(full.stopped.map((error) => error?.code)).toEqual(["STORAGE_FAILED"]);
    await cluster.rig.pass(2_000);
    expect(leader.driver.report()).toMatchObject({ role: "leader", term });
  });
});
