/**
 * The leader's record of how far each follower's log has come. This file only keeps the numbers; `replication.ts` sends
 * the messages.
 *
 * A follower is in one of three modes:
 * - *probe*: the leader sends one AppendEntries at a time until one matches. A follower returns to this mode after a
 *   loss.
 * - *stream*: the leader sends entries without waiting for acknowledgements.
 * - *snapshot*: the follower needs compacted entries and receives a snapshot.
 *
 * A server that has just voted for the leader most likely has the same log, so it starts in stream mode. The first
 * commands for a new leader then need not wait until the no-op is acknowledged.
 *
 * Invariants:
 * - `matchIndex` never decreases within a term, unless the follower has lost entries that it had acknowledged.
 * - `matchIndex` < `nextIndex` <= the leader's last index + 1.
 * - `inFlight` is bounded in messages and in bytes, so a slow follower costs neither memory nor the other followers'
 *   time. Learners are rate-limited as well.
 */

import { newWindow, restartWindow, type SendWindow, timeData, windowBytes } from "./extensions/send-window.ts";
import type { FollowerStatus } from "./message.ts";
import type { Index, LogPosition, Member } from "./types.ts";

export type ProgressMode = "probe" | "stream" | "snapshot";

interface InFlight {
  readonly lastIndex: Index;
  readonly bytes: number;
}

export interface Progress {
  /** The follower. Another incarnation of the same id gets a new record. */
  readonly member: Member;
  mode: ProgressMode;
  /** The highest index known to be durable on the follower and equal to the leader's log. */
  matchIndex: Index;
  /** The index of the next entry to send. */
  nextIndex: Index;
  /** AppendEntries that were sent and not acknowledged, oldest first. */
  inFlight: InFlight[];
  inFlightBytes: number;
  /**
   * The oldest part of `inFlight`, which the follower has received and not stored yet. Absent
   * until it has reported that.
   */
  received?: { messages: number; bytes: number };
  /** The snapshot being sent, and how many of its bytes the follower has confirmed. */
  snapshot: { readonly last: LogPosition; offset: number } | null;
  /** The latest heartbeat round when the last AppendEntries was sent. Any later round travelled behind that message. */
  sentInRound: number;
  /** When the last AppendEntries or snapshot chunk was sent. */
  sentAtMs: number;
  /** The newest heartbeat round that the follower has acknowledged, or 0. */
  answeredRound: number;
  /** When this record was created: at the election, or when the member was added. */
  readonly createdMs: number;
  /** When the follower was last known to be up, or null if it has never answered. `contact.ts` reads this. */
  answeredMs: number | null;
  /** The priority that the follower last reported. */
  priority: number;
  /** From the latest heartbeat acknowledgement. Absent if the follower has not responded yet. */
  status?: FollowerStatus;
  /** When the follower last reported a full disk. Absent if it never has. */
  diskFullAtMs?: number;
  /** A learner gets no entries before this time. */
  paceUntilMs: number;
  /** `pace` has accounted for the growth of the log up to this index, which may be fractional. */
  pacedToIndex: number;
  /** Limits the bytes in flight. */
  readonly window: SendWindow;
}

/** The most AppendEntries on the link to a follower. */
export const IN_FLIGHT_MESSAGES_MAX = 64;

/** The most that may wait in a follower's memory for its disk. */
export const UNSTORED_MAX = { messages: 4096, bytes: 8 * 1024 * 1024 };

export const messagesOnLink = ({ inFlight, received }: Progress): number => inFlight.length - (received?.messages ?? 0);
export const bytesOnLink = ({ inFlightBytes, received }: Progress): number => inFlightBytes - (received?.bytes ?? 0);

export const newProgress = (member: Member, lastIndex: Index, nowMs: number, hasVoted = false): Progress => ({
  member,
  mode: hasVoted ? "stream" : "probe",
  matchIndex: 0,
  nextIndex: lastIndex + 1,
  inFlight: [],
  inFlightBytes: 0,
  snapshot: null,
  sentInRound: 0,
  sentAtMs: Number.NEGATIVE_INFINITY,
  answeredRound: 0,
  createdMs: nowMs,
  answeredMs: hasVoted ? nowMs : null,
  priority: 0,
  paceUntilMs: Number.NEGATIVE_INFINITY,
  pacedToIndex: lastIndex,
  window: newWindow(),
});

