/** §4.2.3 of Ongaro's thesis, one test per sentence: a live leader is protected from disruptive servers. */
import { describe, expect, test } from "vitest";
import {
  a,
  appendAck,
  appendRefusal,
  b,
  c,
  candidate,
  causes,
  follower,
  followerOf,
  heartbeat,
  heartbeatAck,
  held,
  leader,
  member,
  messages,
  on,
  persisted,
  preCandidate,
  preVoteGranted,
  receiveFrom,
  sentMessages,
  voteGranted,
  voteRequest,
} from "./unit.ts";

describe("thesis 4.2.3: disruptive servers", () => {
  test("a follower that has just heard from its leader ignores a vote request, and does not adopt its term", () => {
    const state = followerOf(b, 1, 0);
    expect(receiveFrom(state, c, 2, voteRequest(), 499)).toEqual([]);
    expect(state).toMatchObject({ term: 1, role: { name: "follower", leader: b } });
  });

  test("a server grants a vote request once the minimum election timeout has passed without a heartbeat", () => {
    const state = followerOf(b, 1, 0);
    expect(held(receiveFrom(state, c, 2, voteRequest(), 500))).toMatchObject([{ to: "c", term: 2, body: voteGranted }]);
  });

  test("the time in which a follower ignores vote requests is counted from the last heartbeat, not from the first", () => {
    const state = followerOf(b, 1, 0);
    receiveFrom(state, b, 1, heartbeat(2), 400);
    expect(receiveFrom(state, c, 2, voteRequest(), 899)).toEqual([]);
    expect(state.term).toBe(1);
  });

  test("a leader ignores a vote request of a newer term", () => {
    const { state, nowMs } = leader();
    expect(receiveFrom(state, c, 2, voteRequest(), nowMs + 10)).toEqual([]);
    expect(state).toMatchObject({ term: 1, role: { name: "leader" } });
  });

  test("a follower with a live leader still accepts the heartbeat of another leader with a newer term", () => {
    const state = followerOf(b, 1, 0);
    receiveFrom(state, c, 2, heartbeat(1), 10);
    expect(state).toMatchObject({ term: 2, role: { name: "follower", leader: c } });
  });

  test("a leader learns of a newer term from the answers to its heartbeats", () => {
    const { state, nowMs } = leader();
    receiveFrom(state, c, 5, heartbeatAck(1), nowMs + 10);
    expect(state).toMatchObject({ term: 5, role: { name: "follower", leader: null } });
  });

  test("a follower without a leader, a pre-candidate and a candidate all grant a vote request of a newer term", () => {
    for (const state of [follower(), preCandidate().state, candidate().state]) {
      receiveFrom(state, c, 9, voteRequest(), 1);
      expect(state).toMatchObject({ term: 9, votedFor: c });
    }
  });

  test("a follower that has reconnected has forgotten its leader, and grants a vote request", () => {
    const state = followerOf(b, 1, 0);
    on(state, { type: "disconnected" }, 10);
    on(state, { type: "connected" }, 11);
    receiveFrom(state, c, 2, voteRequest(), 12);
    expect(state).toMatchObject({ term: 2, votedFor: c });
  });

  test("a vote request with the transfer flag is granted despite a live leader", () => {
    const state = followerOf(b, 1, 0);
    expect(held(receiveFrom(state, c, 2, voteRequest({ index: 0, term: 0 }, true), 10))).toMatchObject([
      { body: voteGranted },
    ]);
    const { state: old, nowMs } = leader();
    receiveFrom(old, c, 2, voteRequest({ index: 1, term: 1 }, true), nowMs + 10);
    expect(old).toMatchObject({ term: 2, votedFor: c, role: { name: "follower" } });
  });

  test("a follower with a live leader ignores a non-member's vote request", () => {
    const state = followerOf(b, 1, 0);
    expect(messages(receiveFrom(state, member("x"), 99, voteRequest({ index: 9, term: 9 }), 10))).toEqual([]);
    expect(state).toMatchObject({ term: 1, ignored: { notMember: 1 }, role: { leader: b } });
  });

  test("a leader ignores a non-member's responses, whatever their term", () => {
    const { state, nowMs } = leader();
    const bodies = [heartbeatAck(1), appendAck(1), appendRefusal(0), voteGranted, preVoteGranted(2)];
    for (const body of bodies) expect(messages(receiveFrom(state, member("x"), 99, body, nowMs + 10))).toEqual([]);
    expect(state).toMatchObject({ term: 1, commitIndex: 0, role: { name: "leader" } });
  });

  test("a server whose leader is silent votes for and follows an unknown server, which may be a new member", () => {
    const state = followerOf(b, 1, 0);
    const x = member("x");
    expect(held(receiveFrom(state, x, 2, voteRequest(), 5000))).toMatchObject([{ to: "x", body: voteGranted }]);
    receiveFrom(state, x, 2, heartbeat(1), 5010);
    expect(state).toMatchObject({ term: 2, role: { leader: x } });
  });
});

describe("when a server has lost its connection to NATS", () => {
  test("a leader steps down", () => {
    const { state, nowMs } = leader();
    on(state, { type: "disconnected" }, nowMs + 1);
    expect(state).toMatchObject({ term: 1, votedFor: a, role: { name: "follower", leader: null } });
  });

  test("a follower sends nothing and sets no timer", () => {
    const state = followerOf(b, 1, 0);
    const effects = on(state, { type: "disconnected" }, 10);
    expect(messages(effects)).toEqual([]);
    expect(effects).toContainEqual({ type: "wakeAt", atMs: Number.POSITIVE_INFINITY });
    expect(on(state, { type: "wake" }, 60_000)).toEqual([]);
  });

  test("a follower forgets its leader and ignores messages that still arrive", () => {
    const state = followerOf(b, 1, 0);
    on(state, { type: "disconnected" }, 10);
    expect(receiveFrom(state, c, 9, voteRequest(), 20)).toEqual([]);
    expect(receiveFrom(state, b, 1, heartbeat(2), 20)).toEqual([]);
    expect(state).toMatchObject({ term: 1, role: { name: "follower", leader: null } });
  });

  test("a candidate does not become leader when its vote becomes durable", () => {
    const { state, nowMs } = candidate();
    receiveFrom(state, b, 1, voteGranted, nowMs);
    on(state, { type: "disconnected" }, nowMs + 1);
    expect(sentMessages(persisted(state, nowMs + 2))).toEqual([]);
    expect(state.role.name).toBe("follower");
  });
});

describe("a server whose disk has failed, or that is closed", () => {
  test.each([
    ["persistFailed", "diskFailed"],
    ["stop", "closed"],
  ] as const)("stops on the event %s in any role, and ignores all later events", (type, cause) => {
    for (const state of [follower(), candidate().state, leader().state]) {
      expect(causes(on(state, { type }, 5000))).toEqual([cause]);
      expect(state.role.name).toBe("stopped");
      expect(receiveFrom(state, b, 9, voteRequest(), 5001)).toEqual([]);
      expect(on(state, { type: "wake" }, 9000)).toEqual([]);
      expect(on(state, { type: "connected" }, 9001)).toEqual([]);
      expect(state.role.name).toBe("stopped");
    }
  });
});
