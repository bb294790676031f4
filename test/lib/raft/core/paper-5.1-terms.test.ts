/** §5.1 of the Raft paper, one test per sentence: how terms spread, and how a stale term is handled. */
import { describe, expect, test } from "vitest";
import type { Body } from "../../../../src/lib/raft/core/message.ts";
import {
  a,
  b,
  c,
  candidate,
  expire,
  follower,
  followerOf,
  heartbeat,
  heartbeatAck,
  held,
  leader,
  messages,
  on,
  persisted,
  preCandidate,
  preVoteGranted,
  preVoteRefused,
  preVoteRequest,
  receiveFrom,
  sentMessages,
  started,
  timeoutNow,
  voteGranted,
  voteRefused,
  voteRequest,
  written,
} from "./unit.ts";

describe("§5.1: terms are consecutive integers, and a server's term only grows", () => {
  test("a campaign raises the term by exactly one", () => {
    expect(candidate({ hardState: { term: 6, votedFor: null } }).state.term).toBe(7);
  });

  test("a server starts in the term stored on its disk", () => {
    expect(started({ hardState: { term: 6, votedFor: b } }).term).toBe(6);
  });

  test.each<[string, Body]>([
    ["vote request", voteRequest()],
    ["vote", voteGranted],
    ["heartbeat", heartbeat(1)],
    ["heartbeat's answer", heartbeatAck(1)],
    ["PreVote request", preVoteRequest(3)],
    ["PreVote answer", preVoteRefused(3)],
    ["TimeoutNow", timeoutNow],
  ])("a %s of an older term changes neither the term nor the leader", (_, body) => {
    const state = followerOf(c, 5, 0);
    receiveFrom(state, b, 4, body, 10);
    expect(state).toMatchObject({ term: 5, role: { name: "follower", leader: c } });
  });
});

describe("§5.1: servers exchange terms whenever they communicate", () => {
  test("every message carries the current term of its sender", () => {
    const { state, nowMs, effects } = candidate({ hardState: { term: 3, votedFor: null } });
    expect(sentMessages(effects).map(({ term }) => term)).toEqual([4]);
    const { effects: elected } = leader({ hardState: { term: 3, votedFor: null } });
    expect(new Set(sentMessages(elected).map(({ term }) => term))).toEqual(new Set([4]));
    const [refusal] = messages(receiveFrom(state, c, 2, voteRequest(), nowMs));
    expect(refusal).toMatchObject({ to: "c", term: 4 });
  });

  test.each<[string, Body]>([
    ["vote request", voteRequest()],
    ["refused vote", voteRefused],
    ["heartbeat", heartbeat(1)],
    ["heartbeat's answer", heartbeatAck(1)],
    ["refused PreVote", preVoteRefused(2)],
  ])("a server adopts the larger term of a %s", (_, body) => {
    const state = follower({ hardState: { term: 1, votedFor: c } });
    receiveFrom(state, b, 8, body, 10);
    expect(state.term).toBe(8);
    expect(state.votedFor).toEqual(body.type === "voteRequest" ? b : null);
  });

  test("a server persists a larger term before it answers in that term", () => {
    const effects = receiveFrom(follower(), b, 8, heartbeat(1), 10);
    expect(sentMessages(effects)).toEqual([]);
    expect(held(effects)).toMatchObject([{ to: "b", term: 8, body: heartbeatAck(1) }]);
    expect(written(effects)).toEqual([{ term: 8, votedFor: null }]);
  });

  test("a server holds back an answer until its earlier disk write completes, even if the answer needs no write of its own", () => {
    const state = follower();
    receiveFrom(state, b, 8, heartbeat(1), 10);
    const effects = receiveFrom(state, b, 8, heartbeat(2), 20);
    expect(sentMessages(effects)).toEqual([]);
    expect(held(effects)).toMatchObject([{ term: 8, body: heartbeatAck(2) }]);
    persisted(state, 25);
    expect(sentMessages(receiveFrom(state, b, 8, heartbeat(3), 30))).toMatchObject([
      { term: 8, body: heartbeatAck(3) },
    ]);
  });
});

describe("§5.1: a candidate or leader whose term is out of date becomes a follower at once", () => {
  const campaigners = [
    ["preCandidate", () => preCandidate().state],
    ["candidate", () => candidate().state],
    ["leader", () => leader().state],
  ] as const;
  const newer: readonly Body[] = [heartbeat(1), heartbeatAck(1), voteRefused, preVoteRefused(9)];

  for (const [name, make] of campaigners)
    test.each(newer.map((body) => [body.type, body] as const))(
      `a ${name} steps down on a %s of a newer term`,
      (_, body) => {
        const state = make();
        expect(state.role.name).toBe(name);
        receiveFrom(state, b, 9, body, 1000);
        expect(state).toMatchObject({
          term: 9,
          role: { name: "follower", leader: body.type === "heartbeat" ? b : null },
        });
      },
    );

  test("a candidate grants a vote request of a newer term", () => {
    const { state, nowMs } = candidate();
    expect(held(receiveFrom(state, c, 9, voteRequest(), nowMs))).toMatchObject([
      { to: "c", term: 9, body: voteGranted },
    ]);
    expect(state.role.name).toBe("follower");
  });
});

