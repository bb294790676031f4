/** The effect of each call of `Cluster` and `ClusterNode` that injects no fault. */
import { once } from "node:events";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { type ClusterEvent, type ClusterNode, connect, verify } from "../../../src/index.ts";
import { encodeQuery } from "../../../src/lib/store/keys/format.ts";
import { CALM } from "../../support/live-cluster.ts";
import { PATIENT, sharedCluster } from "./shared-cluster.ts";

const shared = sharedCluster({ name: "zy", record: true });

const votersOf = async (node: ClusterNode): Promise<string[]> => (await node.report()).voters.map(({ id }) => id);

test("the cluster names its nodes and its leader, and only the leader holds the lease", async () => {
  const { cluster, leader, one } = shared;
  expect([cluster.name, cluster.nodeIds, cluster.nextId]).toEqual(["zy", ["n1", "n2", "n3"], "n4"]);
  expect([cluster.leader, await cluster.waitForLeader({ not: one.id })]).toEqual([leader.id, leader.id]);
  expect(() => cluster.node("n9")).toThrow("this cluster has n1, n2, n3");
  const { term, clusterId } = await leader.report();
  expect(await leader.lead(({ fencingToken }) => [fencingToken, leader.isLeader()])).toEqual([term, true]);
  expect([one.isLeader(), cluster.hungNodes, (await one.formation()).clusterId]).toEqual([false, [], clusterId]);
  await expect(one.lead(() => 1, { signal: AbortSignal.timeout(10) })).rejects.toMatchObject({ name: "TimeoutError" });
  const ending = new AbortController();
  let runs = 0;
  await leader.run(() => ++runs === 2 && ending.abort(), { signal: ending.signal });
  expect(runs).toBe(2);
});

test("waitForLeader does not accept a leader that `not` names, and gives up after timeoutMs", async () => {
  const { cluster, leader, one } = shared;
  await expect(cluster.waitForLeader({ not: [one.id, leader.id], timeoutMs: "20ms" })).rejects.toMatchObject({
    code: "TIMED_OUT",
    values: { timeoutMs: 20 },
  });
});

test("only the leader takes a put, and every node then has it in its store and its log", async () => {
  const { leader, one } = shared;
  const revision = await leader.put("color", "red");
  await expect(one.put("color", "green")).rejects.toMatchObject({ code: "NOT_LEADER", values: { leader: leader.id } });
  const entry = await one.get("color");
  expect([entry?.string(), entry?.revision, await one.get("absent")]).toEqual(["red", revision, null]);
  const { entries, ...indexes } = await one.log();
  expect(entries.at(-1)).toMatchObject({ index: revision, kind: "put", name: "color" });
  expect(indexes).toEqual({ commitIndex: revision, appliedIndex: revision });
  const query = encodeQuery({ type: "get", key: "color" });
  expect(await one.ask({ type: "read", consistency: "stale", query })).toMatchObject({ type: "ok", index: revision });
  expect(await one.stateHash()).toEqual(await leader.stateHash());
});

test("waitForSync waits for a follower that lags, which meanwhile answers only stale reads", async () => {
  const { cluster, leader, one } = shared;
  await one.isolate();
  await leader.put("late", "1");
  await expect(cluster.waitForSync({ timeoutMs: 200 })).rejects.toMatchObject({
    code: "TIMED_OUT",
    message: expect.stringContaining(`active faults: isolate ${one.id}`),
  });
  expect(await one.get("late", "stale")).toBeNull();
  const read = one.get("late").then(
    (entry) => entry?.string() ?? "absent",
    ({ code }) => code,
  );
  await cluster.heal();
  await cluster.waitForSync(PATIENT);
  expect((await one.get("late", "stale"))?.string()).toBe("1");
  expect(await read).not.toBe("absent");
});

test("a node takes a snapshot and writes a recording on request", async () => {
  const { one, dataDir } = shared;
  const { appliedIndex } = await one.report();
  await one.takeSnapshot();
  await expect.poll(async () => (await one.report()).snapshotIndex).toBe(appliedIndex);
  const file = join(dataDir, "given.recording");
  expect([await one.dumpRecording(file), existsSync(file)]).toEqual([file, true]);
  expect(dirname(await one.dumpRecording())).toBe(join(dataDir, one.id));
});

