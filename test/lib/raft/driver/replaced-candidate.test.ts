/**
 * A node that was replaced but still runs has the same id as its replacement, and so receives the replacement's votes.
 * Only the incarnation, a random id of the data folder, tells the two apart.
 */
import { expect, test } from "vitest";
import { candidate, member, startedNode } from "./rig.ts";

test("a granted vote names the candidate's incarnation (the id of its data folder)", async () => {
  const rig = await startedNode();
  rig.requestVote("n2", 1);
  rig.sync();
  expect(rig.sentOf("voteResponse")).toMatchObject([{ body: { granted: true, candidate: member("n2").incarnation } }]);
});

test.each([
  ["another incarnation of its id", "candidate", { candidate: "replacement" }],
  ["its own incarnation", "leader", { candidate: member("n1").incarnation }],
  ["no incarnation, as that of an older voter", "leader", {}],
])(
  "a candidate counts only votes addressed to its own incarnation (data folder): a vote that names %s leaves it as %s",
  async (_, role, named) => {
    const rig = await candidate();
    rig.sync();
    rig.receive("n2", 1, { type: "voteResponse", granted: true, early: false, ...named });
    expect(rig.role).toBe(role);
  },
);
