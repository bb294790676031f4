/**
 * Raft's classic situations, as tests of a real cluster. Each test first checks that its situation has arisen, and then
 * what Raft promises in it. Copy the file into a project that has graft-ts installed, and run it:
 *
 *     node --test raft.test.js
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "graft-ts/lab";

/** These timeouts are long, so that a busy host causes no election of its own. */
const timing = { electionTimeoutMinMs: 1500, electionTimeoutMaxMs: 2500 };

/** Starts a cluster whose nodes all have the key `color`, and prints its timeline if the test fails. */
async function start(t, options) {
  const cluster = await startCluster({ size: 3, timing, logLevel: "silent", ...options });
  t.after(async () => {
    await cluster.close();
    if (!t.passed) console.log(cluster.timeline());
  });
  const { kv } = await cluster.connect();
  await kv.put("color", "red");
  await cluster.waitForSync();
  const leader = cluster.node(await cluster.waitForLeader());
  const followers = cluster.nodeIds.filter((id) => id !== leader.id).map((id) => cluster.node(id));
  return { cluster, leader, followers };
}

const successorOf = async (cluster, ...nodes) => cluster.node(await cluster.waitForLeader({ not: idsOf(nodes) }));
const idsOf = (nodes) => nodes.map(({ id }) => id);
const termOf = async (node) => (await node.report()).term;
const lastEntryOf = async (node) => (await node.log()).entries.at(-1);

/** Resolves when the node next asks the others to elect it. */
const campaignOf = (cluster, { id }) =>
  new Promise((resolve) =>
    cluster.observe(({ node, to }) => node === id && ["preCandidate", "candidate"].includes(to) && resolve()),
  );

/** Returns what this node has applied, without asking any other node. */
const colorAt = async (node) => (await node.get("color", "stale")).string();

/** Sends `count` writes to the node at once, and returns their promises. */
const writesAt = (node, count, color) => Array.from({ length: count }, () => node.put("color", color));

test("when the leader crashes, another node takes over in a higher term", async (t) => {
  const { cluster, leader } = await start(t);
  const term = await termOf(leader);

  await leader.crash();
  assert.equal(leader.running, false);

  const successor = await successorOf(cluster, leader);
  assert.ok((await termOf(successor)) > term);
  assert.equal((await successor.get("color")).string(), "red");
});

test("nobody is elected without a quorum, and one returning node is enough for an election", async (t) => {
  const { cluster, leader, followers } = await start(t);
  await leader.isolate();
  await followers[0].isolate({ force: true });

  await assert.rejects(cluster.waitForLeader({ not: leader.id, timeoutMs: "4s" }), { code: "TIMED_OUT" });
  assert.equal((await followers[1].report()).role, "preCandidate"); // it has tried

  await followers[0].heal();
  await (await successorOf(cluster, leader)).put("color", "green");
  assert.equal(await colorAt(leader), "red"); // the old leader is still isolated
});

test("a follower that was cut off catches up, and does not unseat the leader", async (t) => {
  const { cluster, leader, followers } = await start(t);
  const term = await termOf(leader);
  const campaign = campaignOf(cluster, followers[0]);

  await followers[0].isolate();
  await leader.put("color", "green");
  await campaign;
  assert.equal(await colorAt(followers[0]), "red");

  await cluster.heal();
  await cluster.waitForSync();
  assert.equal(await colorAt(followers[0]), "green");
  assert.equal(await termOf(leader), term);
});

test("a leader without a majority appends a write, but does not commit it", async (t) => {
  const { leader, followers } = await start(t);
  for (const follower of followers) await follower.isolate({ force: true });

  await assert.rejects(leader.put("color", "green"), { code: "UNCERTAIN" });

  const { entries, commitIndex } = await leader.log();
  assert.equal(entries.find(({ index }) => index === commitIndex + 1).kind, "put");
  assert.equal(await colorAt(leader), "red");
});