test("a client of connect() gets its options, and access() lets another client reach the same cluster", async () => {
  const { cluster, dataDir } = shared;
  const { nats, ...settings } = await cluster.access();
  expect(settings).toEqual({ clusterKeyFile: join(dataDir, "key"), timing: CALM, stateMachine: null });
  const own = await connect({ ...nats, cluster: cluster.name });
  onTestFinished(() => own.close());
  const graft = await cluster.connect({ name: "worker" });
  onTestFinished(() => graft.close());
  expect(await graft.locks.request("job", () => own.locks.query())).toMatchObject([
    { holders: [{ client: "worker" }] },
  ]);
});

test("a transfer of leadership reaches observers, whys and the timeline, but no observer that was removed", async () => {
  const { cluster, leader, one, other } = shared;
  const observed: ClusterEvent[] = [];
  onTestFinished(cluster.observe((event) => observed.push(event)));
  const unseen: ClusterEvent[] = [];
  cluster.observe((event) => unseen.push(event))();
  // Both followers are tried, because a transfer without a name would choose one of them.
  for (const [from, to] of [
    [leader, one],
    [one, leader],
    [leader, other],
  ]) {
    await from.transferLeadership(to.id);
    expect(await cluster.waitForLeader({ not: from.id, ...PATIENT })).toBe(to.id);
    await cluster.waitForSync(PATIENT);
  }
  const { term } = await other.report();
  const why = { term, leader: other.id, previous: leader.id, cause: "transferByRequest" };
  await expect.poll(() => cluster.why()).toMatchObject(why);
  expect(cluster.whys.slice(0, 3).map((each) => each.leader)).toEqual([other.id, leader.id, one.id]);
  expect(observed).toContainEqual({ type: "leaderChange", node: other.id, term });
  const won = { type: "stateChange", node: other.id, from: "candidate", to: "leader", term, cause: "electionWon" };
  expect(observed).toContainEqual(won);
  expect(unseen).toEqual([]);
  expect(cluster.timeline()).toContain(`${other.id} leads term ${term}`);
  expect(cluster.timeline({ language: "zh" })).toMatch(/\p{Script=Han}/u);
});

test("a leader's close() drains its work, hands over and frees its folder, and restart() brings it back", async () => {
  const { cluster, leader, dataDir, events } = shared;
  const { incarnation } = await leader.report();
  let revision = 0;
  await new Promise<void>((started) => {
    void leader.lead(async ({ signal }) => {
      started();
      await once(signal, "abort");
      revision = await leader.put("last", "1");
    });
  });
  await expect(leader.close({ leave: true })).rejects.toMatchObject({ code: "CLUSTER_SUPERVISED" });
  await leader.close();
  expect([leader.running, revision > 0]).toEqual([false, true]);
  expect(await verify(join(dataDir, leader.id))).toMatchObject({ incarnation });
  await expect(leader.report()).rejects.toMatchObject({ code: "NODE_STOPPED" });
  await expect.poll(() => cluster.why()).toMatchObject({ previous: leader.id, cause: "shutdown" });
  expect(events).toContainEqual({ type: "nodeStopped", node: leader.id, error: null });
  await leader.restart();
  expect(await leader.report()).toMatchObject({ incarnation });
  expect(events).toContainEqual({ type: "nodeStarted", node: leader.id });
});

test("replace() refuses a running node, and brings a stopped one back with an empty folder", async () => {
  const { cluster, leader, one, dataDir } = shared;
  const { incarnation } = await one.report();
  await expect(cluster.replace(one.id)).rejects.toMatchObject({ code: "NODE_RUNNING" });
  await one.stop();
  expect(one.running).toBe(false);
  await cluster.replace(one.id);
  const member = { id: one.id, incarnation: (await one.report()).incarnation };
  expect(member.incarnation).not.toBe(incarnation);
  expect((await leader.report()).voters).toContainEqual(member);
  expect(existsSync(join(dataDir, `${one.id}.lost-1`))).toBe(true);
});

test("add() resolves once the new node votes, and remove() once it has stopped and is no member", async () => {
  const { cluster, leader, dataDir, events } = shared;
  expect(await cluster.add()).toBe("n4");
  expect([await votersOf(leader), cluster.nodeIds]).toEqual([expect.arrayContaining(["n4"]), ["n1", "n2", "n3", "n4"]]);
  const added = cluster.node("n4");
  await cluster.remove("n4");
  expect(await votersOf(leader)).not.toContain("n4");
  expect([added.running, cluster.nodeIds, cluster.nextId]).toEqual([false, ["n1", "n2", "n3"], "n5"]);
  expect(existsSync(join(dataDir, "n4"))).toBe(true);
  expect(events).toContainEqual({ type: "nodeRemoved", node: "n4" });
});