describe("§5.1: a request of a stale term is rejected", () => {
  test("a stale vote request is refused with the current term", () => {
    const state = follower({ hardState: { term: 5, votedFor: null } });
    expect(sentMessages(receiveFrom(state, b, 4, voteRequest(), 10))).toMatchObject([
      { to: "b", term: 5, body: voteRefused },
    ]);
    expect(state.votedFor).toBeNull();
  });

  test("a stale heartbeat is answered with the current term, and changes neither the leader nor the election timer", () => {
    const state = follower({ hardState: { term: 5, votedFor: null } });
    const before = structuredClone(state.role);
    expect(sentMessages(receiveFrom(state, b, 4, heartbeat(7), 10))).toMatchObject([
      { to: "b", term: 5, body: { type: "heartbeatAck", round: 0, verifiedIndex: 0, matchIndex: 0 } },
    ]);
    expect(state.role).toEqual(before);
  });

  test("a stale PreVote request is refused with the current term", () => {
    const state = follower({ hardState: { term: 5, votedFor: null } });
    expect(sentMessages(receiveFrom(state, b, 4, preVoteRequest(5), 10))).toMatchObject([
      { to: "b", term: 5, body: preVoteRefused(5) },
    ]);
  });

  test("a candidate does not count votes of an older term", () => {
    const { state, nowMs } = candidate({ hardState: { term: 5, votedFor: null } });
    persisted(state, nowMs);
    for (const voter of [b, c]) receiveFrom(state, voter, 5, voteGranted, nowMs);
    expect(state.role.name).toBe("candidate");
  });
});

describe("§5.1: servers retry unanswered requests, and retries are harmless", () => {
  test("a pre-candidate repeats its request after one heartbeat interval", () => {
    const state = follower();
    const { nowMs, effects } = expire(state);
    expect(sentMessages(on(state, { type: "wake" }, nowMs + 99))).toEqual([]);
    expect(sentMessages(on(state, { type: "wake" }, nowMs + 100))).toEqual(sentMessages(effects));
  });

  test("a candidate repeats its request, in the same term", () => {
    const { state, nowMs } = candidate();
    const effects = on(state, { type: "wake" }, nowMs + 100);
    expect(sentMessages(effects)).toMatchObject([{ to: null, term: 1, body: voteRequest() }]);
    expect(written(effects)).toEqual([]);
  });

  test("a voter answers a repeated request the same way and writes nothing", () => {
    const state = follower();
    receiveFrom(state, b, 1, voteRequest(), 10);
    persisted(state, 20);
    const effects = receiveFrom(state, b, 1, voteRequest(), 30);
    expect(sentMessages(effects)).toMatchObject([{ to: "b", term: 1, body: voteGranted }]);
    expect(written(effects)).toEqual([]);
  });

  test("a candidate counts a vote that arrives twice only once", () => {
    const { state, nowMs } = candidate({
      voters: [a, b, c, { id: "d", incarnation: "1" }, { id: "e", incarnation: "1" }],
    });
    persisted(state, nowMs);
    receiveFrom(state, b, 1, voteGranted, nowMs);
    receiveFrom(state, b, 1, voteGranted, nowMs);
    expect(state.role.name).toBe("candidate");
    receiveFrom(state, c, 1, voteGranted, nowMs);
    expect(state.role.name).toBe("leader");
  });
});

describe("§5.1: a term may end without a leader, and the next one begins", () => {
  test("after an undecided election a candidate asks for the next term", () => {
    const { state, nowMs } = candidate();
    persisted(state, nowMs);
    const later = expireFully(state);
    expect(state.role.name).toBe("preCandidate");
    receiveFrom(state, b, 1, preVoteGranted(2), later);
    expect(state).toMatchObject({ term: 2, role: { name: "candidate" } });
  });
});

/** Wakes the server at each deadline, including those for retries, until its role changes. */
function expireFully(state: Parameters<typeof expire>[0]): number {
  const { name } = state.role;
  for (let wakes = 0; wakes < 100; wakes += 1) {
    const { nowMs } = expire(state);
    if (state.role.name !== name) return nowMs;
  }
  throw new Error(`${name} for ever`);
}
