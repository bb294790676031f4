/**
 * Figure 2 of the paper, box by box. The table says which file tests each box.
 *
 *   State, persistent            paper-5.1-terms, paper-5.2-votes, paper-5.3-replication (4),
 *                                paper-5.5-crashes (thesis 3.8)
 *   State, volatile              here
 *   State, of leaders            here
 *   AppendEntries, receiver 1-5  paper-5.3-replication
 *   RequestVote, receiver 1-2    paper-5.1-terms (1), paper-5.2-votes and paper-5.4.1-restriction (2)
 *   Rules, all servers           paper-5.1-terms (terms), here (apply)
 *   Rules, followers             paper-5.2-elections, here (respond)
 *   Rules, candidates            paper-5.2-elections, paper-5.2-votes
 *   Rules, leaders               paper-5.2-elections (heartbeats),
 *                                test/lib/raft/driver/clients ("respond after entry applied"), here
 *
 * Figure 3's properties are checked by the lab (cluster-invariants, log-invariants) after every step of every
 * history. §5.6 is in timing.
 */
import { describe, expect, test } from "vitest";
import type { Effect } from "../../../../src/lib/raft/core/effect.ts";
import type { Progress } from "../../../../src/lib/raft/core/progress.ts";
import type { ServerState } from "../../../../src/lib/raft/core/state.ts";
import {
  a,
  appendAck,
  appendEntries,
  appendRefusal,
  b,
  c,
  command,
  d,
  e,
  followerOf,
  heartbeat,
  heartbeatAck,
  leader,
  logOf,
  messages,
  NO_LOG,
  on,
  persisted,
  preVoteRequest,
  receiveFrom,
  sentMessages,
  timeoutNow,
  voteRequest,
} from "./unit.ts";

const at = (index: number, term: number) => ({ index, term });
const handed = (effects: readonly Effect[]): number[] =>
  effects.flatMap((effect) => (effect.type === "apply" ? effect.entries.map(({ index }) => index) : []));

function progressOf({ role }: ServerState, id: string): Progress {
  const progress = role.name === "leader" ? role.progress.get(id) : undefined;
  if (progress === undefined) throw new Error(`nothing is known of ${id}`);
  return progress;
}

const propose = (state: ServerState, nowMs: number, ...texts: string[]): Effect[] =>
  on(
    state,
    {
      type: "propose",
      proposals: texts.map((text, requestId) => ({ requestId, command: new TextEncoder().encode(text) })),
    },
    nowMs,
  );

describe("Figure 2, State, volatile on all servers", () => {
  test("lastApplied: each committed entry is applied once and in order, even when requests are repeated", () => {
    const state = followerOf(b, 5, 0);
    const seen: number[] = [];
    const request = (prev: number, count: number, commit: number) =>
      appendEntries(
        prev === 0 ? NO_LOG : at(prev, 5),
        Array.from({ length: count }, (_, place) => command(prev + 1 + place, 5)),
        commit,
      );
    for (const body of [
      request(0, 3, 2),
      request(0, 3, 2),
      request(3, 2, 1),
      heartbeat(2, 5),
      request(1, 2, 9),
      heartbeat(3, 3),
    ])
      seen.push(...handed(receiveFrom(state, b, 5, body, 10)), ...handed(persisted(state, 10)));
    on(state, { type: "applied", index: 2 }, 11);
    seen.push(...handed(on(state, { type: "applied", index: 1 }, 12)));
    expect(seen).toEqual([1, 2, 3, 4, 5]);
    expect(state).toMatchObject({ commitIndex: 5, applyingIndex: 5, appliedIndex: 2 });
  });

  test("commitIndex starts at 0, whatever the log holds", () => {
    const state = followerOf(b, 5, 0, { entries: logOf(1, 1, 5) });
    expect(state).toMatchObject({ commitIndex: 0, appliedIndex: 0 });
  });

  test("verifiedIndex (how far the log is known to match the leader's) is reset to 0 when a server campaigns in a new term", () => {
    const state = followerOf(b, 5, 0, { entries: logOf(1, 5) });
    receiveFrom(state, b, 5, appendEntries(at(2, 5)), 10);
    receiveFrom(state, b, 5, timeoutNow, 11);
    expect(state).toMatchObject({ term: 6, verifiedIndex: 0 });
    receiveFrom(state, c, 6, heartbeat(1, 2), 12);
    expect(state.commitIndex).toBe(0);
  });
});

