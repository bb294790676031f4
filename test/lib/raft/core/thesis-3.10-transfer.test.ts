/** §3.10 of Ongaro's thesis, one test per sentence: handing over leadership. */
import { describe, expect, test } from "vitest";
import type { Effect } from "../../../../src/lib/raft/core/effect.ts";
import type { ServerState } from "../../../../src/lib/raft/core/state.ts";
import type { NodeId } from "../../../../src/lib/raft/core/types.ts";
import {
  a,
  answers,
  appendAck,
  b,
  c,
  candidate,
  causes,
  follower,
  followerOf,
  heartbeat,
  heartbeatAck,
  leader,
  member,
  messages,
  NO_LOG,
  on,
  persisted,
  preCandidate,
  receiveFrom,
  sentMessages,
  TIMING,
  timeoutNow,
  voteGranted,
  voteRequest,
  written,
} from "./unit.ts";

const handOver = (state: ServerState, to: NodeId | null, nowMs: number): Effect[] =>
  on(state, { type: "transferLeadership", requestId: 7, to }, nowMs);

describe("thesis 3.10, leadership transfer: the leader", () => {
  test("sends TimeoutNow to the successor only, and answers that the transfer has started", () => {
    const { state, nowMs } = leader();
    receiveFrom(state, c, 1, appendAck(1), nowMs);
    const effects = handOver(state, "c", nowMs);
    expect(sentMessages(effects)).toMatchObject([{ to: "c", term: 1, body: timeoutNow }]);
    expect(effects).toContainEqual({ type: "answer", requestId: 7, answer: { type: "started" } });
  });

  test("chooses a server that voted for it as the successor, if it was just elected and the request names no successor", () => {
    const { state, nowMs } = candidate();
    persisted(state, nowMs);
    receiveFrom(state, c, 1, voteGranted, nowMs);
    handOver(state, null, nowMs);
    expect(state.role).toMatchObject({ name: "leader", transfer: { to: "c" } });
  });

  test("stays leader during a transfer, and abandons the transfer after an election timeout", () => {
    const { state, nowMs } = leader();
    handOver(state, "c", nowMs);
    expect(state.role).toMatchObject({ name: "leader", transfer: { to: "c" } });
    for (let waitedMs = 100; waitedMs <= TIMING.electionTimeoutMinMs; waitedMs += 100)
      on(state, { type: "wake" }, nowMs + waitedMs);
    expect(state.role).toMatchObject({ name: "leader", transfer: null });
  });

  test.each([
    // The syncs of the leader and of the successor, when the log is committed, and when the transfer ends.
    [0, 0, 0, 500],
    [0, 0, null, 500],
    [0, 2_000, 0, 500],
    [0, 2_000, 1_234, 1_734],
    [0, 2_000, 5_900, 6_000],
    [0, 2_000, null, 6_000],
    [400, 2_000, 0, 1_200],
    [400, 2_000, 100, 1_300],
    [2_000, 280, 0, 840],
    [0, 60_000, null, 75_000],
  ])("with syncs of %s ms, a successor's of %s ms and a commit after %s ms, gives a transfer %s ms", (...row) => {
    const [ownMs, syncMs, commitMs, limitMs] = row;
    const { state, nowMs } = leader();
    persisted(state, nowMs);
    Object.assign(state.disk, { lastSyncMs: ownMs, lastSyncAtMs: nowMs });
    const ack = heartbeatAck(1);
    receiveFrom(state, b, 1, { ...ack, status: { ...ack.status, syncMs } }, nowMs);
    handOver(state, "b", nowMs);
    if (commitMs !== null) receiveFrom(state, c, 1, appendAck(1), nowMs + commitMs);
    expect(state.role.transfer.deadlineMs - nowMs).toBeCloseTo(limitMs);
  });

  test("sends TimeoutNow only once the successor has the whole log", () => {
    const { state, nowMs } = leader();
    expect(sentMessages(handOver(state, "c", nowMs))).toEqual([]);
    on(state, { type: "wake" }, nowMs + 100);
    receiveFrom(state, b, 1, appendAck(1), nowMs + 101);
    expect(
      sentMessages(receiveFrom(state, c, 1, appendAck(0), nowMs + 102)).map(({ body }) => body),
    ).not.toContainEqual(timeoutNow);
    expect(sentMessages(receiveFrom(state, c, 1, appendAck(1), nowMs + 103))).toMatchObject([
      { to: "c", body: timeoutNow },
    ]);
    expect(sentMessages(receiveFrom(state, c, 1, appendAck(1), nowMs + 104))).toEqual([]);
  });

  test("refuses commands and membership changes during a transfer, and accepts commands again once it is abandoned", () => {
    const { state, nowMs } = leader();
    persisted(state, nowMs);
    receiveFrom(state, b, 1, appendAck(1), nowMs);
    handOver(state, "c", nowMs);
    const propose = { type: "propose", proposals: [{ requestId: 8, command: new Uint8Array(1) }] } as const;
    const remove = { type: "changeMembers", requestId: 9, change: { type: "remove", id: "b" } } as const;
    expect(answers(on(state, propose, nowMs + 1))).toEqual(["transferring"]);
    expect(answers(on(state, remove, nowMs + 1))).toEqual(["transferring"]);
    expect(state.log.entries).toHaveLength(1);
    for (let waitedMs = 100; waitedMs <= TIMING.electionTimeoutMinMs; waitedMs += 100)
      on(state, { type: "wake" }, nowMs + waitedMs);
    expect(answers(on(state, propose, nowMs + 501))).toEqual(["accepted at 2:t1"]);
  });

  test("grants the successor's vote request and steps down", () => {
    const { state, nowMs } = leader();
    handOver(state, "c", nowMs);
    const effects = receiveFrom(state, c, 2, voteRequest({ index: 1, term: 1 }, true), nowMs + 5);
    expect(messages(effects)).toMatchObject([{ to: "c", term: 2, body: voteGranted }]);
    expect(state).toMatchObject({ term: 2, votedFor: c, role: { name: "follower" } });
  });

  test("chooses the voter that answered most recently when no successor is named", () => {
    const { state, nowMs } = leader();
    on(state, { type: "wake" }, nowMs + 100);
    receiveFrom(state, c, 1, heartbeatAck(2, 1), nowMs + 101);
    expect(sentMessages(handOver(state, null, nowMs + 102))).toMatchObject([{ to: "c" }]);
  });

  test("prefers a successor that has the whole log to a successor that must catch up", () => {
    const { state, nowMs } = leader();
    persisted(state, nowMs);
    receiveFrom(state, c, 1, appendAck(1), nowMs);
    on(state, { type: "wake" }, nowMs + 100);
    receiveFrom(state, c, 1, heartbeatAck(2, 1), nowMs + 101);
    on(state, { type: "wake" }, nowMs + 200);
    receiveFrom(state, b, 1, heartbeatAck(3, 0), nowMs + 201);
    expect(sentMessages(handOver(state, null, nowMs + 202))).toMatchObject([{ to: "c", body: timeoutNow }]);
  });

  test("refuses to transfer when no voter has answered within the minimum election timeout", () => {
    const { state, nowMs } = leader();
    const effects = handOver(state, null, nowMs + TIMING.electionTimeoutMinMs);
    expect(answers(effects)).toEqual(["nobodyToTakeOver"]);
    expect(sentMessages(effects)).toEqual([]);
  });

  test("refuses to transfer in a single-server cluster", () => {
    const { state, nowMs } = leader({ voters: [a] });
    expect(answers(handOver(state, null, nowMs))).toEqual(["nobodyToTakeOver"]);
  });

  test("starts no transfer to itself or to an unknown member", () => {
    const { state, nowMs } = leader();
    expect(answers(handOver(state, "a", nowMs))).toEqual(["done"]);
    expect(answers(handOver(state, "x", nowMs))).toEqual(["unknownMember"]);
    expect(state.role).toMatchObject({ name: "leader", transfer: null });
  });

  test.each([
    ["follower", () => followerOf(b, 1, 0)],
    ["pre-candidate", () => preCandidate().state],
    ["candidate", () => candidate().state],
  ])("alone accepts a transfer request: a %s answers notLeader", (_, make) => {
    const effects = handOver(make(), "c", 2000);
    expect(answers(effects)).toEqual(["notLeader"]);
    expect(sentMessages(effects)).toEqual([]);
  });
});

