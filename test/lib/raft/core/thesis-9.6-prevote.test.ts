/** §9.6 of Ongaro's thesis, one test per sentence: a server runs a PreVote before it campaigns. */
import { describe, expect, test } from "vitest";
import { deadlineMs } from "../../../../src/lib/raft/core/turn.ts";
import {
  a,
  b,
  c,
  d,
  e,
  expire,
  follower,
  followerOf,
  heartbeat,
  held,
  leader,
  member,
  NO_LOG,
  on,
  persisted,
  preCandidate,
  preVoteGranted,
  preVoteRefused,
  preVoteRequest,
  receiveFrom,
  sentMessages,
  TIMING,
  voteRequest,
  written,
} from "./unit.ts";

const FIVE = [a, b, c, d, e];
/** A number above any tiebreaker, the random number that decides between two simultaneous PreVotes. */
const LOT_MAX = 2 ** 32;
const ANSWER_GRANTED = { type: "preVoteResponse", granted: true };
const ANSWER_REFUSED = { type: "preVoteResponse", granted: false };

describe("thesis 9.6: PreVote, the pre-candidate", () => {
  test("increments its term only after a majority has granted the PreVote", () => {
    const { state, nowMs } = preCandidate({ voters: FIVE });
    expect(state).toMatchObject({ term: 0, votedFor: null });
    receiveFrom(state, b, 0, preVoteGranted(1), nowMs);
    expect(state).toMatchObject({ term: 0, role: { name: "preCandidate" } });
    receiveFrom(state, c, 0, preVoteGranted(1), nowMs);
    expect(state).toMatchObject({ term: 1, role: { name: "candidate" } });
  });

  test("writes nothing to disk, and sends its request in its current term with the proposed term in the body", () => {
    const state = follower({ hardState: { term: 4, votedFor: b } });
    const { effects } = expire(state);
    expect(written(effects)).toEqual([]);
    expect(sentMessages(effects)).toMatchObject([
      { to: null, term: 4, body: { ...preVoteRequest(5), tiebreaker: expect.any(Number) } },
    ]);
    expect(state.votedFor).toEqual(b);
  });

  test("never increments its term while it is cut off from the others", () => {
    const state = followerOf(b, 3, 0);
    for (let wakes = 0; wakes < 1000; wakes += 1) expire(state);
    expect(state).toMatchObject({ term: 3, role: { name: "preCandidate" } });
  });

  test("forgets its leader when it starts the PreVote", () => {
    const state = followerOf(b, 3, 0);
    const { nowMs } = expire(state);
    expect(sentMessages(receiveFrom(state, c, 3, preVoteRequest(4, NO_LOG, LOT_MAX), nowMs))).toMatchObject([
      { body: ANSWER_GRANTED },
    ]);
  });

  test("becomes a follower again on a heartbeat from the leader", () => {
    const state = followerOf(b, 3, 0);
    const { nowMs } = expire(state);
    receiveFrom(state, b, 3, heartbeat(9), nowMs);
    expect(state).toMatchObject({ term: 3, role: { name: "follower", leader: b } });
  });

  test("counts each voter once, and ignores non-members and voters' ids with different data folders", () => {
    const { state, nowMs } = preCandidate({ voters: FIVE });
    for (let copy = 0; copy < 5; copy += 1) receiveFrom(state, b, 0, preVoteGranted(1), nowMs);
    receiveFrom(state, member("x"), 0, preVoteGranted(1), nowMs);
    receiveFrom(state, member("c", "c-disk-2"), 0, preVoteGranted(1), nowMs);
    expect(state).toMatchObject({ term: 0, role: { name: "preCandidate" } });
  });

  test("ignores a grant for a term other than the one it asked for", () => {
    const { state, nowMs } = preCandidate({ hardState: { term: 4, votedFor: null } });
    receiveFrom(state, b, 3, preVoteGranted(4), nowMs);
    receiveFrom(state, b, 4, preVoteGranted(6), nowMs);
    expect(state).toMatchObject({ term: 4, role: { name: "preCandidate" } });
    receiveFrom(state, b, 3, preVoteGranted(5), nowMs);
    expect(state).toMatchObject({ term: 5, role: { name: "candidate" } });
  });

  test("alone counts granted PreVotes: a follower ignores them", () => {
    const state = follower();
    for (const voter of [b, c]) receiveFrom(state, voter, 0, preVoteGranted(1), 10);
    expect(state).toMatchObject({ term: 0, role: { name: "follower" } });
  });

  test("becomes a follower and waits a full election timeout when a majority refuses", () => {
    const { state, nowMs } = preCandidate();
    receiveFrom(state, b, 0, preVoteRefused(1), nowMs);
    expect(state.role.name).toBe("preCandidate");
    receiveFrom(state, c, 0, preVoteRefused(1), nowMs);
    expect(state.role.name).toBe("follower");
    expect(deadlineMs(state)).toBeGreaterThanOrEqual(nowMs + TIMING.electionTimeoutMinMs);
  });

  test("counts a grant from a voter that refused earlier", () => {
    const { state, nowMs } = preCandidate();
    receiveFrom(state, b, 0, preVoteRefused(1), nowMs);
    receiveFrom(state, b, 0, preVoteGranted(1), nowMs + 100);
    expect(state.role.name).toBe("candidate");
  });

  test("adopts the newer term of a refusal", () => {
    const { state, nowMs } = preCandidate();
    receiveFrom(state, b, 7, preVoteRefused(1), nowMs);
    expect(state).toMatchObject({ term: 7, votedFor: null, role: { name: "follower" } });
  });

  test("skips the PreVote in a single-server cluster", () => {
    const state = follower({ voters: [a] });
    expire(state);
    expect(state).toMatchObject({ term: 1, role: { name: "candidate" } });
  });
});

