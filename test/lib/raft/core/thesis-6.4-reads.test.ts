/** §8 and thesis 6.4: linearizable reads by ReadIndex, one test per rule. */
import { describe, expect, test } from "vitest";
import type { Effect } from "../../../../src/lib/raft/core/effect.ts";
import type { ServerState } from "../../../../src/lib/raft/core/state.ts";
import {
  a,
  answers,
  appendAck,
  b,
  c,
  follower,
  followerOf,
  heartbeat,
  heartbeatAck,
  leader,
  member,
  messages,
  on,
  persisted,
  receiveFrom,
  sentMessages,
} from "./unit.ts";

const read = (state: ServerState, nowMs: number, ...requestIds: number[]): Effect[] =>
  on(state, { type: "readIndex", requestIds }, nowMs);

/** Returns a leader that has committed its no-op. Its first heartbeat was round 1. */
function settled(): { readonly state: ServerState; readonly nowMs: number } {
  const { state, nowMs } = leader();
  persisted(state, nowMs);
  receiveFrom(state, b, 1, appendAck(1), nowMs);
  return { state, nowMs };
}

describe("thesis 6.4: the leader", () => {
  test("serves a read once a majority has answered a heartbeat round sent after the read arrived", () => {
    const { state, nowMs } = settled();
    const effects = read(state, nowMs, 7);
    expect(answers(effects)).toEqual([]);
    expect(sentMessages(effects)).toMatchObject([{ to: null, body: { type: "heartbeat", round: 2 } }]);
    expect(answers(receiveFrom(state, b, 1, heartbeatAck(1, 1), nowMs))).toEqual([]);
    expect(answers(receiveFrom(state, b, 1, heartbeatAck(2, 1), nowMs))).toEqual(["read at 1"]);
  });

  test("does not confirm a read with heartbeat answers from non-members, or from members' ids with different data folders", () => {
    const { state, nowMs } = settled();
    read(state, nowMs, 7);
    for (const from of [member("b", "b-disk-2"), member("x")])
      expect(answers(receiveFrom(state, from, 1, heartbeatAck(2, 1), nowMs))).toEqual([]);
  });

  test("does not confirm a read with an answer to its own heartbeat of an older term", () => {
    const late = follower({ self: c, hardState: { term: 2, votedFor: null } });
    const [answer] = messages(receiveFrom(late, a, 1, heartbeat(40), 10));
    const { state, nowMs } = leader({ hardState: { term: 1, votedFor: null } });
    persisted(state, nowMs);
    receiveFrom(state, b, 2, appendAck(1), nowMs);
    read(state, nowMs, 7);
    expect(answer).toMatchObject({ to: "a", term: state.term, body: { type: "heartbeatAck" } });
    if (answer !== undefined) expect(answers(receiveFrom(state, c, 2, answer.body, nowMs))).toEqual([]);
    expect(answers(receiveFrom(state, c, 2, heartbeatAck(2, 1), nowMs))).toEqual(["read at 1"]);
  });

  test("serves no read before it has committed an entry of its own term (§8)", () => {
    const { state, nowMs } = leader();
    expect(sentMessages(read(state, nowMs, 7))).toEqual([]);
    on(state, { type: "wake" }, nowMs + 100);
    expect(answers(receiveFrom(state, b, 1, heartbeatAck(2), nowMs + 101))).toEqual([]);
    persisted(state, nowMs + 102);
    expect(answers(receiveFrom(state, b, 1, appendAck(1), nowMs + 103))).toEqual([]);
    expect(answers(receiveFrom(state, b, 1, heartbeatAck(3, 1), nowMs + 104))).toEqual(["read at 1"]);
  });

  test("confirms all reads that arrive during one heartbeat round together, with the next round", () => {
    const { state, nowMs } = settled();
    read(state, nowMs, 7);
    expect(sentMessages(read(state, nowMs, 8, 9))).toEqual([]);
    const effects = receiveFrom(state, b, 1, heartbeatAck(2, 1), nowMs);
    expect(answers(effects)).toHaveLength(1);
    expect(sentMessages(effects)).toMatchObject([{ body: { type: "heartbeat", round: 3 } }]);
    expect(answers(receiveFrom(state, c, 1, heartbeatAck(3, 1), nowMs))).toEqual(["read at 1", "read at 1"]);
  });

  test("never serves a pending read after it is deposed", () => {
    const { state, nowMs } = settled();
    read(state, nowMs, 7);
    receiveFrom(state, c, 2, heartbeatAck(2), nowMs);
    expect(state.role.name).toBe("follower");
    expect(answers(receiveFrom(state, b, 1, heartbeatAck(2, 1), nowMs))).toEqual([]);
  });

  test("serves a read at once in a single-server cluster", () => {
    const { state, nowMs } = leader({ voters: [a] });
    persisted(state, nowMs);
    expect(answers(read(state, nowMs, 7))).toEqual(["read at 1"]);
  });
});

describe("thesis 6.4: a follower", () => {
  test("gets the read index from the leader after a heartbeat round", () => {
    const { state, nowMs } = settled();
    receiveFrom(state, c, 1, { type: "readIndexRequest", requestId: 7 }, nowMs);
    const effects = receiveFrom(state, b, 1, heartbeatAck(2, 1), nowMs);
    expect(sentMessages(effects)).toMatchObject([
      { to: "c", body: { type: "readIndexResponse", requestId: 7, index: 1 } },
    ]);
  });

  test("forwards a read to its leader and answers with the leader's index", () => {
    const state = followerOf(b, 1, 0);
    expect(sentMessages(read(state, 10, 7))).toMatchObject([
      { to: "b", body: { type: "readIndexRequest", requestId: 7 } },
    ]);
    const effects = receiveFrom(state, b, 1, { type: "readIndexResponse", requestId: 7, index: 4 }, 11);
    expect(effects).toContainEqual({ type: "answer", requestId: 7, answer: { type: "readAt", index: 4 } });
  });

  test("refuses a read when it knows no leader", () => {
    expect(answers(read(follower(), 1, 7))).toEqual(["notLeader"]);
  });
});