describe("thesis 3.10, leadership transfer: the successor", () => {
  test("campaigns at once without PreVote, and sets the transfer flag in its vote request", () => {
    const state = followerOf(b, 1, 0);
    const effects = receiveFrom(state, b, 1, timeoutNow, 10);
    expect(state).toMatchObject({ term: 2, votedFor: a, role: { name: "candidate" } });
    expect(sentMessages(effects)).toMatchObject([{ to: null, term: 2, body: voteRequest(NO_LOG, true) }]);
    expect(written(effects)).toEqual([{ term: 2, votedFor: a }]);
    expect(causes(effects)).toEqual(["timeoutNow"]);
  });

  test("keeps the transfer flag when it repeats the vote request", () => {
    const state = followerOf(b, 1, 0);
    receiveFrom(state, b, 1, timeoutNow, 10);
    expect(sentMessages(on(state, { type: "wake" }, 110))).toMatchObject([{ body: voteRequest(NO_LOG, true) }]);
  });

  test("ignores TimeoutNow from a server that is not its leader", () => {
    const state = followerOf(b, 1, 0);
    receiveFrom(state, c, 1, timeoutNow, 10);
    expect(state).toMatchObject({ term: 1, role: { name: "follower", leader: b } });
  });

  test("ignores TimeoutNow of an older term", () => {
    const state = followerOf(b, 2, 0);
    receiveFrom(state, b, 1, timeoutNow, 10);
    expect(state).toMatchObject({ term: 2, role: { name: "follower", leader: b } });
  });

  test("ignores TimeoutNow when it knows no leader or is already campaigning", () => {
    for (const state of [follower(), preCandidate().state]) {
      receiveFrom(state, b, 0, timeoutNow, 1);
      expect(state.term).toBe(0);
    }
    const { state, nowMs } = candidate();
    receiveFrom(state, b, 1, timeoutNow, nowMs);
    expect(state.term).toBe(1);
  });

  test("adopts the term but does not campaign on TimeoutNow from an unknown leader of a newer term", () => {
    const state = followerOf(b, 1, 0);
    receiveFrom(state, c, 5, timeoutNow, 10);
    expect(state).toMatchObject({ term: 5, role: { name: "follower", leader: null } });
  });

  test("ignores TimeoutNow when it is not a voter", () => {
    const state = follower({ self: member("a", "a-disk-2") });
    receiveFrom(state, b, 1, heartbeat(1), 5);
    receiveFrom(state, b, 1, timeoutNow, 10);
    expect(state).toMatchObject({ term: 1, role: { name: "follower", leader: b } });
  });

  test("campaigns once when TimeoutNow arrives twice", () => {
    const state = followerOf(b, 1, 0);
    receiveFrom(state, b, 1, timeoutNow, 10);
    receiveFrom(state, b, 1, timeoutNow, 11);
    expect(state.term).toBe(2);
  });
});
