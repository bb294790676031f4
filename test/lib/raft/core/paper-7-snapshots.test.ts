/**
 * §7 and Figure 13: log compaction, one test per rule. test/lib/raft/driver/snapshots covers how chunks are assembled
 * on disk. The scripts snapshot.txt and snapshot-conflict.txt cover lost chunks and resumed transfers.
 */
import { describe, expect, test } from "vitest";
import type { Effect } from "../../../../src/lib/raft/core/effect.ts";
import type { Body } from "../../../../src/lib/raft/core/message.ts";
import { configurationIn, type ServerState, TRAILING_ENTRIES } from "../../../../src/lib/raft/core/state.ts";
import { configurationOfVoters, type LogPosition, type SnapshotMeta } from "../../../../src/lib/raft/core/types.ts";
import {
  a,
  appendAck,
  appendEntries,
  b,
  c,
  command,
  d,
  e,
  follower,
  followerOf,
  heartbeat,
  heartbeatAck,
  held,
  leader,
  logOf,
  messages,
  on,
  persisted,
  readRound,
  receiveFrom,
  sentMessages,
} from "./unit.ts";

const at = (index: number, term: number): LogPosition => ({ index, term });
const meta = (last: LogPosition): SnapshotMeta => ({
  last,
  configuration: configurationOfVoters([a, b, c, d, e]),
  bytes: 10,
});
const chunk = (last: LogPosition, offset = 0): Body => {
  const { configuration, bytes: totalBytes } = meta(last);
  return { type: "installSnapshot", last, configuration, totalBytes, offset, data: new Uint8Array(5) };
};
const received = (state: ServerState, last: LogPosition, nowMs = 10): Effect[] =>
  on(state, { type: "snapshotReceived", snapshot: meta(last) }, nowMs);
const typesOf = (effects: readonly Effect[]): string[] => effects.map(({ type }) => type);
const installedUpTo = (lastIndex: number) => ({ type: "snapshotAck", lastIndex, offset: 0, installed: true });

