/**
 * The leader limits the rate at which a learner catches up, to protect the voters. The limit still lets the learner
 * catch up with a log that keeps growing.
 */
import { describe, expect, test } from "vitest";
import type { Effect } from "../../../../src/lib/raft/core/effect.ts";
import { type Entry, entryBytes } from "../../../../src/lib/raft/core/entry.ts";
import { lastPosition } from "../../../../src/lib/raft/core/log.ts";
import { LEARNER_BATCH_BYTES_MAX } from "../../../../src/lib/raft/core/replication.ts";
import type { ServerState } from "../../../../src/lib/raft/core/state.ts";
import { deadlineMs } from "../../../../src/lib/raft/core/turn.ts";
import type { Member } from "../../../../src/lib/raft/core/types.ts";
import { a, appendAck, appendRefusal, b, c, d, leader, on, persisted, receiveFrom, sentMessages } from "./unit.ts";

const ENTRIES = 400;
const COMMAND = new Uint8Array(8 * 1024);

const big = (index: number): Entry => ({ type: "command", index, term: 1, command: COMMAND });

/** Returns the entries that were sent to `to`, in order. */
const sentTo = (to: Member, effects: readonly Effect[]): Entry[] =>
  sentMessages(effects).flatMap((message) =>
    message.to === to.id && message.body.type === "appendEntries" ? message.body.entries : [],
  );

const bytesOf = (entries: readonly Entry[]): number => entries.reduce((sum, entry) => sum + entryBytes(entry), 0);

/** Returns the leader a, which has a long log and has just learned that the log of the learner d is empty. */
function learning(): { state: ServerState; nowMs: number; effects: readonly Effect[] } {
  const entries = Array.from({ length: ENTRIES }, (_, place) => big(place + 1));
  const { state, nowMs } = leader({ voters: [a, b, c], hardState: { term: 1, votedFor: null }, entries });
  persisted(state, nowMs);
  receiveFrom(state, b, state.term, appendAck(lastPosition(state.log).index), nowMs);
  on(state, { type: "changeMembers", requestId: 1, change: { type: "add", member: d } }, nowMs);
  const { index } = lastPosition(state.log);
  return { state, nowMs, effects: receiveFrom(state, d, state.term, appendRefusal(index - 1), nowMs) };
}

/**
 * Runs the leader until `untilMs`, while the learner d acknowledges each batch at once. Returns the entries that d
 * received.
 */
function catchUp(state: ServerState, fromMs: number, untilMs: number, first: readonly Effect[]): Entry[] {
  const got: Entry[] = [];
  let fresh = sentTo(d, first);
  for (let nowMs = fromMs; nowMs < untilMs; ) {
    got.push(...fresh);
    const last = fresh.at(-1);
    const effects = last === undefined ? [] : receiveFrom(state, d, state.term, appendAck(last.index), nowMs);
    fresh = sentTo(d, effects);
    if (fresh.length > 0) continue;
    nowMs = deadlineMs(state);
    if (nowMs < untilMs) fresh = sentTo(d, on(state, { type: "wake" }, nowMs));
  }
  return got;
}

describe("a learner that is catching up", () => {
  test("gets entries in small batches, at most 12 KiB per ms, even if it acknowledges each batch at once", () => {
    const { state, nowMs, effects } = learning();
    expect(bytesOf(sentTo(d, effects))).toBeLessThanOrEqual(LEARNER_BATCH_BYTES_MAX);
    const forMs = 90;
    const bytes = bytesOf(catchUp(state, nowMs, nowMs + forMs, effects));
    expect(bytes).toBeLessThanOrEqual(forMs * 12 * 1024 + LEARNER_BATCH_BYTES_MAX);
    expect(bytes).toBeGreaterThan(forMs * 11 * 1024);
  });

  test("receives the whole log, even though the leader's rate limit delays some batches", () => {
    const { state, nowMs, effects } = learning();
    // The first batch is small, so the second one follows at once. Only the third is delayed.
    const second = receiveFrom(state, d, state.term, appendAck(sentTo(d, effects).at(-1)?.index ?? 0), nowMs);
    const held = receiveFrom(state, d, state.term, appendAck(sentTo(d, second).at(-1)?.index ?? 0), nowMs);
    expect(sentTo(d, held)).toEqual([]);
    expect(deadlineMs(state)).toBeLessThanOrEqual(nowMs + LEARNER_BATCH_BYTES_MAX / (12 * 1024));
    expect(catchUp(state, nowMs, nowMs + 400, []).at(-1)?.index).toBe(lastPosition(state.log).index);
  });

  test("gets closer to the end of the log even when the log grows faster than the learner's rate limit", () => {
    const { state, nowMs, effects } = learning();
    const behind = (got: readonly Entry[]): number => lastPosition(state.log).index - (got.at(-1)?.index ?? 0);
    let got = sentTo(d, effects);
    const before = behind(got);
    for (let ms = 1; ms <= 60; ms += 1) {
      const proposals = [1, 2].map((requestId) => ({ requestId, command: COMMAND }));
      const sent = sentTo(d, on(state, { type: "propose", proposals }, nowMs + ms));
      const more = receiveFrom(state, d, state.term, appendAck((sent.at(-1) ?? got.at(-1))?.index ?? 0), nowMs + ms);
      got = [...got, ...sent, ...sentTo(d, more)];
    }
    expect(behind(got)).toBeLessThan(before - 60);
  });
});

test("the leader does not limit the rate at which a lagging voter catches up", () => {
  const entries = Array.from({ length: ENTRIES }, (_, place) => big(place + 1));
  const { state, nowMs } = leader({ voters: [a, b, c], hardState: { term: 1, votedFor: null }, entries });
  persisted(state, nowMs);
  let sent = sentTo(c, receiveFrom(state, c, state.term, appendRefusal(ENTRIES), nowMs));
  // No time passes in this loop, so a rate limit would hold the batches back. Instead, each acknowledgement lets the
  // leader send the voter a larger batch.
  for (let acks = 0; acks < 4; acks++)
    sent = sentTo(c, receiveFrom(state, c, state.term, appendAck(sent.at(-1)?.index ?? 0), nowMs));
  expect(bytesOf(sent)).toBeGreaterThan(2 * LEARNER_BATCH_BYTES_MAX);
});
