/** §5.3 and Figure 2 of the Raft paper: one test for each rule of AppendEntries, on the follower and on the leader. */
import { describe, expect, test } from "vitest";
import type { Effect } from "../../../../src/lib/raft/core/effect.ts";
import {
  append,
  configurationOf,
  recordPendingWrite,
  recoveredLog,
  truncateFrom,
  confirmWrites as wroteLog,
} from "../../../../src/lib/raft/core/log.ts";
import { IN_FLIGHT_MESSAGES_MAX } from "../../../../src/lib/raft/core/progress.ts";
import { UNCOMMITTED_ENTRIES_MAX } from "../../../../src/lib/raft/core/propose.ts";
import type { ServerState } from "../../../../src/lib/raft/core/state.ts";
import { configurationOfVoters } from "../../../../src/lib/raft/core/types.ts";
import {
  a,
  answers,
  appendAck,
  appendEntries,
  appendRefusal,
  b,
  c,
  command,
  follower,
  followerOf,
  heartbeat,
  heartbeatAck,
  held,
  leader,
  logOf,
  member,
  messages,
  NO_LOG,
  on,
  persisted,
  readRound,
  receiveFrom,
  sentMessages,
} from "./unit.ts";

const at = (index: number, term: number) => ({ index, term });
const terms = ({ log }: ServerState): number[] => log.entries.map(({ term }) => term);
const applied = (effects: readonly Effect[]): number[] =>
  effects.flatMap((effect) => (effect.type === "apply" ? effect.entries.map(({ index }) => index) : []));
const propose = (state: ServerState, nowMs: number, ...texts: string[]): Effect[] =>
  on(
    state,
    {
      type: "propose",
      proposals: texts.map((text, place) => ({ requestId: place, command: new TextEncoder().encode(text) })),
    },
    nowMs,
  );

describe("Figure 2, AppendEntries, receiver", () => {
  test("rule 1: a request of an older term is refused, and changes nothing", () => {
    const state = followerOf(b, 5, 0, { entries: logOf(1) });
    const effects = receiveFrom(state, c, 4, appendEntries(at(1, 1), [command(2, 4)]), 10);
    expect(messages(effects)).toMatchObject([{ to: "c", term: 5, body: { type: "appendRefusal" } }]);
    expect(terms(state)).toEqual([1]);
  });

  test.each([
    ["has no entry at prev", [1], at(3, 2), at(1, 1)],
    ["has an entry of another term there", [1, 1, 1], at(3, 2), at(3, 1)],
    ["has a run of a newer term there: the hint skips all of it", [1, 3, 3, 3], at(4, 2), at(1, 1)],
  ])("rule 2: a request is refused when the follower %s", (_, own, prev, hint) => {
    const state = followerOf(b, 5, 0, { entries: logOf(...own) });
    const effects = receiveFrom(state, b, 5, appendEntries(prev, [command(prev.index + 1, 5)]), 10);
    expect(messages(effects)).toMatchObject([{ body: appendRefusal(prev.index, hint) }]);
    expect(terms(state)).toEqual(own);
    expect(state.verifiedIndex).toBe(0);
  });

  test("rule 3: an entry that conflicts is deleted, with all that follow it", () => {
    const state = followerOf(b, 5, 0, { entries: logOf(1, 2, 2, 2) });
    const effects = receiveFrom(state, b, 5, appendEntries(at(1, 1), [command(2, 4)]), 10);
    expect(terms(state)).toEqual([1, 4]);
    expect(effects).toContainEqual(expect.objectContaining({ type: "persist", entries: [command(2, 4)] }));
  });

  test("rule 3: a delayed request for entries that are already in the log truncates nothing", () => {
    const state = followerOf(b, 5, 0, { entries: logOf(1, 5, 5) });
    const effects = receiveFrom(state, b, 5, appendEntries(at(1, 1), [command(2, 5)]), 10);
    expect(terms(state)).toEqual([1, 5, 5]);
    expect(messages(effects)).toMatchObject([{ body: appendAck(2) }]);
  });

  test("rule 3: a request that would overwrite a committed entry throws", () => {
    const state = followerOf(b, 5, 0, { entries: logOf(1, 1) });
    receiveFrom(state, b, 5, appendEntries(at(2, 1), [], 2), 10);
    expect(() => receiveFrom(state, b, 5, appendEntries(at(1, 1), [command(2, 5)]), 11)).toThrow("committedIsKept");
  });

  test("rule 4: the follower appends the entries that it lacks, and acknowledges them once they are on disk", () => {
    const state = followerOf(b, 5, 0);
    const effects = receiveFrom(state, b, 5, appendEntries(NO_LOG, [command(1, 5), command(2, 5)]), 10);
    expect(sentMessages(effects)).toEqual([]);
    expect(held(effects)).toMatchObject([{ to: "b", body: appendAck(2) }]);
  });

  test("rule 4: a repeated request is not acknowledged until the first one's write completes", () => {
    const state = followerOf(b, 5, 0);
    const request = appendEntries(NO_LOG, [command(1, 5)]);
    receiveFrom(state, b, 5, request, 10);
    expect(sentMessages(receiveFrom(state, b, 5, request, 11))).toEqual([]);
    persisted(state, 12);
    expect(sentMessages(receiveFrom(state, b, 5, request, 13))).toMatchObject([{ body: appendAck(1) }]);
  });

  test("rule 5: commitIndex follows the leader's commitIndex, but only up to the last entry that the request shows to match", () => {
    const state = followerOf(b, 5, 0, { entries: logOf(1, 1, 1) });
    expect(applied(receiveFrom(state, b, 5, appendEntries(at(2, 1), [], 9), 10))).toEqual([1, 2]);
    expect(state.commitIndex).toBe(2);
    receiveFrom(state, b, 5, appendEntries(at(2, 1), [], 1), 11);
    expect(state.commitIndex).toBe(2);
  });

  test("the follower applies committed entries only once they are on its own disk", () => {
    const state = followerOf(b, 5, 0);
    expect(applied(receiveFrom(state, b, 5, appendEntries(NO_LOG, [command(1, 5)], 1), 10))).toEqual([]);
    expect(state.commitIndex).toBe(1);
    expect(applied(persisted(state, 11))).toEqual([1]);
  });
});

