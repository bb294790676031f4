/** The tests ported from heartbeat_test.go of nats-io/graft, under their original names. */
import { afterEach, expect, test } from "vitest";
import type { GraftNode } from "../../../../src/lib/node/compat/graft-node.ts";
import { Rig, refuseWrites } from "./rig.ts";

let rig = new Rig(3);
afterEach(() => rig.closeAll());

const status = ({ state, leader, term }: GraftNode) => [state, leader, term];

test("TestHeartBeatAsFollower: a follower follows a leader of a newer term, and ignores one of an older term", async () => {
  rig = new Rig(3);
  const node = await rig.start("a");
  const fake = rig.peer();
  fake.beat(2, "leader123");
  await rig.pass(5);
  expect(status(node)).toEqual(["follower", "leader123", 2]);
  expect(rig.ballot("a")).toEqual({ term: 2, votedFor: null });
  fake.beat(1, "oldLeader");
  await rig.pass(5);
  expect(status(node)).toEqual(["follower", "leader123", 2]);
  expect(rig.ballot("a")).toEqual({ term: 2, votedFor: null });
  fake.beat(10, "newLeader");
  await rig.pass(5);
  expect(status(node)).toEqual(["follower", "newLeader", 10]);
  expect(rig.ballot("a")).toEqual({ term: 10, votedFor: null });
});

test("TestHeartBeatAsFollower: a heartbeat of an older term is ignored even when no leader is known", async () => {
  rig = new Rig(3);
  const node = await rig.start("a");
  const fake = rig.peer();
  fake.request(5);
  await rig.pass(5);
  fake.beat(2, "leader123");
  await rig.pass(5);
  expect(status(node)).toEqual(["follower", null, 5]);
});

test("TestHeartBeatAsCandidate: a candidate ignores an older term, and follows a newer one with its vote cleared", async () => {
  rig = new Rig(3);
  const node = await rig.start("a");
  const fake = rig.peer();
  fake.beat(7, "gone");
  await rig.until(() => node.state === "candidate");
  fake.beat(2, "leader123");
  await rig.pass(5);
  expect(status(node)).toEqual(["candidate", null, 8]);
  fake.beat(9, "newLeader");
  await rig.pass(5);
  expect(status(node)).toEqual(["follower", "newLeader", 9]);
  expect(rig.ballot("a")).toEqual({ term: 9, votedFor: null });
});

test("TestHeartBeatAsCandidate: a candidate follows a leader of its own term, and keeps its vote", async () => {
  rig = new Rig(3);
  const node = await rig.start("a");
  const fake = rig.peer();
  await rig.until(() => node.state === "candidate");
  fake.beat(1, "winner");
  await rig.pass(5);
  expect(status(node)).toEqual(["follower", "winner", 1]);
  expect(rig.ballot("a")).toEqual({ term: 1, votedFor: "a" });
  fake.request(1);
  await rig.pass(5);
  expect(fake.last("voteResponse")).toMatchObject({ granted: false });
});

test("TestHeartBeatAsLeader: a leader ignores an older term, and follows a newer one with its vote cleared", async () => {
  rig = new Rig(3);
  const node = await rig.start("a");
  const fake = rig.peer();
  fake.beat(7, "gone");
  await rig.elect(node, fake);
  expect(status(node)).toEqual(["leader", "a", 8]);
  fake.beat(2, "leader123");
  await rig.pass(5);
  expect(status(node)).toEqual(["leader", "a", 8]);
  expect(rig.ballot("a")).toEqual({ term: 8, votedFor: "a" });
  fake.beat(20, "newLeader");
  await rig.pass(5);
  expect(status(node)).toEqual(["follower", "newLeader", 20]);
  expect(rig.ballot("a")).toEqual({ term: 20, votedFor: null });
});

test("TestHeartBeatAsLeaderErrorOnWrite: a leader that cannot save a newer term steps down", async () => {
  rig = new Rig(3);
  const node = await rig.start("a");
  const fake = rig.peer();
  await rig.elect(node, fake);
  refuseWrites(rig.disk("a"), true);
  fake.beat(11, "other");
  await rig.pass(5);
  expect([node.state, node.isLeader(), node.term]).toEqual(["follower", false, 1]);
  expect(rig.codesOf("a")).toEqual(["STATE_NOT_SAVED"]);
  expect(rig.changes.get("a")).toEqual(["follower -> candidate", "candidate -> leader", "leader -> follower"]);
});
