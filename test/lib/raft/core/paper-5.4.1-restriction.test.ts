/** §5.4.1 of the Raft paper, one test per sentence: the election restriction. */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { isUpToDate } from "../../../../src/lib/raft/core/log.ts";
import {
  a,
  b,
  c,
  candidate,
  follower,
  held,
  preCandidate,
  preVoteRequest,
  receiveFrom,
  sentMessages,
  voteRequest,
} from "./unit.ts";

const OWN = { index: 5, term: 3 };

describe("§5.4.1: the voter denies its vote if its own log is more up-to-date", () => {
  test.each([
    ["ends in a later term, though it is shorter", { index: 1, term: 4 }, true],
    ["ends in the same term and is longer", { index: 6, term: 3 }, true],
    ["is the same", { index: 5, term: 3 }, true],
    ["ends in the same term and is shorter", { index: 4, term: 3 }, false],
    ["ends in an earlier term, though it is longer", { index: 99, term: 2 }, false],
    ["is empty", { index: 0, term: 0 }, false],
  ])("a vote request is decided by this rule when the candidate's log %s", (_, last, granted) => {
    const effects = receiveFrom(follower({ last: OWN }), b, 7, voteRequest(last), 10);
    expect(held(effects)).toMatchObject([{ to: "b", body: { type: "voteResponse", granted } }]);
  });

  test("a voter that refused one candidate for an outdated log can still vote for another candidate in that term", () => {
    const state = follower({ last: OWN });
    receiveFrom(state, b, 7, voteRequest({ index: 4, term: 3 }), 10);
    expect(state).toMatchObject({ term: 7, votedFor: null });
    receiveFrom(state, c, 7, voteRequest({ index: 5, term: 3 }), 11);
    expect(state.votedFor).toEqual(c);
  });

  test("the same comparison of logs decides whether a PreVote is granted", () => {
    const request = (index: number): unknown =>
      sentMessages(receiveFrom(follower({ last: OWN }), b, 0, preVoteRequest(1, { index, term: 3 }), 10))[0]?.body;
    expect(request(4)).toMatchObject({ granted: false });
    expect(request(5)).toMatchObject({ granted: true });
  });
});

describe("§5.4.1: RequestVote carries information about the candidate's log", () => {
  test("the vote request that follows a successful PreVote has the index and term of the candidate's last entry", () => {
    const { state, nowMs } = preCandidate({ last: OWN });
    expect(
      sentMessages(receiveFrom(state, c, 0, { type: "preVoteResponse", nextTerm: 1, granted: true }, nowMs)),
    ).toMatchObject([{ body: voteRequest(OWN) }]);
    expect(sentMessages(candidate({ self: a, last: OWN }).effects)).toMatchObject([{ body: { last: OWN } }]);
  });
});

describe("§5.4.1: up-to-date is a total order", () => {
  const position = fc.record({ index: fc.nat(4), term: fc.nat(4) });

  test("of any two logs, one is at least as up-to-date as the other, and they tie only if their last index and term are equal", () => {
    fc.assert(
      fc.property(position, position, (one, other) => {
        const there = isUpToDate(one, other);
        const back = isUpToDate(other, one);
        expect(there || back).toBe(true);
        expect(there && back).toBe(one.index === other.index && one.term === other.term);
      }),
    );
  });

  test("the comparison is transitive", () => {
    fc.assert(
      fc.property(position, position, position, (one, two, three) => {
        fc.pre(isUpToDate(one, two) && isUpToDate(two, three));
        expect(isUpToDate(one, three)).toBe(true);
      }),
    );
  });
});
