import { expect, test } from "vitest";
import { noTraffic } from "./fake-transport.ts";
import {
  candidate,
  follower,
  heartbeat,
  heartbeatAck,
  leader,
  member,
  readyLeader,
  settledLeader,
  startedNode,
  TIMING,
} from "./rig.ts";

test("a new node reports its identity and configuration, and no leader", async () => {
  const rig = await startedNode();
  rig.clock.freeze(30);
  expect(rig.driver.report()).toEqual({
    id: "n1",
    incarnation: "n1-disk",
    clusterName: "c",
    clusterId: "c-id",
    voters: [member("n1"), member("n2"), member("n3")],
    outgoing: [],
    learners: [],
    featureLevel: 4,
    leaseMs: 0,
    role: "follower",
    term: 0,
    votedFor: null,
    leader: null,
    connected: true,
    heartbeats: 0,
    lastContactMs: null,
    electionsWon: 0,
    lastCause: null,
    syncs: 0,
    diskFull: false,
    logBytes: 4096,
    lastIndex: 0,
    commitIndex: 0,
    appliedIndex: 0,
    snapshotIndex: 0,
    ignored: { notMember: 0, otherIncarnation: 0 },
    traffic: noTraffic(),
    detector: { connectionsEnded: 2, probes: 1, missed: 0, noResponders: "proven" },
    uptimeMs: 30,
  });
});

test("a follower reports its leader, the number of heartbeats received, and the time since the last heartbeat", async () => {
  const rig = await follower();
  rig.receiveHeartbeat("n2", 1, 2);
  rig.clock.freeze(15);
  expect(rig.driver.report()).toMatchObject({
    role: "follower",
    term: 1,
    leader: "n2",
    heartbeats: 2,
    lastContactMs: 15,
    lastCause: "heardLeader",
    syncs: 1,
  });
});

test("a leader reports the election that it won, its own vote, the number of heartbeats sent, and when a majority last answered", async () => {
  const rig = await settledLeader();
  rig.clock.pass(TIMING.heartbeatMs);
  rig.receive("n2", 1, heartbeatAck(2));
  rig.clock.freeze(5);
  expect(rig.driver.report()).toMatchObject({
    role: "leader",
    leader: "n1",
    votedFor: member("n1"),
    heartbeats: 2,
    lastContactMs: 5,
    electionsWon: 1,
    lastCause: "electionWon",
    lastIndex: 1,
    commitIndex: 0,
    appliedIndex: 0,
  });
});

test("a candidate that loses an election does not count it in the report's electionsWon", async () => {
  const rig = await candidate();
  rig.sync();
  rig.receiveHeartbeat("n2", 1);
  expect(rig.driver.report()).toMatchObject({ role: "follower", leader: "n2", electionsWon: 0 });
});

test("a node's report counts ignored messages from non-members separately from those with a member's id but another data folder", async () => {
  const rig = await follower();
  rig.receive("n9", 1, heartbeatAck(1));
  const former = { id: "n3", incarnation: "n3-former-disk" };
  const body = heartbeat(1);
  rig.transport.handlers.onMessage({ from: former, to: "n1", term: 5, body });
  rig.clock.settle();
  expect(rig.driver.report()).toMatchObject({ term: 1, ignored: { notMember: 1, otherIncarnation: 1 } });
});

test("a stopped node can still be asked for its report, which gives the reason for the stop", async () => {
  const rig = await leader();
  await rig.driver.close();
  expect(rig.driver.report()).toMatchObject({ role: "stopped", leader: null, lastCause: "closed" });
});

test("a node's report can be cloned, and does not change when the node's state changes later", async () => {
  const rig = await follower();
  const report = rig.driver.report();
  const copy = structuredClone(report);
  rig.receive("n9", 1, heartbeatAck(1));
  rig.transport.counters.framesSent += 1;
  rig.receive("n3", 4, { type: "voteRequest", last: { index: 0, term: 0 }, transfer: true });
  expect(report).toEqual(copy);
});

test("a leader reports its last, commit and applied indexes", async () => {
  const rig = await readyLeader();
  expect(rig.driver.report()).toMatchObject({ lastIndex: 1, commitIndex: 1, appliedIndex: 1 });
  rig.propose("a");
  rig.clock.settle();
  expect(rig.driver.report()).toMatchObject({ lastIndex: 2, commitIndex: 1, appliedIndex: 1 });
  rig.acknowledge("n2", 1, 2);
  expect(rig.driver.report()).toMatchObject({ lastIndex: 2, commitIndex: 1, appliedIndex: 1 });
  rig.sync();
  expect(rig.driver.report()).toMatchObject({ lastIndex: 2, commitIndex: 2, appliedIndex: 2 });
});
