/**
 * How far a follower is, as its leader sees it: arithmetic alone, no messages.
 *
 * Laws: matchIndex never goes back within a leadership, unless the follower has lost what it had acknowledged; nextIndex is
 * always in [matchIndex + 1, lastIndex + 1]; what is in flight is bounded in messages and bytes, so a slow follower costs
 * neither memory nor the others' time; a learner is caught up at a pace.
 *
 * A follower is first *probed*: one message at a time, until one of them matches. Then entries are *streamed* to it before
 * its answers come. If something was lost, it is probed again. Where the log no longer holds what it needs, it gets a
 * *snapshot*. Who has just voted for the leader most likely has its log, and is streamed to from the beginning: what clients ask
 * of a new leader need not wait until its no-op has been answered.
 */
import type { MemberStatus } from "./message.ts";
import { restartWindow, type SendWindow, timeData, windowBytes } from "./send-window.ts";
import type { Index, LogPosition, Member } from "./types.ts";

export type ProgressMode = "probe" | "stream" | "snapshot";

interface InFlight {
  readonly lastIndex: Index;
  readonly bytes: number;
}

export interface Progress {
  /** Whose: another incarnation starts anew. */
  readonly member: Member;
  mode: ProgressMode;
  /** Known to be durable there, and the same as here. */
  matchIndex: Index;
  /** What is sent next. */
  nextIndex: Index;
  /** Sent and not answered, oldest first. */
  inFlight: InFlight[];
  inFlightBytes: number;
  /** While a snapshot is sent: which, and how much of it is known to be there. */
  snapshot: { readonly last: LogPosition; offset: number } | null;
  /** The heartbeat round before which the last AppendEntries was sent: a later round that is answered overtook nothing. */
  sentInRound: number;
  /** When that was, or when the last piece of a snapshot was sent. */
  sentAtMs: number;
  /** The newest heartbeat round that it answered; 0: none. */
  answeredRound: number;
  /** When that round was *sent*; the leader's election at first. */
  answeredMs: number;
  /** As it said last. */
  priority: number;
  /** From its latest heartbeat acknowledgement. Absent if it has not answered yet, or runs version 0.1. */
  status?: MemberStatus;
  /** A learner gets no entries before this. */
  paceUntilMs: number;
  /** The growth of the log up to here is accounted for; between two entries at times. */
  pacedToIndex: number;
  /** Limits the bytes in flight. `replicate` adds it before anything is sent (see `ServerState.sizesWindows`). */
  window?: SendWindow;
}

export const IN_FLIGHT_MESSAGES_MAX = 64;

export const newProgress = (
  member: Member,
  lastIndex: Index,
  nowMs: number,
  mode: "probe" | "stream" = "probe",
): Progress => ({
  member,
  mode,
  matchIndex: 0,
  nextIndex: lastIndex + 1,
  inFlight: [],
  inFlightBytes: 0,
  snapshot: null,
  sentInRound: 0,
  sentAtMs: Number.NEGATIVE_INFINITY,
  answeredRound: 0,
  answeredMs: nowMs,
  priority: 0,
  paceUntilMs: Number.NEGATIVE_INFINITY,
  pacedToIndex: lastIndex,
});

/** Whether another AppendEntries may be sent now. */
export function maySend(progress: Progress): boolean {
  switch (progress.mode) {
    case "probe":
      return progress.inFlight.length === 0;
    case "stream":
      return progress.inFlight.length < IN_FLIGHT_MESSAGES_MAX && progress.inFlightBytes < windowBytes(progress.window);
    case "snapshot":
      return false;
  }
}

export function recordSent(progress: Progress, lastIndex: Index, bytes: number, round: number, nowMs: number): void {
  progress.inFlight.push({ lastIndex, bytes });
  progress.inFlightBytes += bytes;
  progress.sentInRound = round;
  progress.sentAtMs = nowMs;
  if (progress.window !== undefined)
    timeData(progress.window, { end: lastIndex, bytes: progress.inFlightBytes, round, sentAtMs: nowMs });
  if (progress.mode === "stream") progress.nextIndex = lastIndex + 1;
}

/** All up to `matchIndex` is durable there. */
export function recordMatch(progress: Progress, matchIndex: Index): void {
  while (progress.inFlight[0] !== undefined && progress.inFlight[0].lastIndex <= matchIndex) {
    progress.inFlightBytes -= progress.inFlight[0].bytes;
    progress.inFlight.shift();
  }
  progress.matchIndex = Math.max(progress.matchIndex, matchIndex);
  progress.nextIndex = Math.max(progress.nextIndex, progress.matchIndex + 1);
  if (progress.mode === "probe") startStream(progress);
}

/** It no longer has all that it had acknowledged, but at most this. */
export function lowerMatchIndex(progress: Progress, matchIndex: Index): void {
  progress.matchIndex = matchIndex;
}

/** What a learner gains on the log, beyond what the log itself grows by. */
const LEARNER_BYTES_PER_MS = 12 * 1024;

/**
 * Nobody waits for a learner, and all share its leader, network and disks: it is sent what it lacks at a pace that leaves the
 * others theirs. But twice what the log has grown by meanwhile is always sent, or it might never catch up.
 */
export function pace(progress: Progress, count: number, bytes: number, lastIndex: Index, nowMs: number): void {
  const free = Math.min(count, 2 * (lastIndex - progress.pacedToIndex));
  const gained = count === 0 ? 0 : (bytes * (count - free)) / count;
  progress.paceUntilMs = Math.max(nowMs, progress.paceUntilMs) + gained / LEARNER_BYTES_PER_MS;
  progress.pacedToIndex += free / 2;
}

function startStream(progress: Progress): void {
  progress.mode = "stream";
  progress.snapshot = null;
  progress.nextIndex = progress.matchIndex + 1;
  clearInFlight(progress);
}

function clearInFlight(progress: Progress): void {
  progress.inFlight = [];
  progress.inFlightBytes = 0;
  if (progress.window !== undefined) progress.window.data = null;
}

/** The log no longer holds what it needs. */
export function startSnapshot(progress: Progress, last: LogPosition): void {
  progress.mode = "snapshot";
  progress.snapshot = { last, offset: 0 };
  clearInFlight(progress);
}

/** Ask again from `nextIndex` on, never at or below what has matched. */
export function probeFrom(progress: Progress, nextIndex: Index): void {
  progress.mode = "probe";
  progress.snapshot = null;
  progress.nextIndex = Math.max(nextIndex, progress.matchIndex + 1);
  clearInFlight(progress);
  if (progress.window !== undefined) restartWindow(progress.window);
}