describe("thesis 9.6: PreVote, the receiver", () => {
  test("grants if it has no leader and the requester's log is as up-to-date as its own", () => {
    expect(sentMessages(receiveFrom(follower(), b, 0, preVoteRequest(1), 10))).toMatchObject([
      { to: "b", body: ANSWER_GRANTED },
    ]);
  });

  test("refuses if it has heard from a leader within the minimum election timeout", () => {
    const state = followerOf(b, 1, 0);
    expect(sentMessages(receiveFrom(state, c, 1, preVoteRequest(2), 499))).toMatchObject([{ body: ANSWER_REFUSED }]);
    expect(sentMessages(receiveFrom(state, c, 1, preVoteRequest(2), 500))).toMatchObject([{ body: ANSWER_GRANTED }]);
  });

  test("refuses if it is the leader", () => {
    const { state, nowMs } = leader();
    expect(sentMessages(receiveFrom(state, c, 1, preVoteRequest(2), nowMs))).toMatchObject([{ body: ANSWER_REFUSED }]);
    expect(state.role.name).toBe("leader");
  });

  test("refuses a PreVote for a term that it has already reached, even if it has not voted in that term", () => {
    const state = follower({ hardState: { term: 4, votedFor: null } });
    expect(sentMessages(receiveFrom(state, b, 3, preVoteRequest(4), 10))).toMatchObject([
      { term: 4, body: ANSWER_REFUSED },
    ]);
  });

  test("refuses if it is not a voter", () => {
    const state = follower({ self: member("a", "a-disk-2") });
    expect(sentMessages(receiveFrom(state, b, 0, preVoteRequest(1), 10))).toMatchObject([{ body: ANSWER_REFUSED }]);
  });

  test("keeps its term, its vote and its election timeout when it grants a PreVote", () => {
    const state = follower({ hardState: { term: 1, votedFor: c } });
    const before = structuredClone(state);
    receiveFrom(state, b, 5, preVoteRequest(6), 10);
    expect(state).toEqual(before);
  });

  test("may grant to several pre-candidates for the same term", () => {
    const state = follower();
    for (const requester of [b, c]) {
      const [answer] = sentMessages(receiveFrom(state, requester, 0, preVoteRequest(1), 10));
      expect(answer).toMatchObject({ to: requester.id, body: ANSWER_GRANTED });
    }
  });

  test("echoes the requested term in its answer", () => {
    expect(sentMessages(receiveFrom(follower(), b, 5, preVoteRequest(6), 10))[0]?.body).toMatchObject({ nextTerm: 6 });
  });

  test("holds its answer back until its current term is durable", () => {
    const state = follower();
    receiveFrom(state, b, 3, voteRequest(), 10);
    expect(held(receiveFrom(state, c, 3, preVoteRequest(4), 11))).toMatchObject([{ to: "c", term: 3 }]);
    persisted(state, 12);
    expect(sentMessages(receiveFrom(state, c, 3, preVoteRequest(4), 13))).toMatchObject([{ to: "c", term: 3 }]);
  });
});

