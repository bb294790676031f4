/** §5.2 of the Raft paper, one test per sentence: whose votes count, and how often a server votes. */
import { describe, expect, test } from "vitest";
import { deadlineMs } from "../../../../src/lib/raft/core/turn.ts";
import {
  a,
  b,
  c,
  candidate,
  causes,
  d,
  e,
  expire,
  follower,
  followerOf,
  heartbeat,
  held,
  leader,
  member,
  messages,
  on,
  persisted,
  preCandidate,
  receiveFrom,
  sentMessages,
  voteGranted,
  voteRefused,
  voteRequest,
  written,
} from "./unit.ts";

const FIVE = [a, b, c, d, e];

describe("§5.2 (a): winning needs a majority of the whole cluster", () => {
  test("a candidate needs three votes of five, and does not win with two", () => {
    const { state, nowMs } = candidate({ voters: FIVE });
    persisted(state, nowMs);
    receiveFrom(state, b, 1, voteGranted, nowMs);
    expect(state.role.name).toBe("candidate");
    receiveFrom(state, d, 1, voteGranted, nowMs);
    expect(state.role.name).toBe("leader");
  });

  test("a candidate does not win with two votes of four", () => {
    const { state, nowMs } = candidate({ voters: [a, b, c, d] });
    persisted(state, nowMs);
    receiveFrom(state, b, 1, voteGranted, nowMs);
    expect(state.role.name).toBe("candidate");
  });

  test("many copies of one server's vote count as one vote", () => {
    const { state, nowMs } = candidate({ voters: FIVE });
    persisted(state, nowMs);
    for (let copy = 0; copy < 10; copy += 1) receiveFrom(state, b, 1, voteGranted, nowMs);
    expect(state.role.name).toBe("candidate");
  });

  test("many copies of one server's refusal count as one refusal", () => {
    const { state, nowMs } = candidate({ voters: FIVE });
    persisted(state, nowMs);
    for (let copy = 0; copy < 10; copy += 1) receiveFrom(state, b, 1, voteRefused, nowMs);
    expect(state.role.name).toBe("candidate");
  });

  test("a non-member's vote is not counted", () => {
    const { state, nowMs } = candidate();
    persisted(state, nowMs);
    receiveFrom(state, member("x"), 1, voteGranted, nowMs);
    expect(state).toMatchObject({ role: { name: "candidate" }, ignored: { notMember: 1 } });
  });

  test("a vote is not counted if its sender has a voter's id but a new data folder", () => {
    const { state, nowMs } = candidate();
    persisted(state, nowMs);
    receiveFrom(state, member("b", "b-disk-2"), 1, voteGranted, nowMs);
    expect(state).toMatchObject({ role: { name: "candidate" }, ignored: { otherIncarnation: 1 } });
  });

  test("a server that has a voter's id but a new data folder grants no vote and never campaigns", () => {
    const state = follower({ self: member("a", "a-disk-2") });
    expect(deadlineMs(state)).toBe(Number.POSITIVE_INFINITY);
    expect(held(receiveFrom(state, b, 1, voteRequest(), 10))).toMatchObject([{ body: voteRefused }]);
    receiveFrom(state, b, 1, heartbeat(1), 20);
    expect(deadlineMs(state)).toBe(Number.POSITIVE_INFINITY);
  });

  test("a server votes for a candidate with a known id but a new data folder, which may be that voter's replacement", () => {
    const successor = member("c", "c-disk-2");
    const state = followerOf(b, 1, 0);
    expect(messages(receiveFrom(state, successor, 9, heartbeat(1), 900))).toMatchObject([
      { to: "c", body: { round: 1 } },
    ]);
    expect(state).toMatchObject({ term: 9, role: { name: "follower", leader: successor } });
    const other = followerOf(b, 1, 0);
    expect(held(receiveFrom(other, successor, 9, voteRequest(), 900))).toMatchObject([{ to: "c", body: voteGranted }]);
  });

  test("votes from the candidate's earlier terms are not counted", () => {
    const { state, nowMs } = candidate({ hardState: { term: 4, votedFor: null } });
    persisted(state, nowMs);
    receiveFrom(state, b, 4, voteGranted, nowMs);
    receiveFrom(state, c, 3, voteGranted, nowMs);
    expect(state.role.name).toBe("candidate");
  });
});