describe("verifiedIndex (how far a follower's log is known to match the leader's)", () => {
  test("limits how far a heartbeat can advance the follower's commitIndex", () => {
    const state = followerOf(b, 5, 0, { entries: logOf(1, 1) });
    receiveFrom(state, b, 5, heartbeat(2, 2), 10);
    expect(state.commitIndex).toBe(0);
    receiveFrom(state, b, 5, appendEntries(at(1, 1)), 11);
    receiveFrom(state, b, 5, heartbeat(3, 2), 12);
    expect(state.commitIndex).toBe(1);
  });

  test("is reset in a new term, so the new leader's heartbeat commits nothing", () => {
    const state = followerOf(b, 5, 0, { entries: logOf(1, 5) });
    receiveFrom(state, b, 5, appendEntries(at(2, 5)), 10);
    expect(state.verifiedIndex).toBe(2);
    const effects = receiveFrom(state, c, 6, heartbeat(1, 2), 2000);
    expect(state).toMatchObject({ verifiedIndex: 0, commitIndex: 0 });
    expect(messages(effects)).toMatchObject([{ body: { type: "heartbeatAck", verifiedIndex: 0, matchIndex: 0 } }]);
  });

  test("advances as soon as entries are received, while the reported matchIndex waits for the disk", () => {
    const state = followerOf(b, 5, 0);
    receiveFrom(state, b, 5, appendEntries(NO_LOG, [command(1, 5)]), 10);
    expect(messages(receiveFrom(state, b, 5, heartbeat(2), 11))).toMatchObject([{ body: heartbeatAck(2, 1, 0) }]);
  });
});

describe("disk writes and log truncation", () => {
  test("a write that completes after its entries were overwritten does not advance durableIndex", () => {
    const log = recoveredLog(NO_LOG, configurationOfVoters([a]), []);
    append(log, [command(1, 1)]);
    recordPendingWrite(log, 1);
    truncateFrom(log, 1);
    append(log, [command(1, 2)]);
    recordPendingWrite(log, 2);
    wroteLog(log, 1);
    expect(log.durableIndex).toBe(0);
    truncateFrom(log, 1);
    append(log, [command(1, 1)]);
    recordPendingWrite(log, 3);
    wroteLog(log, 2);
    expect(log.durableIndex).toBe(0);
    wroteLog(log, 3);
    expect(log.durableIndex).toBe(1);
  });

  test("an entry that is written, overwritten and written again does not count as durable when only the first write has completed", () => {
    const log = recoveredLog(NO_LOG, configurationOfVoters([a]), []);
    [1, 2, 1].forEach((term, place) => {
      if (place > 0) truncateFrom(log, 1);
      append(log, [command(1, term)]);
      recordPendingWrite(log, place + 1);
    });
    wroteLog(log, 1);
    expect(log.durableIndex).toBe(0);
  });

  test("truncating a configuration entry restores the previous configuration", () => {
    const log = recoveredLog(NO_LOG, configurationOfVoters([a]), []);
    append(log, [{ type: "configuration", index: 1, term: 1, configuration: configurationOfVoters([a, b]) }]);
    expect(configurationOf(log).voters).toEqual([a, b]);
    truncateFrom(log, 1);
    expect(configurationOf(log).voters).toEqual([a]);
  });
});

