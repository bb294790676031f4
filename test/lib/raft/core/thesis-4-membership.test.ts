/**
 * §6 and thesis 4: membership changes by joint consensus, on the virtual cluster. The lab checks the log invariants
 * after each step.
 */
import { describe, expect, test } from "vitest";
import type { MemberChange } from "../../../../src/lib/raft/core/event.ts";
import { configurationOf } from "../../../../src/lib/raft/core/log.ts";
import { Lab } from "./lab.ts";
import type { LabOptions } from "./lab-node.ts";
import { flightsOf } from "./network.ts";
import { configurationText } from "./trace.ts";
import { a, answers, appendAck, b, c, d, leader, member, on, persisted, receiveFrom } from "./unit.ts";

const FOUR = ["n1", "n2", "n3", "n4"];

/** Returns a cluster of the voters n1, n2 and n3, led by n1. The server n4 is not a member yet. */
function led(options: Partial<LabOptions> = {}): Lab {
  const lab = new Lab({ ids: FOUR, voters: FOUR.slice(0, 3), seed: 1, ...options });
  lab.connectAll();
  lab.run(300);
  expect(lab.leading()).toEqual(["n1"]);
  return lab;
}

const members = (lab: Lab, id: string): string => configurationText(configurationOf(lab.state(id).log));

describe("§6: a change of voters", () => {
  test("adds a learner, enters a joint configuration, and ends in the new configuration", () => {
    const lab = led();
    expect(lab.answerTo(lab.add("n1", "n4"))).toContain("accepted");
    expect(members(lab, "n1")).toBe("n1,n2,n3 learning n4");
    expect(lab.runUntil(() => members(lab, "n1") === "n1,n2,n3 and n1,n2,n3,n4", 1000)).toBe(true);
    lab.run(1000);
    expect(FOUR.map((id) => members(lab, id))).toEqual(FOUR.map(() => "n1,n2,n3,n4"));
  });

  test("is refused while another change is under way", () => {
    const lab = led();
    lab.add("n1", "n4");
    expect(lab.answerTo(lab.remove("n1", "n2"))).toBe("changeUnderWay");
  });

  test("is refused if it adds an existing member, removes an unknown member, or is sent to a follower", () => {
    const lab = led();
    expect(lab.answerTo(lab.add("n1", "n2"))).toBe("alreadyMember");
    expect(lab.answerTo(lab.remove("n1", "n4"))).toBe("unknownMember");
    expect(lab.answerTo(lab.remove("n2", "n3"))).toBe("notLeader");
    expect(members(lab, "n1")).toBe("n1,n2,n3");
  });

  test.each<MemberChange>([
    { type: "add", member: member("a", "a-disk-2") },
    { type: "remove", id: "a" },
  ])("is refused if it would remove the last voter (%o)", (change) => {
    const { state, nowMs } = leader({ voters: [a] });
    persisted(state, nowMs);
    expect(answers(on(state, { type: "changeMembers", requestId: 1, change }, nowMs))).toEqual(["lastVoter"]);
  });

  test("is refused unless a majority of the remaining voters is answering", () => {
    const lab = led();
    lab.crash("n3");
    lab.run(2000);
    expect(lab.answerTo(lab.remove("n1", "n2"))).toBe("tooFewAnswer");
    expect(lab.answerTo(lab.remove("n1", "n3"))).toContain("accepted");
    lab.run(1000);
    expect(members(lab, "n1")).toBe("n1,n2");
  });

  test("needs a majority of the old configuration and of the new: a new majority alone commits nothing", () => {
    const lab = led();
    lab.add("n1", "n4");
    expect(lab.runUntil(() => members(lab, "n1").includes(" and "), 1000)).toBe(true);
    const { commitIndex } = lab.state("n1");
    for (const id of ["n2", "n3"]) lab.network.cut(id, "n1");
    lab.network.take(({ to }) => to === "n1");
    lab.network.take(flightsOf("n1>n2"));
    lab.network.take(flightsOf("n1>n3"));
    lab.run(400);
    expect(lab.state("n1").commitIndex).toBe(commitIndex);
  });

  test("that replaces a voter with a new server of the same id does not count the newcomer's acknowledgements as the old voter's", () => {
    const { state, nowMs } = leader({ voters: [a, b, c, d] });
    persisted(state, nowMs);
    for (const voter of [b, c]) receiveFrom(state, voter, state.term, appendAck(1), nowMs);
    expect(state.commitIndex).toBe(1);
    const reborn = member("b", "b-disk-2");
    on(state, { type: "changeMembers", requestId: 1, change: { type: "add", member: reborn } }, nowMs);
    persisted(state, nowMs);
    expect(configurationText(configurationOf(state.log))).toContain("a,c,d");
    for (const member of [reborn, c]) receiveFrom(state, member, state.term, appendAck(2), nowMs);
    expect(state.commitIndex).toBe(1);
    receiveFrom(state, d, state.term, appendAck(2), nowMs);
    expect(state.commitIndex).toBe(2);
  });

  test("does not count a learner towards commits or CheckQuorum", () => {
    const lab = led();
    lab.add("n1", "n4");
    for (const id of ["n2", "n3"]) {
      lab.network.cut(id, "n1");
      lab.network.take(flightsOf(`n1>${id}`));
    }
    const { commitIndex } = lab.state("n1");
    lab.run(1500);
    expect(lab.state("n1").role.name).toBe("follower");
    expect(lab.state("n1").commitIndex).toBe(commitIndex);
  });

  test("does not let leadership be transferred to the new server while it is still a learner", () => {
    const lab = led();
    lab.add("n1", "n4");
    const lines = lab.lines.length;
    lab.transfer("n1", "n4");
    expect(lab.lines.slice(lines).join()).toContain("notAVoter");
  });
});