describe("§5.2: one vote per server and term", () => {
  test("the first candidate to ask gets the vote, and the second is refused", () => {
    const state = follower();
    expect(held(receiveFrom(state, b, 1, voteRequest(), 10))).toMatchObject([{ to: "b", body: voteGranted }]);
    expect(held(receiveFrom(state, c, 1, voteRequest(), 11))).toMatchObject([{ to: "c", body: voteRefused }]);
    expect(state.votedFor).toEqual(b);
  });

  test("a vote is persisted before it is sent", () => {
    const effects = receiveFrom(follower(), b, 1, voteRequest(), 10);
    expect(sentMessages(effects)).toEqual([]);
    expect(written(effects)).toEqual([{ term: 1, votedFor: b }]);
    expect(held(effects)).toMatchObject([{ to: "b", body: voteGranted }]);
  });

  test("a restarted server grants its vote only to the candidate that it already voted for", () => {
    const state = follower({ hardState: { term: 1, votedFor: b } });
    expect(sentMessages(receiveFrom(state, c, 1, voteRequest(), 10))).toMatchObject([{ to: "c", body: voteRefused }]);
    expect(sentMessages(receiveFrom(state, b, 1, voteRequest(), 11))).toMatchObject([{ to: "b", body: voteGranted }]);
  });

  test("a heartbeat from the term's leader does not clear the vote", () => {
    const state = follower();
    receiveFrom(state, b, 1, voteRequest(), 10);
    receiveFrom(state, c, 1, heartbeat(1), 20);
    expect(state).toMatchObject({ votedFor: b, role: { name: "follower", leader: c } });
  });

  test("a candidate that steps down for the term's leader keeps its vote for itself", () => {
    const { state, nowMs } = candidate();
    receiveFrom(state, b, 1, heartbeat(1), nowMs);
    expect(state).toMatchObject({ votedFor: a, role: { name: "follower", leader: b } });
    expect(messages(receiveFrom(state, c, 1, voteRequest(), nowMs + 5000))).toMatchObject([
      { to: "c", body: voteRefused },
    ]);
  });

  test("losing an election, starting a PreVote or losing the quorum does not clear the vote", () => {
    const lost = candidate();
    for (const voter of [b, c]) receiveFrom(lost.state, voter, 1, voteRefused, lost.nowMs);
    expect(lost.state).toMatchObject({ term: 1, votedFor: a, role: { name: "follower" } });
    expire(lost.state);
    expect(lost.state).toMatchObject({ term: 1, votedFor: a, role: { name: "preCandidate" } });

    const { state, nowMs } = leader();
    on(state, { type: "wake" }, nowMs + 5000);
    expect(state).toMatchObject({ term: 1, votedFor: a, role: { name: "follower" } });
  });

  test("a server that has voted for a candidate refuses a second candidate with the same id but a different data folder", () => {
    const voters = [a, b, c];
    const state = follower({ voters, hardState: { term: 1, votedFor: member("b", "b-disk-0") } });
    expect(sentMessages(receiveFrom(state, b, 1, voteRequest(), 10))).toMatchObject([{ body: voteRefused }]);
  });

  test("a voter that knows the leader of the current term votes for no other candidate in that term", () => {
    const state = followerOf(b, 1, 0);
    expect(sentMessages(receiveFrom(state, c, 1, voteRequest(), 5000))).toMatchObject([{ to: "c", body: voteRefused }]);
    expect(state.votedFor).toBeNull();
  });

  test("a pre-candidate that has not voted in its term grants a vote and becomes a follower", () => {
    const { state, nowMs } = preCandidate({ hardState: { term: 3, votedFor: null } });
    const effects = receiveFrom(state, b, 3, voteRequest(), nowMs);
    expect(held(effects)).toMatchObject([{ to: "b", body: voteGranted }]);
    expect(state).toMatchObject({ votedFor: b, role: { name: "follower" } });
    expect(causes(effects)).toEqual(["votedForOther"]);
  });
});
