/** A new member counts as a voter only once the final configuration is committed. */
import { expect, test } from "vitest";
import { faultyCluster } from "../../../src/lab/cluster/faults/faulty-cluster.ts";
import { changeThroughLeader, type Leaders } from "../../../src/lab/cluster/member-change.ts";
import { isPromoted } from "../../../src/lab/cluster/promotion.ts";
import { GraftError } from "../../../src/lib/errors.ts";
import type { NodeReport } from "../../../src/lib/raft/driver/report.ts";

const OLD = ["n1", "n2"].map((id) => ({ id, incarnation: "a" }));
const MEMBER = { id: "n3", incarnation: "a" };
const COMMITTED = { role: "leader", term: 2, voters: [...OLD, MEMBER], outgoing: [], lastIndex: 9, commitIndex: 9 };
const JOINT = { ...COMMITTED, outgoing: OLD, lastIndex: 8, commitIndex: 8 };
const UNCOMMITTED = { ...COMMITTED, commitIndex: 8 };

/** A node that gives these reports in turn, and then repeats the last one. */
function reporting(...reports: object[]) {
  const left = [...reports];
  return { left, report: async () => (left.length > 1 ? left.shift() : left[0]) as NodeReport };
}

test.each([
  ["is a learner", [{ ...COMMITTED, voters: OLD }]],
  ["votes under another incarnation", [{ ...COMMITTED, voters: [...OLD, { id: "n3", incarnation: "b" }] }]],
  ["votes in a joint configuration", [JOINT]],
  ["votes in a final configuration that is not committed", [UNCOMMITTED]],
  ["was promoted by a leader that has stepped down", [UNCOMMITTED, { ...COMMITTED, role: "follower" }]],
  ["was promoted in an earlier term of the leader", [UNCOMMITTED, { ...COMMITTED, term: 4 }]],
])("a member that %s does not count as promoted", async (_, reports) => {
  expect(await isPromoted(reporting(...reports), MEMBER, performance.now() + 50)).toBe(false);
});

test("a member counts as promoted although clients keep the end of the log uncommitted", async () => {
  const leader = reporting(UNCOMMITTED, { ...COMMITTED, lastIndex: 20, commitIndex: 12 });
  expect(await isPromoted(leader, MEMBER, Infinity)).toBe(true);
});

test("an addition that the next leader completes resolves only when the final configuration is committed", async () => {
  const { left, report } = reporting(JOINT, UNCOMMITTED, UNCOMMITTED, COMMITTED, COMMITTED);
  const errors = [new GraftError("UNCERTAIN", "lost"), new GraftError("ALREADY_MEMBER", "a learner")];
  const leaders: Leaders = {
    waitForLeader: async () => "n1",
    node: () => ({ report, changeMembers: () => Promise.reject(errors.shift()), formation: () => expect.fail() }),
  };
  await changeThroughLeader(leaders, { type: "add", member: MEMBER }, 60_000);
  expect(left).toEqual([COMMITTED]);
});

test.each([
  ["joint", JOINT, false],
  ["final but not committed", UNCOMMITTED, false],
  ["final and committed", COMMITTED, true],
])("the quorum check counts a new member's log only after its promotion: %s", async (_, report, counts) => {
  const node = (id: string) => reporting(id === "n1" ? report : { ...MEMBER, commitIndex: 9 });
  const unused = undefined as never;
  const cluster = faultyCluster({ leader: "n1", node } as never, unused, unused, { nats: [] }, unused, unused);
  expect(await cluster.hasCaughtUp("n3")).toBe(counts);
});