describe("no change before the leader has committed in its own term", () => {
  test("a membership change is refused before the leader's first commit, and accepted after it", () => {
    const lab = new Lab({ ids: FOUR, voters: FOUR.slice(0, 3), seed: 1 });
    lab.connectAll();
    expect(lab.runUntil(() => lab.leading().length === 1, 1000)).toBe(true);
    expect(lab.answerTo(lab.add("n1", "n4"))).toBe("noOwnCommitYet");
    lab.run(100);
    expect(lab.answerTo(lab.add("n1", "n4"))).toContain("accepted");
  });
});

describe("thesis 4.2.2: a leader that removes itself", () => {
  test("leads until the new configuration is committed and then steps down, and the remaining servers carry on", () => {
    const lab = led();
    lab.remove("n1", "n1");
    lab.run(3000);
    expect(lab.changes.join()).toContain("(removed)");
    expect(["n2", "n3"]).toContain(lab.leading()[0]);
    const [leader = ""] = lab.leading();
    expect(lab.answerTo(lab.propose(leader, "x")[0])).toContain("accepted");
    lab.run(500);
    expect(lab.node(leader).applied.at(-1)).toMatchObject({ type: "command" });
  });

  test("hands over to a successor without waiting for an election timeout", () => {
    const lab = led();
    lab.remove("n1", "n1");
    expect(lab.runUntil(() => lab.changes.join().includes("(removed)"), 1000)).toBe(true);
    const removedMs = lab.nowMs;
    expect(lab.runUntil(() => lab.leading().length === 1, 1000)).toBe(true);
    expect(lab.nowMs - removedMs).toBeLessThan(100);
  });

  test("still campaigns after a restart if it alone has the new configuration, so that the change completes", () => {
    const lab = new Lab({ ids: ["n1", "n2"], seed: 1, promptDisk: true });
    lab.connectAll();
    lab.run(100);
    lab.remove("n1", "n1");
    expect(lab.runUntil(() => members(lab, "n1") === "n2", 100)).toBe(true);
    lab.network.take(flightsOf("n1>n2"));
    lab.restart("n1");
    lab.connect("n1");
    lab.run(5000);
    expect(members(lab, "n2")).toBe("n2");
    expect(lab.leading()).toEqual(["n2"]);
  });
});

describe("thesis 4.1", () => {
  test("a server votes before it learns that it is a voter, because the candidate may need its vote", () => {
    const lab = new Lab({ ids: ["n1", "n2"], voters: ["n1"], seed: 1, promptDisk: true });
    lab.connectAll();
    lab.run(50);
    lab.add("n1", "n2");
    expect(lab.runUntil(() => members(lab, "n1") === "n1 and n1,n2", 100)).toBe(true);
    lab.network.take(flightsOf("n1>n2"));
    lab.restart("n1");
    lab.connect("n1");
    lab.run(2000);
    expect(members(lab, "n2")).toBe("n1,n2");
    expect(lab.leading()).toEqual(["n1"]);
  });
});

test("a server that was removed while cut off does not depose the leader when it returns with a newer term", () => {
  const lab = led();
  const others = FOUR.filter((id) => id !== "n3");
  lab.transfer("n1", "n3");
  for (const id of others) lab.network.cut("n3", id);
  lab.run(5);
  expect(lab.state("n3")).toMatchObject({ term: 2, role: { name: "candidate" } });
  for (const id of others) lab.network.cut(id, "n3");
  lab.run(1000);
  expect(lab.answerTo(lab.remove("n1", "n3"))).toContain("accepted");
  lab.run(1000);
  expect(members(lab, "n1")).toBe("n1,n2");
  lab.network.heal();
  lab.run(20_000);
  expect(lab.leading()).toEqual(["n1"]);
  expect(lab.state("n1").term).toBe(1);
  expect(lab.state("n1").ignored.notMember).toBeGreaterThan(0);
});