test("a partitioned leader rejoins as a follower, and its uncommitted entry is replaced", async (t) => {
  const { cluster, leader, followers } = await start(t);
  await cluster.partition([leader.id], idsOf(followers));
  await assert.rejects(leader.put("lost", "yes"), { code: "UNCERTAIN" });
  const lost = await lastEntryOf(leader);
  assert.equal(lost.name, "lost");
  await (await successorOf(cluster, leader)).put("color", "green");

  await cluster.heal();
  await cluster.waitForSync();

  const { entries } = await leader.log();
  assert.ok(entries.find(({ index }) => index === lost.index).term > lost.term);
  assert.equal(await leader.get("lost", "stale"), null);
  assert.equal((await leader.report()).role, "follower");
});

test("a new leader backs up over the wrong logs of two nodes", async (t) => {
  const { cluster, leader, followers } = await start(t, { size: 5 });
  const [misled, ...majority] = followers;
  await cluster.partition([leader.id, misled.id], idsOf(majority));
  const [partition] = cluster.faults;
  await Promise.allSettled(writesAt(leader, 50, "wrong"));
  const second = await successorOf(cluster, leader, misled);
  await Promise.all(writesAt(second, 40, "green"));
  // The wrong logs are longer than the right one, so only the terms of their entries show that they are wrong.
  const right = await lastEntryOf(second);
  for (const node of [leader, misled]) assert.ok((await lastEntryOf(node)).index > right.index);

  // The third leader knows nothing about the others' logs, so it has to search back from the end of its own.
  await second.crash({ force: true });
  await cluster.endFault(partition);
  const third = await successorOf(cluster, second);
  await cluster.waitForSync();

  for (const node of [leader, misled]) {
    assert.deepEqual(await lastEntryOf(node), await lastEntryOf(third));
    assert.equal(await colorAt(node), "green");
  }
});

test("a node that lacks a committed entry is not elected", async (t) => {
  // A node that has just started campaigns after this time for each node with a lower id.
  const { cluster, leader, followers } = await start(t, { timing: { ...timing, earlyStartStepMs: 1500 } });
  const [behind, upToDate] = followers;
  const campaign = campaignOf(cluster, behind);
  await behind.isolate();
  const index = await leader.put("color", "green");
  assert.ok((await lastEntryOf(behind)).index < index);

  // Whoever campaigns first usually wins, so the other node returns only when this one is already asking for its vote.
  await upToDate.crash();
  await leader.crash();
  await behind.heal();
  await campaign;
  await upToDate.heal();

  assert.equal(await cluster.waitForLeader({ not: leader.id }), upToDate.id);
  assert.equal((await upToDate.get("color")).string(), "green");
});

test("a follower that lags behind the leader's log receives a snapshot", async (t) => {
  const { cluster, leader, followers } = await start(t, { snapshotEvery: 100, keepEntries: 10 });
  await followers[0].crash();
  for (let round = 0; round < 25; round += 1) await Promise.all(writesAt(leader, 20, "green"));

  await followers[0].heal();
  await cluster.waitForSync();

  assert.match(cluster.timeline(), new RegExp(`${followers[0].id} installed the leader's snapshot`));
  assert.equal(await colorAt(followers[0]), "green");
});

test("a deposed leader that still believes that it leads answers no read", async (t) => {
  const { cluster, leader } = await start(t);
  await leader.isolate();
  await leader.clock({ rate: 0.1, force: true }); // or it would soon step down by itself
  const drift = cluster.faults.at(-1);
  await (await successorOf(cluster, leader)).put("color", "green");
  assert.equal((await leader.report()).role, "leader");

  const read = leader.get("color"); // waits for a majority until the node steps down
  const refused = assert.rejects(read, { code: "NOT_LEADER" });
  await cluster.endFault(drift);

  await refused;
  assert.equal(await colorAt(leader), "red"); // this is what it would have answered
});

// This test cannot show a missing sync. A crash ends only the node's thread, so the operating system keeps all writes.
test("when all nodes start again, they recover a committed write from their logs", async (t) => {
  const { cluster, leader, followers } = await start(t);
  const nodes = [leader, ...followers];
  await leader.put("color", "green");

  await Promise.all(nodes.map((node) => node.crash()));
  assert.ok(nodes.every(({ running }) => !running));
  await cluster.heal();
  await cluster.waitForSync();

  for (const node of nodes) assert.equal(await colorAt(node), "green");
});
