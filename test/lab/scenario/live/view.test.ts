/** A scenario's view of a live cluster. */
import { expect, test } from "vitest";
import { LiveView } from "../../../../src/lab/scenario/live/view.ts";
import type { NodeReport } from "../../../../src/lib/raft/driver/report.ts";

const voters = ["n1", "n2"].map((id) => ({ id, incarnation: `of-${id}` }));

/** Returns a report with only the fields that the view reads. */
const reportOf = (id: string): NodeReport =>
  ({
    id,
    incarnation: `of-${id}`,
    voters,
    outgoing: [],
    learners: [],
    term: 1,
    votedFor: null,
    role: "follower",
    lastIndex: 9,
    commitIndex: 9,
    appliedIndex: 9,
    snapshotIndex: 0,
    traffic: { otherCluster: 0 },
  }) as unknown as NodeReport;

test("a restarted voter that has not reported yet is still shown as a voter, with applied index 0", async () => {
  const answers = new Map([["n1", reportOf("n1")]]);
  const node = (id: string) => ({
    id,
    isLeader: () => false,
    report: () => Promise.resolve(answers.get(id)).then((report) => report ?? Promise.reject(new Error("silent"))),
  });
  const view = new LiveView(
    () => [node("n1"), node("n2")],
    [],
    () => undefined,
  );
  for (const id of ["n1", "n2"]) view.handle({ type: "nodeStarted", node: id });
  await view.poll();
  await view.poll();
  expect(view.view().nodes).toMatchObject([
    { id: "n1", membership: "voter", appliedIndex: 9 },
    { id: "n2", membership: "voter", appliedIndex: 0 },
  ]);
});

/**
 * Returns a view of one node that has not yet answered the view's first request for a report. `requests` collects the
 * functions that answer the requests.
 */
function viewWithPendingReport(role) {
  const requests = [];
  const node = { id: "n1", isLeader: () => false, report: () => new Promise((resolve) => requests.push(resolve)) };
  const view = new LiveView(
    () => [node],
    [],
    () => undefined,
  );
  view.handle({ type: "nodeStarted", node: "n1" });
  view.handle({
    type: "stateChange",
    node: "n1",
    from: "candidate",
    to: role,
    term: 1,
    cause: role === "leader" ? "electionWon" : "heardLeader",
  });
  return { view, requests };
}

test("a scenario's refreshed view of the cluster has the latest commit index, even if an older status reply was still on its way", async () => {
  const { view, requests } = viewWithPendingReport("leader");
  const refreshed = view.refresh();
  for (const [at, answer] of requests.entries()) answer({ ...reportOf("n1"), commitIndex: 9 + at });
  await refreshed;
  expect(view.view().committedIndex).toBe(10);
});

test("a scenario's view of the cluster waits only once for a hung leader, and polls it again after it has answered", async () => {
  const { view, requests } = viewWithPendingReport("leader");
  await view.refresh();
  await view.refresh();
  expect(requests).toHaveLength(2);

  for (const answer of requests) answer(reportOf("n1"));
  await expect.poll(() => view.report("n1")).not.toBeNull();
  await view.refresh();
  expect(requests).toHaveLength(3);
});

test("a scenario's view of the cluster sends no second status request to a follower that has not answered the first", async () => {
  const { view, requests } = viewWithPendingReport("follower");
  await view.refresh();
  expect(requests).toHaveLength(1);
});

test("a candidate's vote for itself is seen, even if no report shows it", () => {
  expect(viewWithPendingReport("leader").view.view().votes).toEqual([{ voter: "n1", candidate: "n1", term: 1 }]);
});

test("a change of the members is shown only once it is committed, and an outgoing voter is still a voter", async () => {
  let report = reportOf("n1");
  const node = { id: "n1", isLeader: () => true, report: async () => report };
  const view = new LiveView(
    () => [node],
    ["n2"],
    () => undefined,
  );
  const membershipAfter = async (change: Partial<NodeReport>) => {
    report = { ...report, ...change };
    await view.refresh();
    return view.view().nodes[1].membership;
  };
  view.handle({ type: "nodeStarted", node: "n1" });
  await expect.poll(() => view.report("n1")).not.toBeNull();
  expect(await membershipAfter({ voters: voters.slice(0, 1), outgoing: voters, lastIndex: 10 })).toBe("voter");
  expect(await membershipAfter({ commitIndex: 10 })).toBe("voter");
  expect(await membershipAfter({ outgoing: [], lastIndex: 11 })).toBe("voter");
  expect(await membershipAfter({ commitIndex: 11 })).toBe("none");
});
