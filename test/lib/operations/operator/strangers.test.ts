/** Tests the cluster status when replaced nodes, or nodes of another cluster with the same name, also answer. */
import { describe, expect, test } from "vitest";
import { statusLines } from "../../../../src/cli/terminal/status-lines.ts";
import { sourcesIn } from "../../../../src/lib/operations/backup/backup.ts";
import { isComplete, latestAnswer } from "../../../../src/lib/operations/operator/cluster-status.ts";
import { successorId } from "../../../../src/lib/wire/lineage.ts";
import { judged, statusOf } from "./statuses.ts";

const [n1, n2, n3] = ["n1", "n2", "n3"].map((id) => statusOf(id));
const LEADERLESS = { role: "follower", leader: null };
const electing = (id) => statusOf(id, LEADERLESS, { notReady: "noLeader" });

const votersOf = (incarnation, ids = ["n1", "n2", "n3"]) => ids.map((id) => ({ id, incarnation }));
const replaced = (id, report = {}, more = {}) =>
  statusOf(
    id,
    { ...LEADERLESS, incarnation: "old", voters: votersOf("old"), ...report },
    { notReady: "catchingUp", ...more },
  );
const ofEarlierCluster = (id, report = {}) =>
  replaced(id, { clusterId: "earlier", term: 9, ...report }, { notReady: "noLeader" });

const rows = ({ nodes }) => nodes.map(({ id, problem }) => `${id} ${problem ?? "ready"}`);
const textOf = (status, language = "en") => statusLines(status, language).join("\n");

describe("in the cluster status, a replaced node that is still running", () => {
  test("is listed as a non-member, and the dead member with the same id is listed as down", () => {
    const status = judged([n1, n2, replaced("n3")]);
    expect(rows(status)).toEqual(["n1 ready", "n2 ready", "n3 down", "n3 notMember"]);
    expect(textOf(status)).toMatch(/removed or replaced member: n3\. Stop each/);
    expect(textOf(status, "zh")).toMatch(/n3。请停止/);
  });

  test("does not count towards the quorum, and the member with its id is listed as down", () => {
    const status = judged([n1, replaced("n2"), replaced("n3")]);
    expect(status).toMatchObject({ state: "noQuorum", missingQuorum: { down: ["n2", "n3"], dataLost: [] } });
  });

  test("may answer first, but the answer of the current member with the same id is still awaited", () => {
    expect([isComplete([n1, n2, replaced("n3")]), isComplete([n1, n2, replaced("n3"), n3])]).toEqual([false, true]);
  });

  test("does not determine the reported leader and term, although it has the highest term", () => {
    const status = judged([replaced("n3", { term: 3, role: "candidate" }), n1, n2, n3]);
    expect(status).toMatchObject({ state: "degraded", leader: "n1", term: 2 });
    expect(rows(status)).toEqual(["n1 ready", "n2 ready", "n3 ready", "n3 notMember"]);
  });

  test("has its alarms ignored, and is not used as the source of store statistics or of a backup", () => {
    const alarms = [{ type: "diskFull", node: "n1", message: "", values: {} }];
    const status = judged([
      replaced("n1", {}, { alarms }),
      statusOf("n1", { appliedIndex: 9 }),
      statusOf("n2", { appliedIndex: 9 }),
    ]);
    expect(status.alarms).toEqual([]);
    expect(latestAnswer(status).report.incarnation).toBe("00");
    expect(sourcesIn(status).map(({ report }) => report.incarnation)).toEqual(["00", "00"]);
  });
});

describe("when nodes of two clusters with the same name answer, the cluster status", () => {
  test.each([
    ["is healthy", [n1, n2, n3], "degraded"],
    ["holds an election", [electing("n2"), electing("n3")], "noLeader"],
  ])("advises stopping the cluster without a quorum if the other cluster %s", (_, members, state) => {
    const status = judged([ofEarlierCluster("n3"), ...members]);
    const otherClusters = [{ clusterId: "earlier", nodes: ["n3"], hasQuorum: false }];
    expect(status).toMatchObject({ clusterId: "11", state, otherClusters });
    expect(textOf(status)).toMatch(/\(earlier\), which has no quorum: n3\. Stop each/);
    expect(textOf(status)).not.toContain("rescue");
  });

  const alone = { role: "leader", voters: votersOf("old", ["n9"]), term: 1 };

  test.each([
    [
      "both have a quorum, and only the stray one has a leader",
      [electing("n2"), electing("n3"), ofEarlierCluster("n9", alone)],
      "11",
    ],
    ["both have a quorum", [n1, n2, ofEarlierCluster("n2"), ofEarlierCluster("n3")], "earlier"],
    ["neither has a quorum", [electing("n2"), ofEarlierCluster("n3")], "earlier"],
    ["only one ready node of the cluster has answered so far", [n2, ofEarlierCluster("n9", alone)], "11"],
  ])("warns of the conflict, but does not say which cluster to stop, if %s", (_, statuses, clusterId) => {
    const status = judged(statuses);
    expect(status.clusterId).toBe(clusterId);
    expect(textOf(status)).toMatch(/^2 clusters answer under the name graft.*\n {2}11: .*\n {2}earlier: /m);
    expect(textOf(status)).not.toContain("Stop each");
  });
});