describe("simultaneous PreVotes", () => {
  const LONGER = { index: 2, term: 1 };

  test("a pre-candidate grants a rival's request and gives up its own if the rival drew the larger random tiebreaker", () => {
    const { state, nowMs } = preCandidate({ voters: FIVE });
    expect(sentMessages(receiveFrom(state, b, 0, preVoteRequest(1, NO_LOG, LOT_MAX), nowMs))).toMatchObject([
      { body: ANSWER_GRANTED },
    ]);
    expect(state).toMatchObject({ term: 0, votedFor: null, role: { name: "follower" } });
    for (const voter of [b, c, d, e]) receiveFrom(state, voter, 0, preVoteGranted(1), nowMs);
    expect(state.role.name).toBe("follower");
  });

  test("a pre-candidate refuses a rival that drew a smaller random tiebreaker, and continues its own PreVote", () => {
    const { state, nowMs } = preCandidate();
    expect(sentMessages(receiveFrom(state, b, 0, preVoteRequest(1, NO_LOG, 0), nowMs))).toMatchObject([
      { body: ANSWER_REFUSED },
    ]);
    receiveFrom(state, c, 0, preVoteGranted(1), nowMs);
    expect(state.role.name).toBe("candidate");
  });

  test("a pre-candidate that gave way to a rival retries within two heartbeat intervals, in case the rival has crashed", () => {
    const { state, nowMs } = preCandidate();
    receiveFrom(state, b, 0, preVoteRequest(1, NO_LOG, LOT_MAX), nowMs);
    expect(deadlineMs(state)).toBeGreaterThanOrEqual(nowMs + TIMING.heartbeatMs);
    expect(deadlineMs(state)).toBeLessThanOrEqual(nowMs + 2 * TIMING.heartbeatMs);
    expire(state);
    expect(state.role.name).toBe("preCandidate");
  });

  test("a pre-candidate does not give way to a rival that is not a voter", () => {
    const { state, nowMs } = preCandidate();
    receiveFrom(state, d, 0, preVoteRequest(1, NO_LOG, LOT_MAX), nowMs);
    expect(state.role.name).toBe("preCandidate");
  });

  test("the pre-candidate with the longer log or the newer term wins, whichever drew the larger random tiebreaker", () => {
    for (const request of [preVoteRequest(1, LONGER, 0), preVoteRequest(2, NO_LOG, 0)]) {
      const { state, nowMs } = preCandidate({ last: NO_LOG });
      expect(sentMessages(receiveFrom(state, b, 0, request, nowMs))).toMatchObject([{ body: ANSWER_GRANTED }]);
      expect(state.role.name).toBe("follower");
    }
    const { state, nowMs } = preCandidate({ last: LONGER });
    expect(sentMessages(receiveFrom(state, b, 0, preVoteRequest(1, NO_LOG, LOT_MAX), nowMs))).toMatchObject([
      { body: ANSWER_REFUSED },
    ]);
    expect(state.role.name).toBe("preCandidate");
  });
});

describe("servers that have just connected start their PreVotes in the order of their ids", () => {
  test.each([
    [a, 0],
    [b, 10],
    [c, 20],
  ])("server %o waits one short step for each voter before it, not an election timeout", (self, waitMs) => {
    const state = follower({ self });
    expect(deadlineMs(state)).toBe(waitMs);
    on(state, { type: "wake" }, waitMs);
    expect(state).toMatchObject({ term: 0, role: { name: "preCandidate" } });
  });
});
