/** The tests ported from vote_req_test.go of nats-io/graft, under their original names. */
import { afterEach, describe, expect, test } from "vitest";
import type { GraftNode } from "../../../../src/lib/node/compat/graft-node.ts";
import { quorumOf } from "../../../../src/lib/node/compat/state.ts";
import { encodeBallot } from "../../../../src/lib/node/compat/state-file.ts";
import { FOLDER, indexIn, positionOf, Rig, refuseWrites, STATE_PATH } from "./rig.ts";

let rig = new Rig(3);
afterEach(() => rig.closeAll());

/** Starts a node whose disk holds `term` and no vote. */
async function inTerm(term: number, options: Parameters<Rig["start"]>[1] = {}): Promise<GraftNode> {
  rig = new Rig(3);
  const disk = rig.disk("a");
  await disk.makeFolder(FOLDER);
  const file = await disk.open(STATE_PATH, "create");
  await file.write(encodeBallot({ term, votedFor: null }), 0);
  await file.close();
  return rig.start("a", options);
}

const status = ({ state, leader, term }: GraftNode) => [state, leader, term];

const answer = (term: number, granted: boolean) => ({
  type: "voteResponse",
  term,
  granted,
  candidate: "fake",
  voter: "a",
});

test.each([
  [1, 1],
  [2, 2],
  [3, 2],
  [4, 3],
  [9, 5],
  [12, 7],
])("TestQuorum: in a cluster of %i nodes, the quorum is %i", (size, quorum) => expect(quorumOf(size)).toBe(quorum));

describe("TestVoteRequestAsFollower", () => {
  test("a request of an older term is refused and changes nothing", async () => {
    const node = await inTerm(8);
    const fake = rig.peer();
    fake.request(1);
    await rig.pass(5);
    expect(fake.last("voteResponse")).toEqual(answer(8, false));
    expect(status(node)).toEqual(["follower", null, 8]);
    expect(rig.ballot("a")).toEqual({ term: 8, votedFor: null });
  });

  test("a request of a newer term is granted, and the vote is saved", async () => {
    const node = await inTerm(8);
    const fake = rig.peer();
    fake.request(9);
    await rig.pass(5);
    expect(fake.last("voteResponse")).toEqual(answer(9, true));
    expect(status(node)).toEqual(["follower", null, 9]);
    expect(rig.ballot("a")).toEqual({ term: 9, votedFor: "fake" });
  });
});

describe("TestVoteRequestAsFollowerLogBehind", () => {
  const hooks = { currentState: () => positionOf(8), grantVote: (position: Uint8Array) => indexIn(position) >= 8 };

  test("a candidate that is behind is refused, in the same term and in a newer one", async () => {
    const node = await inTerm(1, { hooks });
    const fake = rig.peer();
    fake.request(1, positionOf(1));
    await rig.pass(5);
    expect(fake.last("voteResponse")).toEqual(answer(1, false));
    expect(status(node)).toEqual(["follower", null, 1]);
    expect(rig.ballot("a")).toEqual({ term: 1, votedFor: null });
    fake.request(4, positionOf(1));
    await rig.pass(5);
    expect(fake.last("voteResponse")).toEqual(answer(4, false));
    expect(rig.ballot("a")).toEqual({ term: 4, votedFor: null });
  });

  test("a candidate that is ahead gets the vote", async () => {
    const node = await inTerm(1, { hooks });
    const fake = rig.peer();
    fake.request(1, positionOf(9));
    await rig.pass(5);
    expect(fake.last("voteResponse")).toEqual(answer(1, true));
    expect(status(node)).toEqual(["follower", null, 1]);
    expect(rig.ballot("a")).toEqual({ term: 1, votedFor: "fake" });
  });
});

describe("TestVoteRequestAsCandidate", () => {
  test("a request of an older or the same term is refused, because the candidate has voted for itself", async () => {
    const node = await inTerm(8);
    const fake = rig.peer();
    await rig.until(() => node.state === "candidate");
    for (const term of [1, 9]) {
      fake.request(term);
      await rig.pass(5);
      expect(fake.last("voteResponse")).toEqual(answer(9, false));
      expect(status(node)).toEqual(["candidate", null, 9]);
      expect(rig.ballot("a")).toEqual({ term: 9, votedFor: "a" });
    }
  });

  test("a request of a newer term is granted, and the candidate becomes a follower", async () => {
    const node = await inTerm(8);
    const fake = rig.peer();
    await rig.until(() => node.state === "candidate");
    fake.request(10);
    await rig.pass(5);
    expect(fake.last("voteResponse")).toEqual(answer(10, true));
    expect(status(node)).toEqual(["follower", null, 10]);
    expect(rig.ballot("a")).toEqual({ term: 10, votedFor: "fake" });
  });
});

describe("TestVoteRequestAsLeader", () => {
  test("a request of an older or the same term is refused, and the leader stays leader", async () => {
    const node = await inTerm(8);
    const fake = rig.peer();
    await rig.elect(node, fake);
    expect(status(node)).toEqual(["leader", "a", 9]);
    for (const term of [1, 9]) {
      fake.request(term);
      await rig.pass(5);
      expect(fake.last("voteResponse")).toEqual(answer(9, false));
      expect(status(node)).toEqual(["leader", "a", 9]);
      expect(rig.ballot("a")).toEqual({ term: 9, votedFor: "a" });
    }
  });

  test("a request of a newer term is granted, and the leader becomes a follower", async () => {
    const node = await inTerm(8);
    const fake = rig.peer();
    await rig.elect(node, fake);
    fake.request(10);
    await rig.pass(5);
    expect(fake.last("voteResponse")).toEqual(answer(10, true));
    expect(status(node)).toEqual(["follower", null, 10]);
    expect(rig.ballot("a")).toEqual({ term: 10, votedFor: "fake" });
  });
});

test("TestVoteRequestAsLeaderStepsDownDueToErrorOnSave: a leader that cannot save a newer term refuses the vote and steps down", async () => {
  rig = new Rig(1);
  const node = await rig.start("a");
  await rig.until(() => node.isLeader());
  const fake = rig.peer();
  refuseWrites(rig.disk("a"), true);
  fake.request(2);
  await rig.pass(5);
  expect(fake.last("voteResponse")).toEqual(answer(1, false));
  expect([node.state, node.isLeader(), node.term]).toEqual(["follower", false, 1]);
  expect(rig.codesOf("a")).toEqual(["STATE_NOT_SAVED"]);
  expect(rig.ballot("a")).toEqual({ term: 1, votedFor: "a" });

  refuseWrites(rig.disk("a"), false);
  await rig.until(() => node.isLeader());
  expect(rig.ballot("a")).toEqual({ term: 3, votedFor: "a" });
});