describe("Figure 13, InstallSnapshot, receiver", () => {
  test("rule 1: a chunk of an older term is not saved, and its sender is not taken as leader", () => {
    const state = followerOf(b, 5, 0);
    expect(typesOf(receiveFrom(state, c, 4, chunk(at(9, 4)), 10))).not.toContain("saveSnapshotChunk");
    expect(state).toMatchObject({ term: 5, role: { leader: b } });
    expect(messages(receiveFrom(state, c, 4, heartbeat(1), 10))).toMatchObject([{ to: "c", term: 5 }]);
  });

  test("rules 2-4: the follower saves a chunk, and then acknowledges it with the number of bytes that it has so far", () => {
    const state = followerOf(b, 5, 0);
    const effects = receiveFrom(state, b, 5, chunk(at(9, 4)), 10);
    expect(typesOf(effects)).toContain("saveSnapshotChunk");
    expect(messages(effects)).toEqual([]);
    const saved = on(state, { type: "snapshotChunkSaved", last: at(9, 4), offset: 5 }, 11);
    expect(messages(saved)).toMatchObject([
      { to: "b", body: { type: "snapshotAck", lastIndex: 9, offset: 5, installed: false } },
    ]);
    expect(state).toMatchObject({ commitIndex: 0, verifiedIndex: 0 });
  });

  test("a chunk counts as contact with the leader", () => {
    const state = followerOf(b, 5, 0);
    receiveFrom(state, b, 5, chunk(at(9, 4)), 400);
    expect(state.leaderContactAtMs).toBe(400);
  });

  test("rule 5: the follower ignores a snapshot that is older than its latest snapshot", () => {
    const state = followerOf(b, 5, 0);
    received(state, at(9, 4));
    on(state, { type: "snapshotSaved", snapshot: meta(at(7, 4)) }, 11);
    expect(state.snapshot?.last).toEqual(at(9, 4));
    expect(typesOf(received(state, at(7, 4), 12))).not.toContain("restoreSnapshot");
    expect(state.commitIndex).toBe(9);
  });

  test('rule 6: "if existing log entry has same index and term as snapshot\'s last included entry, retain log entries following it and reply"', () => {
    const state = followerOf(b, 5, 0, { entries: logOf(1, 4, 4, 5) });
    const effects = receiveFrom(state, b, 5, chunk(at(3, 4)), 10);
    expect(typesOf(effects)).not.toContain("saveSnapshotChunk");
    expect(messages(effects)).toMatchObject([{ to: "b", body: installedUpTo(3) }]);
    expect(state.log.entries).toHaveLength(4);
    expect(state).toMatchObject({ commitIndex: 3, verifiedIndex: 3 });
  });

  test("rule 6: the follower keeps its log if the snapshot's last entry reaches that log while the snapshot is being saved", () => {
    const state = followerOf(b, 5, 0, { entries: logOf(1) });
    receiveFrom(state, b, 5, appendEntries(at(1, 1), [command(2, 4), command(3, 4), command(4, 5)]), 10);
    persisted(state, 10);
    const effects = received(state, at(3, 4));
    expect(typesOf(effects)).not.toContain("restoreSnapshot");
    expect(state.log.entries).toHaveLength(4);
    expect(messages(effects)).toMatchObject([{ to: "b", body: installedUpTo(3) }]);
  });

  test.each([
    ["is shorter", [1, 1]],
    ["has an entry of another term there", [1, 1, 1, 1, 1]],
  ])(
    "rule 7: the follower discards its entire log if, compared with the snapshot's last entry, the log %s",
    (_, terms) => {
      const state = followerOf(b, 5, 0, { entries: logOf(...terms) });
      const effects = received(state, at(4, 4));
      expect(state.log).toMatchObject({ base: at(4, 4), entries: [], durableIndex: 4 });
      expect(effects).toContainEqual(expect.objectContaining({ type: "persist", restartFrom: at(4, 4), entries: [] }));
      expect(state).toMatchObject({ commitIndex: 4, verifiedIndex: 4, applyingIndex: 4 });
    },
  );

  test('rule 8: "reset state machine using snapshot contents (and load snapshot\'s cluster configuration)"', () => {
    const state = followerOf(b, 5, 0);
    const effects = received(state, at(4, 4));
    expect(effects).toContainEqual({ type: "restoreSnapshot", snapshot: meta(at(4, 4)) });
    expect(configurationIn(state).voters).toEqual([a, b, c, d, e]);
    const next = receiveFrom(state, b, 5, appendEntries(at(4, 4), [command(5, 5)], 5), 11);
    expect([...next, ...persisted(state, 12)]).toContainEqual({ type: "apply", entries: [command(5, 5)] });
  });

  test("rule 8: after receiving two snapshots in quick succession, the follower resumes applying entries after the second one", () => {
    const state = followerOf(b, 5, 0);
    received(state, at(4, 4));
    persisted(state, 11);
    receiveFrom(state, b, 5, appendEntries(at(4, 4), [command(5, 5), command(6, 5), command(7, 5)], 5), 12);
    received(state, at(6, 5), 13);
    expect(state.snapshot?.last).toEqual(at(6, 5));
    expect(state).toMatchObject({ commitIndex: 6, log: { base: at(4, 4) } });
    on(state, { type: "applied", index: 6 }, 14);
    expect(state).toMatchObject({ appliedIndex: 6, applyingIndex: 6 });
    receiveFrom(state, b, 5, heartbeat(9, 7), 15);
    expect(state).toMatchObject({ commitIndex: 7, applyingIndex: 6 });
    expect(() => on(structuredClone(state), { type: "applied", index: 7 }, 15)).toThrow("appliedIsCommitted");
    expect(persisted(state, 16)).toContainEqual({ type: "apply", entries: [command(7, 5)] });
  });

  test("rule 6: a received snapshot commits the entries that it covers, even when no leader is known", () => {
    const state = follower({ entries: logOf(1, 4, 4, 5), hardState: { term: 5, votedFor: null } });
    on(state, { type: "snapshotReceived", snapshot: meta(at(3, 4)) }, 10);
    expect(state).toMatchObject({ commitIndex: 3, snapshot: { last: at(3, 4) } });
    expect(state.log.entries).toHaveLength(4);
  });

  test("the reset of the log is durable before the snapshot is acknowledged", () => {
    const state = followerOf(b, 5, 0);
    const effects = received(state, at(4, 4));
    expect(sentMessages(effects)).toEqual([]);
    expect(held(effects)).toMatchObject([{ to: "b", body: installedUpTo(4) }]);
  });

  test("after a snapshot replaces the log, the late completion of an older disk write marks no new entry as durable", () => {
    const state = followerOf(b, 5, 0);
    receiveFrom(state, b, 5, appendEntries(at(0, 0), [command(1, 5), command(2, 5)]), 10);
    const { writeId } = state;
    received(state, at(9, 4));
    receiveFrom(state, b, 5, appendEntries(at(9, 4), [command(10, 5)]), 11);
    on(state, { type: "persisted", writeId }, 12);
    expect(state.log.durableIndex).toBe(9);
  });
});

