/** Which node, if any, `graft timing --measure` names for long round trips. */
import { expect, test } from "vitest";
import { findSlowNode } from "../../../src/lab/timing/slow-node.ts";
import type { NodeDelays } from "../../../src/lib/operations/operator/node-delays.ts";

type Times = Record<string, number>;

/** `byLeader` has the round trips that each leader has measured, and `answerMs` those from the command. */
function find(byLeader: Record<string, Times>, answerMs: Times = { n1: 1, n2: 1, n3: 1 }) {
  const reports = Object.keys(answerMs).map((id) => {
    const followers = Object.entries(byLeader[id] ?? {}).map(([node, rttMs]) => ({ node, rttMs, laggingRttMs: rttMs }));
    const rttMs = followers.length === 0 ? null : Math.max(...followers.map((trip) => trip.rttMs));
    return [id, { rttMs, followers } as NodeDelays] as const;
  });
  return findSlowNode(new Map(reports), async (id) => answerMs[id] ?? null);
}

test("the only follower with a long round trip is named, also if it has been the leader", async () => {
  const slow = { node: "n3", measuredBy: "leaders", ms: 240, othersMs: 2 };
  expect(await find({ n1: { n2: 1.2, n3: 239.5 } })).toEqual(slow);
  expect(await find({ n3: { n1: 240, n2: 240 }, n1: { n2: 2, n3: 230 } })).toEqual({ ...slow, ms: 230 });
});

test.each([null, 3, 30])("a follower is not blamed for a time in which it alone answered (else: %s ms)", async (ms) => {
  const followers = [
    { node: "n2", rttMs: 2, laggingRttMs: 2 },
    { node: "n3", rttMs: 255, laggingRttMs: ms },
  ];
  const reports = new Map(["n1", "n2", "n3"].map((id) => [id, { rttMs: null, followers: [] } as NodeDelays]));
  reports.set("n1", { rttMs: 255, followers } as unknown as NodeDelays);
  expect(await findSlowNode(reports, async () => 1)).toBeNull();
});

test("a leader that alone answers slowly is named", async () => {
  const found = await find({ n1: { n2: 240, n3: 240 } }, { n1: 270, n2: 31, n3: 33 });
  expect(found).toEqual({ node: "n1", measuredBy: "command", ms: 270, othersMs: 33 });
});

test.each<[string, Record<string, Times>, Times?]>([
  ["all round trips are short", { n1: { n2: 1, n3: 15 } }],
  ["all round trips are long", { n1: { n2: 200, n3: 240 } }, { n1: 100, n2: 100, n3: 140 }],
  ["the whole network has become slow under a new leader", { n2: { n1: 1, n3: 1 }, n1: { n2: 200, n3: 200 } }],
  [
    "two of four followers are far",
    { n1: { n2: 1, n3: 1, n4: 200, n5: 240 } },
    { n1: 1, n2: 1, n3: 1, n4: 200, n5: 240 },
  ],
  ["the cluster has two nodes", { n1: { n2: 240 } }, { n1: 1, n2: 240 }],
])("no node is named if %s", async (_, byLeader, answerMs) => {
  expect(await find(byLeader, answerMs)).toBeNull();
});