describe("Figure 2, State, volatile on leaders", () => {
  test("a new leader sets each follower's nextIndex to its own last index + 1, and matchIndex to 0", () => {
    const { state, effects } = leader({ entries: logOf(1, 1, 2), hardState: { term: 2, votedFor: null } });
    expect(progressOf(state, "c")).toMatchObject({ matchIndex: 0, nextIndex: 4 });
    // b voted for the leader, so the leader pipelines to it, and its nextIndex is already past the no-op.
    expect(progressOf(state, "b")).toMatchObject({ matchIndex: 0, nextIndex: 5 });
    expect(sentMessages(effects).filter(({ body }) => body.type === "appendEntries")).toMatchObject(
      ["b", "c"].map((to) => ({ to, body: { prev: at(3, 2), entries: [{ index: 4 }] } })),
    );
  });

  test("the progress of each follower is reinitialized after each election", () => {
    const { state, nowMs } = leader();
    persisted(state, nowMs);
    receiveFrom(state, b, 1, appendAck(1), nowMs);
    receiveFrom(state, c, 5, heartbeat(1), nowMs + 1);
    receiveFrom(state, c, 5, timeoutNow, nowMs + 2);
    persisted(state, nowMs + 3);
    receiveFrom(state, b, 6, { type: "voteResponse", granted: true, early: true }, nowMs + 4);
    expect(state.role.name).toBe("leader");
    expect(progressOf(state, "c")).toMatchObject({ matchIndex: 0, nextIndex: 2 });
  });

  test("matchIndex increases monotonically: a delayed answer does not lower it", () => {
    const { state, nowMs } = leader();
    persisted(state, nowMs);
    receiveFrom(state, b, 1, appendAck(1), nowMs);
    propose(state, nowMs, "x", "y");
    receiveFrom(state, b, 1, appendAck(3), nowMs);
    for (const late of [appendAck(2), appendAck(0), heartbeatAck(1, 1), appendRefusal(2)])
      receiveFrom(state, b, 1, late, nowMs);
    expect(progressOf(state, "b")).toMatchObject({ matchIndex: 3, nextIndex: 4 });
  });
});

describe("Figure 2, Rules for followers", () => {
  test.each([
    ["a PreVote request", preVoteRequest(6), "preVoteResponse"],
    ["a vote request", voteRequest(), "voteResponse"],
    ["a heartbeat", heartbeat(2), "heartbeatAck"],
    ["AppendEntries that fit", appendEntries(NO_LOG, [command(1, 5)]), "appendAck"],
    ["AppendEntries that do not fit", appendEntries(at(4, 5)), "appendRefusal"],
  ])('"respond to RPCs from candidates and leaders": a follower answers %s', (_, request, type) => {
    const state = followerOf(b, 5, 0);
    expect(messages(receiveFrom(state, b, 5, request, 10))).toMatchObject([{ to: "b", term: 5, body: { type } }]);
  });
});

describe("Figure 2, Rules for leaders", () => {
  test('"if command received from client: append entry to local log", and write it in the same step', () => {
    const { state, nowMs } = leader();
    const effects = propose(state, nowMs, "x");
    expect(effects).toContainEqual(
      expect.objectContaining({ type: "persist", entries: [expect.objectContaining({ index: 2, term: 1 })] }),
    );
  });

  test('"if last log index >= nextIndex for a follower: send AppendEntries with log entries starting at nextIndex"', () => {
    const { state, nowMs } = leader();
    receiveFrom(state, b, 1, appendAck(1), nowMs);
    expect(sentMessages(propose(state, nowMs, "x"))).toMatchObject([
      { to: "b", body: { prev: at(1, 1), entries: [{ index: 2 }] } },
    ]);
    expect(sentMessages(propose(state, nowMs, "y"))).toMatchObject([
      { to: "b", body: { prev: at(2, 1), entries: [{ index: 3 }] } },
    ]);
  });

  test('"if successful: update nextIndex and matchIndex for follower"', () => {
    const { state, nowMs } = leader();
    propose(state, nowMs, "x");
    const effects = receiveFrom(state, c, 1, appendAck(1), nowMs);
    expect(progressOf(state, "c").matchIndex).toBe(1);
    expect(sentMessages(effects)).toMatchObject([{ to: "c", body: { prev: at(1, 1), entries: [{ index: 2 }] } }]);
  });

  test('"if AppendEntries fails because of log inconsistency: decrement nextIndex and retry", until it matches', () => {
    const { state, nowMs } = leader({ entries: logOf(1, 2, 3), hardState: { term: 3, votedFor: null } });
    let prevIndex = 3;
    for (const hint of [at(2, 2), at(1, 1), NO_LOG]) {
      const [again] = sentMessages(receiveFrom(state, b, 4, appendRefusal(prevIndex, hint), nowMs));
      expect(again).toMatchObject({ to: "b", body: { prev: hint } });
      prevIndex = hint.index;
    }
    receiveFrom(state, b, 4, appendAck(4), nowMs);
    expect(progressOf(state, "b")).toMatchObject({ matchIndex: 4, nextIndex: 5, mode: "stream" });
  });

  test('"if there exists an N > commitIndex, a majority of matchIndex[i] >= N, and log[N].term == currentTerm": commit the highest N', () => {
    const { state, nowMs } = leader({ voters: [a, b, c, d, e] });
    propose(state, nowMs, "2", "3", "4", "5");
    persisted(state, nowMs);
    receiveFrom(state, b, 1, appendAck(4), nowMs);
    expect(state.commitIndex).toBe(0);
    receiveFrom(state, c, 1, appendAck(3), nowMs);
    expect(state.commitIndex).toBe(3);
    receiveFrom(state, d, 1, appendAck(2), nowMs);
    receiveFrom(state, e, 1, appendAck(5), nowMs);
    expect(state.commitIndex).toBe(4);
  });

  test("followers learn of a commit with the next AppendEntries or heartbeat", () => {
    const { state, nowMs } = leader();
    persisted(state, nowMs);
    receiveFrom(state, b, 1, appendAck(1), nowMs);
    expect(sentMessages(propose(state, nowMs, "x"))).toMatchObject([{ to: "b", body: { commitIndex: 1 } }]);
    expect(sentMessages(on(state, { type: "wake" }, nowMs + 100))).toMatchObject([
      { body: { type: "heartbeat", commitIndex: 1 } },
    ]);
  });
});