describe("§7: the leader", () => {
  /** Returns a leader of term 1 that has committed `count` entries. */
  function withCommitted(count: number): { state: ServerState; nowMs: number } {
    const { state, nowMs } = leader();
    const proposals = Array.from({ length: count - 1 }, (_, requestId) => ({ requestId, command: new Uint8Array(1) }));
    on(state, { type: "propose", proposals }, nowMs);
    persisted(state, nowMs);
    receiveFrom(state, b, 1, appendAck(count), nowMs);
    on(state, { type: "applied", index: count }, nowMs);
    expect(state.commitIndex).toBe(count);
    return { state, nowMs };
  }

  test("compacts its log once a snapshot is durable, but keeps some trailing entries for followers that lag", () => {
    const count = TRAILING_ENTRIES + 100;
    const { state, nowMs } = withCommitted(count);
    const effects = on(state, { type: "snapshotSaved", snapshot: meta(at(count, 1)) }, nowMs);
    expect(effects).toContainEqual({ type: "compactLog", base: at(100, 1) });
    expect(state.log).toMatchObject({ base: at(100, 1), durableIndex: count });
    expect(state.log.entries[0]?.index).toBe(101);
  });

  test("keeps fewer trailing entries after a compaction when the entries are large", () => {
    const { state, nowMs } = withCommitted(1);
    const proposals = Array.from({ length: 30 }, (_, requestId) => ({ requestId, command: new Uint8Array(2 ** 20) }));
    for (const count of [31, 61]) {
      on(state, { type: "propose", proposals }, nowMs);
      persisted(state, nowMs);
      receiveFrom(state, b, 1, appendAck(count), nowMs);
      on(state, { type: "applied", index: count }, nowMs);
    }
    on(state, { type: "snapshotSaved", snapshot: meta(at(61, 1)) }, nowMs);
    expect(state.log).toMatchObject({ base: at(30, 1), durableIndex: 61 });
  });

  test("does not compact a log that is shorter than the number of trailing entries that it keeps for lagging followers", () => {
    const { state, nowMs } = withCommitted(50);
    expect(typesOf(on(state, { type: "snapshotSaved", snapshot: meta(at(50, 1)) }, nowMs))).not.toContain("compactLog");
    expect(state.log.base.index).toBe(0);
  });

  /**
   * Returns a leader that has compacted its log, and has just learned from a heartbeat's answer that c has no entries.
   */
  function laggard(): { state: ServerState; nowMs: number; last: LogPosition; effects: Effect[] } {
    const count = TRAILING_ENTRIES + 100;
    const { state, nowMs } = withCommitted(count);
    on(state, { type: "snapshotSaved", snapshot: meta(at(count, 1)) }, nowMs);
    on(state, { type: "wake" }, nowMs + 100);
    const effects = receiveFrom(state, c, 1, heartbeatAck(2, 0), nowMs + 101);
    return { state, nowMs: nowMs + 101, last: at(count, 1), effects };
  }

  test("sends a snapshot to a follower that needs a compacted entry, and then continues with the entries after the snapshot", () => {
    const { state, nowMs, last, effects } = laggard();
    expect(effects).toContainEqual({ type: "sendSnapshot", to: "c", last, offset: 0 });
    on(state, { type: "propose", proposals: [{ requestId: 1, command: new Uint8Array(1) }] }, nowMs);
    const ack = { type: "snapshotAck", lastIndex: last.index, offset: 0, installed: true } as const;
    const next = receiveFrom(state, c, 1, ack, nowMs);
    expect(sentMessages(next)).toMatchObject([{ to: "c", body: { prev: last, entries: [{ index: last.index + 1 }] } }]);
  });

  test("sends a follower that is receiving a snapshot one chunk per new acknowledgement, and no log entries", () => {
    const { state, nowMs, last } = laggard();
    const ack = { type: "snapshotAck", lastIndex: last.index, offset: 5, installed: false } as const;
    expect(receiveFrom(state, c, 1, ack, nowMs)).toContainEqual({ type: "sendSnapshot", to: "c", last, offset: 5 });
    expect(typesOf(receiveFrom(state, c, 1, ack, nowMs))).not.toContain("sendSnapshot");
    const effects = on(state, { type: "propose", proposals: [{ requestId: 1, command: new Uint8Array(1) }] }, nowMs);
    expect(sentMessages(effects).map(({ to }) => to)).toEqual(["b"]);
  });

  test("resends a chunk from the follower's offset after three heartbeat rounds without progress", () => {
    const { state, nowMs, last } = laggard();
    receiveFrom(state, c, 1, { type: "snapshotAck", lastIndex: last.index, offset: 5, installed: false }, nowMs);
    const sent: (readonly [number, Effect[]])[] = [];
    for (let round = 3; round <= 5; round += 1) {
      on(state, { type: "wake" }, nowMs + 100 * (round - 2));
      const effects = receiveFrom(state, c, 1, heartbeatAck(round, 0), nowMs + 100 * (round - 2));
      sent.push([round, effects.filter(({ type }) => type === "sendSnapshot")]);
    }
    expect(sent).toEqual([
      [3, []],
      [4, []],
      [5, [{ type: "sendSnapshot", to: "c", last, offset: 5 }]],
    ]);
  });

  test("does not resend a snapshot chunk sooner when reads cause extra heartbeat rounds", () => {
    const { state, nowMs } = laggard();
    const effects = Array.from({ length: 200 }, (_, ms) => readRound(state, nowMs + ms)).flat();
    expect(typesOf(effects)).not.toContain("sendSnapshot");
    expect(typesOf(readRound(state, nowMs + 200))).toContain("sendSnapshot");
  });

  test("restarts a stalled snapshot transfer with a newer snapshot if there is one", () => {
    const { state, nowMs, last } = laggard();
    const index = last.index + 1;
    on(state, { type: "propose", proposals: [{ requestId: 1, command: new Uint8Array(1) }] }, nowMs);
    persisted(state, nowMs);
    receiveFrom(state, b, 1, appendAck(index), nowMs);
    on(state, { type: "applied", index }, nowMs);
    on(state, { type: "snapshotSaved", snapshot: meta(at(index, 1)) }, nowMs);
    for (const waitedMs of [100, 200, 300]) on(state, { type: "wake" }, nowMs + waitedMs);
    const effects = receiveFrom(state, c, 1, heartbeatAck(5, 0), nowMs + 301);
    expect(effects).toContainEqual({ type: "sendSnapshot", to: "c", last: at(index, 1), offset: 0 });
  });
});
