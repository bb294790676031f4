/** §6.2 of Ongaro's thesis, one test per sentence: a leader steps down when no majority answers it (CheckQuorum). */
import { describe, expect, test } from "vitest";
import { quorumContactMs } from "../../../../src/lib/raft/core/leader.ts";
import type { ServerState } from "../../../../src/lib/raft/core/state.ts";
import {
  a,
  b,
  c,
  causes,
  d,
  e,
  expire,
  follower,
  heartbeat,
  heartbeatAck,
  leader,
  member,
  on,
  persisted,
  receiveFrom,
  sentMessages,
  TIMING,
} from "./unit.ts";

const FIVE = [a, b, c, d, e];
const LIMIT_MS = TIMING.electionTimeoutMaxMs;

/** Runs the leader until `untilMs`. `responders` answer each heartbeat at once, and every write completes at once. */
function lead(state: ServerState, untilMs: number, responders: readonly (typeof a)[] = []): void {
  while (state.role.name === "leader" && state.wakeAtMs <= untilMs) {
    const { nowMs } = expire(state);
    if (state.role.name !== "leader") return;
    persisted(state, nowMs);
    for (const voter of responders) receiveFrom(state, voter, state.term, heartbeatAck(state.role.round), nowMs);
  }
}

describe("thesis 6.2: CheckQuorum", () => {
  test("a leader that nobody answers steps down after the longest election timeout, and not before", () => {
    const { state, nowMs } = leader();
    lead(state, nowMs + LIMIT_MS);
    expect(state.role.name).toBe("leader");
    lead(state, nowMs + LIMIT_MS + TIMING.heartbeatMs);
    expect(state).toMatchObject({ term: 1, votedFor: a, role: { name: "follower", leader: null } });
  });

  test("a leader that steps down reports the cause lostQuorum", () => {
    const { state, nowMs } = leader();
    expect(causes(on(state, { type: "wake" }, nowMs + LIMIT_MS + 1))).toEqual(["lostQuorum"]);
  });

  test("a leader steps down when only a minority answers", () => {
    const { state, nowMs } = leader({ voters: FIVE });
    lead(state, nowMs + 2 * LIMIT_MS, [b]);
    expect(state.role.name).toBe("follower");
  });

  test("a leader steps down when only one voter of five answers, however often it answers", () => {
    const { state, nowMs } = leader({ voters: FIVE });
    lead(state, nowMs + 2 * LIMIT_MS, [b, b, b, b]);
    expect(state.role.name).toBe("follower");
  });

  test("a leader stays leader as long as a majority answers", () => {
    const { state, nowMs } = leader({ voters: FIVE });
    lead(state, nowMs + 100 * LIMIT_MS, [b, e]);
    expect(state).toMatchObject({ term: 1, role: { name: "leader" } });
  });

  test("the leader of a single-server cluster never steps down", () => {
    const state = follower({ voters: [a] });
    const { nowMs } = expire(state);
    persisted(state, nowMs);
    lead(state, nowMs + 100 * LIMIT_MS);
    expect(state).toMatchObject({ term: 1, role: { name: "leader" } });
  });

  test("a leader steps down when the only answers come from non-members, or from members' ids with different data folders", () => {
    const { state, nowMs } = leader();
    lead(state, nowMs + 2 * LIMIT_MS, [member("b", "b-disk-2"), member("c", "c-disk-2"), member("x")]);
    expect(state.role.name).toBe("follower");
  });

  test("a heartbeat's answer counts as contact at the time when the heartbeat was sent, not when the answer arrived", () => {
    const { state, nowMs } = leader();
    on(state, { type: "wake" }, nowMs + 100);
    receiveFrom(state, b, 1, heartbeatAck(1), nowMs + 900);
    if (state.role.name !== "leader") throw new Error("not a leader");
    expect(quorumContactMs(state, state.role, nowMs + 900)).toBe(nowMs);
    receiveFrom(state, b, 1, heartbeatAck(2), nowMs + 901);
    expect(quorumContactMs(state, state.role, nowMs + 901)).toBe(nowMs + 100);
  });

  test("when heartbeat answers arrive out of order, the leader dates its last contact with a majority from the newer heartbeat", () => {
    const { state, nowMs } = leader();
    on(state, { type: "wake" }, nowMs + 100);
    receiveFrom(state, b, 1, heartbeatAck(2), nowMs + 150);
    receiveFrom(state, b, 1, heartbeatAck(1), nowMs + 160);
    if (state.role.name !== "leader") throw new Error("not a leader");
    expect(quorumContactMs(state, state.role, nowMs + 160)).toBe(nowMs + 100);
  });

  test("a leader ignores an answer to a heartbeat round that it never sent", () => {
    const { state, nowMs } = leader();
    lead(state, nowMs + 500);
    receiveFrom(state, b, 1, heartbeatAck(99), nowMs + 500);
    lead(state, nowMs + 2 * LIMIT_MS);
    expect(state.role.name).toBe("follower");
  });

  test("a leader steps down after a long pause, even if answers to a heartbeat from before the pause then arrive", () => {
    const { state, nowMs } = leader();
    const lateMs = nowMs + 5 * LIMIT_MS;
    receiveFrom(state, b, 1, heartbeatAck(1), lateMs);
    receiveFrom(state, c, 1, heartbeatAck(1), lateMs);
    on(state, { type: "wake" }, lateMs);
    expect(state.role.name).toBe("follower");
  });

  test("a leader that has stepped down does not resume its term, and campaigns for the next one", () => {
    const { state, nowMs } = leader();
    on(state, { type: "wake" }, nowMs + LIMIT_MS + 1);
    receiveFrom(state, b, 1, heartbeatAck(1), nowMs + LIMIT_MS + 2);
    expect(state.role.name).toBe("follower");
    persisted(state, nowMs + LIMIT_MS + 3);
    const { effects } = expire(state);
    expect(sentMessages(effects)).toMatchObject([{ body: { type: "preVoteRequest", nextTerm: 2 } }]);
  });

  test("a leader remembers a bounded number of heartbeat rounds", () => {
    const { state, nowMs } = leader();
    lead(state, nowMs + 100 * LIMIT_MS, [b]);
    if (state.role.name !== "leader") throw new Error("not a leader");
    expect(state.role.rounds.length).toBeLessThanOrEqual(LIMIT_MS / TIMING.heartbeatMs + 2);
  });

  test("a leader sends one round of heartbeats per heartbeat interval", () => {
    const { state, nowMs } = leader();
    expect(sentMessages(on(state, { type: "wake" }, nowMs + 50))).toEqual([]);
    expect(sentMessages(on(state, { type: "wake" }, nowMs + 100))).toMatchObject([{ to: null, body: heartbeat(2) }]);
    expect(sentMessages(on(state, { type: "wake" }, nowMs + 150))).toEqual([]);
  });
});
