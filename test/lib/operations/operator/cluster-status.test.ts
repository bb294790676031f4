/** Tests how the status of a cluster is derived from the answers of its nodes. */
import { describe, expect, test } from "vitest";
import { statusLines } from "../../../../src/cli/terminal/status-lines.ts";
import type { ClusterStatus } from "../../../../src/lib/operations/operator/cluster-status.ts";
import { type Alarm, encodeStatus, statusFrom } from "../../../../src/lib/operations/operator/node-status.ts";
import { judged, membersOf, statusOf } from "./statuses.ts";

const n1 = statusOf("n1");
const n2 = statusOf("n2");
const n3 = statusOf("n3");
const leaderless = (id: string, term = 2) =>
  statusOf(id, { role: "follower", leader: null, term }, { notReady: "noLeader" });
const forming = (id: string) => statusOf(id, {}, { report: null, notReady: "forming" });
const summary = ({ state, nodes }: ClusterStatus) => [state, ...nodes.map(({ problem }) => problem)];

test("a cluster is healthy if it has a leader and every member is ready", () => {
  const status = judged([statusOf("n3", { commitIndex: 8, appliedIndex: 7 }), n2, n1]);
  expect(status).toMatchObject({ state: "healthy", leader: "n1", term: 2, clusterId: "11" });
  expect(status.nodes.map(({ id, lag }) => `${id} ${lag}`)).toEqual(["n1 0", "n2 0", "n3 3"]);
});

test.each([
  ["a member is down", [n1, n2], ["degraded", null, null, "down"]],
  ["a member lags", [n1, n2, statusOf("n3", {}, { notReady: "catchingUp" })], ["degraded", null, null, "catchingUp"]],
  ["a member has lost its data", [n1, n2, forming("n3")], ["degraded", null, null, "forming"]],
  ["a removed node still runs", [n1, n2, n3, statusOf("n4")], ["degraded", null, null, null, "notMember"]],
  ["the leader is alone", [n1], ["noQuorum", null, "down", "down"]],
  ["the only other node has lost its data", [n1, forming("n2")], ["noQuorum", null, "forming", "down"]],
  [
    "a node is in another cluster",
    [n1, statusOf("n2", { clusterId: "22" })],
    ["noQuorum", null, "down", "otherCluster", "down"],
  ],
  ["a majority has no leader", [leaderless("n2"), leaderless("n3")], ["noLeader", "down", "noLeader", "noLeader"]],
  ["the leader's term is over", [n1, leaderless("n2", 3)], ["noLeader", null, "noLeader", "down"]],
  ["no node is in a cluster", [forming("n1"), forming("n2")], ["forming", "forming", "forming"]],
])("a cluster is not healthy if %s", (_, statuses, expected) => {
  expect(summary(judged(statuses))).toEqual(expected);
});

test("the status is noQuorum without a majority of the outgoing voters of a joint configuration, and learners do not count", () => {
  expect(judged([statusOf("n1", { outgoing: membersOf("n1", "n4", "n5") }), n2, n3]).state).toBe("noQuorum");
  expect(judged([statusOf("n1", { learners: membersOf("n4") }), statusOf("n4")]).state).toBe("noQuorum");
});

test("when no node answers, the status is noCluster if NATS reports no subscribers, and noAnswer otherwise", () => {
  expect(judged([], { hasSubscribers: false }).state).toBe("noCluster");
  expect(judged([]).state).toBe("noAnswer");
});

test("an alarm that several nodes report makes the cluster degraded, and is listed once with the lowest log index", () => {
  const alarm = (index: number): Alarm => ({ type: "diverged", node: "n3", message: "", values: { index } });
  const status = judged([statusOf("n1", {}, { alarms: [alarm(5)] }), statusOf("n2", {}, { alarms: [alarm(9)] }), n3]);
  expect(status).toMatchObject({ state: "degraded", alarms: [alarm(5)] });
});

describe("a leader that sends its list of members, but no status,", () => {
  const members = {
    cluster: "graft",
    term: 2,
    featureLevel: 3,
    leaseMs: 300,
    members: [
      { id: "n1", role: "leader", silentMs: 0, behind: 0, replaying: false },
      { id: "n2", role: "follower", silentMs: 20, behind: 0, replaying: false },
      { id: "n3", role: "follower", silentMs: 9000, behind: 0, replaying: false },
    ] as const,
  };

  test("counts towards the quorum, and the text names its NATS permissions", () => {
    const status = judged([n2], { members, waitedMs: 1000 });
    expect(summary(status)).toEqual(["degraded", null, null, "down"]);
    expect(statusLines(status, "en").join("\n")).toMatch(/No details or alarms from n1: .*NATS permissions/);
  });

  test("is not said to lack a quorum if no member sends a status", () => {
    expect(judged([], { members, waitedMs: 1000 }).state).toBe("noAnswer");
  });
});

test("if nobody subscribes to the operator's requests, the text also names the permissions of NATS and of a leaf node", () => {
  const status = judged([], { hasSubscribers: false });
  expect(statusLines(status, "en")[0]).toMatch(/NATS permissions.*leaf node/);
  expect(statusLines(status, "zh")[0]).toContain("叶节点的权限");
});

test("statusFrom returns null for a reply that is not a valid node status", () => {
  expect(statusFrom(encodeStatus(n1))).toEqual(n1);
  const broken = [{ id: "a b" }, { report: {} }, { store: null }, { alarms: [null] }, { lastLeaderChange: 1 }];
  for (const change of broken) expect(statusFrom(encodeStatus({ ...n1, ...change } as never))).toBeNull();
  expect(statusFrom(Buffer.from("null"))).toBeNull();
});