test("when a restored cluster without a quorum runs beside the original cluster, the status does not say which cluster to stop", () => {
  const term = 1_800_000_000_000;
  const clusterId = successorId("11", term, "1".repeat(32));
  const status = judged([n1, n2, n3, ofEarlierCluster("n1", { clusterId, term })]);
  expect(status).toMatchObject({ clusterId, state: "noQuorum", otherClusters: [{ clusterId: "11", hasQuorum: true }] });
  expect(textOf(status)).not.toContain("Stop each");
  expect(sourcesIn(status).map(({ report }) => report.clusterId)).toEqual([clusterId]);
});

describe("when a stray node leads a cluster of its own beside a healthy cluster, the cluster status", () => {
  const strayOf = (term, more = {}) =>
    statusOf(
      "n1",
      { clusterId: "22", incarnation: "new", voters: votersOf("new", ["n1"]), term, uptimeMs: 5000 },
      more,
    );
  const real = ["n1", "n2", "n3"].map((id, at) => statusOf(id, { uptimeMs: (at + 1) * 3_600_000 }));

  test.each([1, 9])("describes both clusters alike if the stray's term is %i", (term) => {
    const lines = statusLines(judged([strayOf(term), ...real]), "en");
    expect(lines.map((line) => line.replace(/(?<=\S) +/g, " "))).toEqual([
      "2 clusters answer under the name graft.",
      "  11: voters n1, n2, n3; n1 leads term 2; longest uptime 3 h 00 m",
      `  22: voters n1; n1 leads term ${term}; longest uptime 5.0 s`,
      expect.stringMatching(/accepted writes and granted the same locks.*keep their data folders/),
      "",
      "Cluster 11:",
      "node role term applied lag version log state",
      "n1 leader 2 10 0 0.2.0 2.0K ready",
      "n2 follower 2 10 0 0.2.0 2.0K ready",
      "n3 follower 2 10 0 0.2.0 2.0K ready",
      expect.stringMatching(/^Store: /),
      "",
      "Cluster 22:",
      "node role term applied lag version log state",
      `n1 leader ${term} 10 0 0.2.0 2.0K ready`,
      expect.stringMatching(/^Store: /),
    ]);
  });

  test("shows each cluster's own alarms and missing members, and the nodes that are in no cluster", () => {
    const alarms = [{ type: "diskSlow", node: "n2", message: "", values: { syncMs: 200 } }];
    const joiner = statusOf("n4", {}, { report: null, notReady: "forming" });
    const text = textOf(judged([strayOf(9), n1, statusOf("n2", {}, { alarms }), joiner]));
    const [, first, second, rest] = text.split("\n\n");
    expect(first).toMatch(/^Cluster 11:\nALARM: the disk of n2.*n3 .*no answer/s);
    expect(second).not.toMatch(/no answer|ALARM/);
    expect(rest).toMatch(/^In no cluster yet:.*n4 .*waiting to form or join/s);
  });

  test("keeps the fields of its JSON", () => {
    const { state, otherClusters } = judged([strayOf(1), ...real]);
    expect([state, otherClusters]).toEqual(["degraded", [{ clusterId: "22", nodes: ["n1"], hasQuorum: true }]]);
  });

  test("takes neither the leader, the term nor a member from the stray's list of members", () => {
    const stray = ofEarlierCluster("n9", { role: "leader", voters: votersOf("old", ["n9"]), term: 2, lastIndex: 1 });
    const members = { cluster: "graft", term: 2, members: [{ id: "n9", role: "leader", silentMs: 0, behind: 0 }] };
    const status = judged([n1, n2, stray], { members });
    expect(status).toMatchObject({ clusterId: "11", leader: "n1" });
    expect(rows(status)).toEqual(["n1 ready", "n2 ready", "n3 down", "n9 otherCluster"]);
  });

  test("awaits the members of both clusters, but not those of a cluster without a quorum", () => {
    expect([isComplete([strayOf(9), n2]), isComplete([strayOf(9), ...real])]).toEqual([false, true]);
    expect(isComplete([...real, ofEarlierCluster("n3")])).toBe(true);
  });
});

test("when a restored cluster and the original one both have a quorum, the status describes the restored one, and does not say which cluster to stop", () => {
  const term = 1_800_000_000_000;
  const clusterId = successorId("11", term, "1".repeat(32));
  const restored = statusOf("n1", { clusterId, term, voters: votersOf("00", ["n1"]) });
  const text = textOf(judged([n1, n2, n3, restored]));
  expect(text).toContain(`describes ${clusterId}, because it was restored or rescued, and so replaces 11`);
  expect(text).toMatch(/^ {2}11: voters n1, n2, n3; n1 leads term 2/m);
  expect(text).not.toContain("Stop each");
});

test("a new learner that has not yet stored the entry that added it is shown as catching up, and not as a non-member", () => {
  const leader = statusOf("n1", { learners: votersOf("00", ["n4"]) });
  const status = judged([leader, n2, n3, statusOf("n4", {}, { notReady: "notMember" })]);
  expect(rows(status).at(-1)).toBe("n4 catchingUp");
  expect(textOf(status)).not.toContain("Stop each");
});