describe("§5.3: the leader", () => {
  test("begins its term with a no-op entry, and sends the entry before its own disk has stored it (§8)", () => {
    const { effects } = leader();
    expect(sentMessages(effects).slice(1)).toMatchObject(
      ["b", "c"].map((to) => ({ to, body: { prev: NO_LOG, entries: [{ type: "noOp", index: 1, term: 1 }] } })),
    );
  });

  test("counts its own copy of an entry towards the majority only once that copy is on disk", () => {
    const { state, nowMs } = leader();
    receiveFrom(state, b, 1, appendAck(1), nowMs);
    expect(state.commitIndex).toBe(0);
    persisted(state, nowMs);
    expect(state.commitIndex).toBe(1);
  });

  test("commits in a single-server cluster once the entry is durable", () => {
    const { state, nowMs } = leader({ voters: [a] });
    const effects = persisted(state, nowMs);
    expect(state.commitIndex).toBe(1);
    expect(applied(effects)).toEqual([1]);
  });

  test("ignores an acknowledgement from a non-member, from a member's id with a different data folder, or for an index beyond its own log", () => {
    const { state, nowMs } = leader();
    persisted(state, nowMs);
    receiveFrom(state, member("b", "b-disk-2"), 1, appendAck(1), nowMs);
    receiveFrom(state, member("x"), 1, appendAck(1), nowMs);
    receiveFrom(state, b, 1, appendAck(2), nowMs);
    expect(state.commitIndex).toBe(0);
  });

  test("§5.4.2: commits by counting replicas only for entries of its own term, which commits the earlier entries too", () => {
    const { state, nowMs } = leader({ entries: logOf(2), hardState: { term: 3, votedFor: null } });
    persisted(state, nowMs);
    receiveFrom(state, b, 4, appendAck(1), nowMs);
    receiveFrom(state, c, 4, appendAck(1), nowMs);
    expect(state.commitIndex).toBe(0);
    expect(applied(receiveFrom(state, b, 4, appendAck(2), nowMs))).toEqual([1, 2]);
  });

  test("moves nextIndex back to the index that the follower's refusal suggests, but never below matchIndex", () => {
    const { state, nowMs } = leader({ entries: logOf(1, 2, 2, 4), hardState: { term: 5, votedFor: null } });
    const again = sentMessages(receiveFrom(state, b, 6, appendRefusal(4, at(4, 1)), nowMs));
    expect(again).toMatchObject([{ to: "b", body: { type: "appendEntries", prev: at(1, 1) } }]);
    receiveFrom(state, b, 6, appendAck(5), nowMs);
    expect(sentMessages(receiveFrom(state, b, 6, appendRefusal(4, NO_LOG), nowMs))).toEqual([]);
  });

  test("reports a follower that has lost acknowledged entries, and sends those entries again", () => {
    const { state, nowMs } = leader({ entries: logOf(1, 1, 1), hardState: { term: 1, votedFor: null } });
    const { term } = state;
    persisted(state, nowMs);
    receiveFrom(state, b, term, appendAck(4), nowMs);
    propose(state, nowMs, "x");
    // Follower b has restarted. Its heartbeat answer reports no matching entries, although it had acknowledged entry 4.
    on(state, { type: "wake" }, nowMs + 100);
    expect(sentMessages(receiveFrom(state, b, term, heartbeatAck(2, 0), nowMs + 101))).toMatchObject([
      { body: { prev: at(4, term) } },
    ]);
    const effects = receiveFrom(state, b, term, appendRefusal(4, at(2, 1)), nowMs + 102);
    expect(effects).toContainEqual({ type: "reportLoss", member: "b", index: 4 });
    expect(sentMessages(effects)).toMatchObject([
      { to: "b", body: { prev: at(2, 1), entries: [{ index: 3 }, {}, { index: 5 }] } },
    ]);
    persisted(state, nowMs + 102);
    expect(state.commitIndex).toBe(4);
    receiveFrom(state, b, term, appendAck(5), nowMs + 103);
    expect(state.commitIndex).toBe(5);
  });

  test("pipelines AppendEntries up to the limit of requests in flight", () => {
    const { state, nowMs } = leader();
    receiveFrom(state, b, 1, appendAck(1), nowMs);
    let toB = 0;
    for (let count = 0; count < IN_FLIGHT_MESSAGES_MAX + 10; count += 1)
      toB += sentMessages(propose(state, nowMs, `${count}`)).filter(({ to }) => to === "b").length;
    expect(toB).toBe(IN_FLIGHT_MESSAGES_MAX);
    expect(sentMessages(receiveFrom(state, b, 1, appendAck(2), nowMs)).filter(({ to }) => to === "b")).toHaveLength(1);
  });

  test("once elected, pipelines entries at once to a follower that voted for it, but not to one that has not answered", () => {
    const { state, nowMs } = leader();
    expect(sentMessages(propose(state, nowMs, "x"))).toMatchObject([{ to: "b", body: { entries: [{ index: 2 }] } }]);
    expect(sentMessages(propose(state, nowMs, "y"))).toMatchObject([{ to: "b", body: { entries: [{ index: 3 }] } }]);
  });

  test("resends the missing entries only once when a follower refuses several pipelined requests", () => {
    const { state, nowMs } = leader({ entries: logOf(1, 1, 1), hardState: { term: 1, votedFor: null } });
    const term = state.term;
    propose(state, nowMs, "x");
    const sent = sentMessages(receiveFrom(state, b, term, appendRefusal(3, at(1, 1)), nowMs));
    expect(sent).toMatchObject([{ to: "b", body: { prev: at(1, 1), entries: [{ index: 2 }, {}, {}, { index: 5 }] } }]);
    expect(sentMessages(receiveFrom(state, b, term, appendRefusal(4, at(1, 1)), nowMs))).toEqual([]);
  });

  test("resends entries when a heartbeat's answer shows that the last request was lost", () => {
    const { state, nowMs } = leader();
    receiveFrom(state, b, 1, appendAck(1), nowMs);
    propose(state, nowMs, "lost");
    expect(sentMessages(receiveFrom(state, b, 1, heartbeatAck(1, 1), nowMs))).toEqual([]);
    on(state, { type: "wake" }, nowMs + 100);
    const again = sentMessages(receiveFrom(state, b, 1, heartbeatAck(2, 1), nowMs + 101));
    expect(again).toMatchObject([{ to: "b", body: { prev: at(1, 1), entries: [{ index: 2 }] } }]);
  });

  test("resends lost entries at most every half heartbeat interval, even when reads cause many extra heartbeats", () => {
    const { state, nowMs } = leader();
    persisted(state, nowMs);
    receiveFrom(state, b, 1, appendAck(1), nowMs);
    const againAfterMs: number[] = [];
    for (let ms = 1; ms <= 200; ms += 1)
      if (sentMessages(readRound(state, nowMs + ms)).some(({ to }) => to === "c")) againAfterMs.push(ms);
    expect(againAfterMs).toEqual([50, 100, 150, 200]);
  });

  test("takes matchIndex from a heartbeat's answer and resends nothing when only the acknowledgement of the entries was lost", () => {
    const { state, nowMs } = leader();
    persisted(state, nowMs);
    on(state, { type: "wake" }, nowMs + 100);
    expect(sentMessages(receiveFrom(state, b, 1, heartbeatAck(2, 1), nowMs + 101))).toEqual([]);
    expect(state.commitIndex).toBe(1);
  });

  test("resends nothing when a heartbeat's answer shows that the follower is still writing the entries", () => {
    const { state, nowMs } = leader();
    on(state, { type: "wake" }, nowMs + 100);
    expect(sentMessages(receiveFrom(state, b, 1, heartbeatAck(2, 1, 0), nowMs + 101))).toEqual([]);
  });

  test("sends a follower no further entries until that follower has stored the term's first AppendEntries", () => {
    const { state, nowMs } = leader();
    on(state, { type: "wake" }, nowMs + 100);
    receiveFrom(state, c, 1, heartbeatAck(2, 1, 0), nowMs + 101);
    expect(sentMessages(propose(state, nowMs + 102, "x")).map(({ to }) => to)).toEqual(["b"]);
  });

  test("accepts each proposal with the new entry's index and term, whereas a follower refuses with notLeader", () => {
    const { state, nowMs } = leader();
    expect(answers(propose(state, nowMs, "x", "y"))).toEqual(["accepted at 2:t1", "accepted at 3:t1"]);
    expect(answers(propose(follower(), 1, "x"))).toEqual(["notLeader"]);
  });

  test("refuses new commands while too many are uncommitted, and accepts commands again after a commit", () => {
    const { state, nowMs } = leader();
    const many = Array.from({ length: UNCOMMITTED_ENTRIES_MAX }, (_, place) => `${place}`);
    expect(answers(propose(state, nowMs, ...many)).at(-1)).toBe("overloaded");
    persisted(state, nowMs);
    receiveFrom(state, b, 1, appendAck(UNCOMMITTED_ENTRIES_MAX), nowMs);
    expect(answers(propose(state, nowMs, "x"))).toEqual([`accepted at ${UNCOMMITTED_ENTRIES_MAX + 1}:t1`]);
  });

  test("counts zero uncommitted bytes once everything is committed, including entries of earlier leaders", () => {
    const { state, nowMs } = leader({ entries: logOf(1, 1), hardState: { term: 1, votedFor: null } });
    propose(state, nowMs, "x");
    persisted(state, nowMs);
    receiveFrom(state, b, 2, appendAck(4), nowMs);
    expect(state).toMatchObject({ commitIndex: 4, role: { uncommittedBytes: 0 } });
  });
});