/**
 * Records that the follower has answered a message that was *sent* at `sentAtMs`. If that time is unknown, the earliest
 * possible one counts.
 */
export function recordAnswer(progress: Progress, sentAtMs = progress.createdMs): void {
  progress.answeredMs = Math.max(progress.answeredMs ?? sentAtMs, sentAtMs);
}

/** Returns true if another AppendEntries may be sent now. */
export function maySend(progress: Progress): boolean {
  switch (progress.mode) {
    case "probe":
      return progress.inFlight.length === 0;
    case "stream":
      if (progress.inFlight.length >= UNSTORED_MAX.messages || progress.inFlightBytes >= UNSTORED_MAX.bytes)
        return false;
      return messagesOnLink(progress) < IN_FLIGHT_MESSAGES_MAX && bytesOnLink(progress) < windowBytes(progress.window);
    case "snapshot":
      return false;
  }
}

export function recordSent(progress: Progress, lastIndex: Index, bytes: number, round: number, nowMs: number): void {
  progress.inFlight.push({ lastIndex, bytes });
  progress.inFlightBytes += bytes;
  progress.sentInRound = round;
  progress.sentAtMs = nowMs;
  timeData(progress.window, { end: lastIndex, bytes: bytesOnLink(progress), round, sentAtMs: nowMs });
  if (progress.mode === "stream") progress.nextIndex = lastIndex + 1;
}

/**
 * Records that the follower has received all entries up to `index`. A slow disk then does not keep further
 * entries from its next sync.
 */
export function recordReceived(progress: Progress, index: Index): void {
  progress.received ??= { messages: 0, bytes: 0 };
  for (const { lastIndex, bytes } of progress.inFlight.slice(progress.received.messages)) {
    if (lastIndex > index) return;
    progress.received.messages += 1;
    progress.received.bytes += bytes;
  }
}

/** Records that the follower has stored all entries up to `matchIndex`. */
export function recordMatch(progress: Progress, matchIndex: Index): void {
  recordAnswer(progress);
  while (progress.inFlight[0] !== undefined && progress.inFlight[0].lastIndex <= matchIndex) {
    progress.inFlightBytes -= progress.inFlight[0].bytes;
    if (progress.received !== undefined && progress.received.messages > 0) {
      progress.received.messages -= 1;
      progress.received.bytes -= progress.inFlight[0].bytes;
    }
    progress.inFlight.shift();
  }
  progress.matchIndex = Math.max(progress.matchIndex, matchIndex);
  progress.nextIndex = Math.max(progress.nextIndex, progress.matchIndex + 1);
  if (progress.mode === "probe") startStream(progress);
}

/** Records that the follower has lost acknowledged entries, and now matches at most up to `matchIndex`. */
export function lowerMatchIndex(progress: Progress, matchIndex: Index): void {
  progress.matchIndex = matchIndex;
}

/** The rate at which a learner catches up, on top of the growth of the log. */
const LEARNER_BYTES_PER_MS = 12 * 1024;

/**
 * Rate-limits a learner after a batch. No commit waits for a learner, and it shares the leader, the network and the
 * disks with the voters, so its catch-up must leave them capacity. Twice the growth of the log is exempt from the
 * limit; otherwise the learner might never catch up.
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
  if (progress.received !== undefined) progress.received = { messages: 0, bytes: 0 };
  progress.window.data = null;
}

/** Switches to snapshot mode, because the entries that the follower needs are compacted. */
export function startSnapshot(progress: Progress, last: LogPosition): void {
  progress.mode = "snapshot";
  progress.snapshot = { last, offset: 0 };
  clearInFlight(progress);
}

/** Switches to probe mode at `nextIndex`, but never at or below `matchIndex`. */
export function probeFrom(progress: Progress, nextIndex: Index): void {
  progress.mode = "probe";
  progress.snapshot = null;
  progress.nextIndex = Math.max(nextIndex, progress.matchIndex + 1);
  clearInFlight(progress);
  restartWindow(progress.window);
}
