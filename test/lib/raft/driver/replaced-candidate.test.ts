/** A replaced node that still runs receives the messages for its replacement, because both have one id. */
import { expect, test } from "vitest";
import { candidate, member, startedNode } from "./rig.ts";

test("a granted vote names the candidate's incarnation", async () => {
  const rig = await startedNode();
  rig.requestVote("n2", 1);
  rig.sync();
  expect(rig.sentOf("voteResponse")).toMatchObject([{ body: { granted: true, candidate: member("n2").incarnation } }]);
});

test.each([
  ["another incarnation of its id", "candidate", { candidate: "replacement" }],
  ["its own incarnation", "leader", { candidate: member("n1").incarnation }],
  ["no incarnation, as that of an older voter", "leader", {}],
])("after a vote that names %s, a candidate is the %s", async (_, role, named) => {
  const rig = await candidate();
  rig.sync();
  rig.receive("n2", 1, { type: "voteResponse", granted: true, early: false, ...named });
  expect(rig.role).toBe(role);
});
