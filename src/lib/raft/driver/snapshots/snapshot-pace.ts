/**
 * Decides when the next snapshot is due, and how fast it must be written. This file does no I/O.
 *
 * The snapshot interval limits the log after the latest snapshot both in entries and in bytes, because
 * entries can be large. Both limits grow with the size of the snapshot, so that the snapshots' share in the
 * cost of an entry stays the same.
 *
 * The Raft paper (§7) suggests a log that is larger than the snapshot. Here the log is in memory too, so snapshots
 * come earlier: for a large state after a part of the interval, and for a small state as soon as its log would take
 * most of the node's memory.
 */
import type { Applied } from "../../ports/application.ts";

const BYTES_MIN = 64 * 1024 * 1024;
/** The average entry size that the byte limit allows for. It raises the limit when `every` is large. */
const ENTRY_BYTES = 640;
/** An early snapshot waits for a tenth of the interval, for this many entries, and for a log of twice its size. */
const EARLY = { fraction: 1 / 10, entriesMin: 10_000, timesSnapshot: 2 };
/**
 * A large state is saved when its log has reached this share of its size. Its snapshots then write four
 * times as much as the log.
 */
const LOG_SHARE = 1 / 4;
/** A snapshot is written this many times as fast as the log grows, if it can be. */
const WRITING_TIMES = 16;
/** A failed snapshot is retried after this fraction of an interval. */
const RETRY_FRACTION = 1 / 8;
/**
 * While a follower makes progress receiving a snapshot, the next snapshot waits until the log has grown by this
 * multiple of the byte limit. The entry limit does not apply, because the number of entries says nothing about how long
 * the transfer takes.
 */
const SENT_TIMES = 4;
/** If snapshots keep failing, the log may grow to this many intervals. */
const MISSED_TIMES = 4;

/**
 * Returns whether the log outruns a snapshot that began at `begun`. Until a snapshot is complete, the node keeps the
 * whole log, and the old values of what the new entries overwrite.
 */
export const isWritingBehind = (begun: Applied, now: Applied, writtenBytes: number): boolean =>
  writtenBytes < WRITING_TIMES * Math.max(now.bytes - begun.bytes, ENTRY_BYTES * (now.index - begun.index));

/** The pause after a write that found no space, in multiples of the time that the write took, and its bounds. */
const RETRY_PAUSE = { times: 10, minMs: 1000, maxMs: 30_000 };

/** Returns when a failed attempt to write a whole snapshot may be repeated. Each attempt may fill the disk. */
export function retryTimeMs(begunMs: number, failedMs: number): number {
  const { times, minMs, maxMs } = RETRY_PAUSE;
  return failedMs + Math.min(Math.max(times * (failedMs - begunMs), minMs), maxMs);
}

export class SnapshotPace {
  readonly #every: number;
  #bytes = 0;
  #taken: Applied;
  /** The position of the latest attempt, if that attempt failed. */
  #missed: Applied | null = null;
  /** The position at which a follower last made progress receiving the snapshot. */
  #sent: Applied | null = null;

  /** `every` is the interval in entries. `latest` holds the last index and the size of the latest snapshot. */
  constructor(every: number, latest: Applied) {
    this.#every = every;
    this.#taken = { index: latest.index, bytes: 0 };
    this.#bytes = latest.bytes;
  }

  get hasMissed(): boolean {
    return this.#missed !== null;
  }

  /** Returns how much has been applied since the latest snapshot. */
  sinceTaken(now: Applied): { readonly entries: number; readonly bytes: number } {
    return { entries: Math.max(0, now.index - this.#taken.index), bytes: now.bytes - this.#taken.bytes };
  }

  /** Records a snapshot of size `bytes` that was taken at `at`. */
  taken(at: Applied, bytes: number): void {
    this.#taken = at;
    this.#bytes = bytes;
    this.#missed = null;
  }

  missed(at: Applied): void {
    this.#missed = at;
  }

  /** Records that a follower has made progress receiving the latest snapshot. */
  sent(at: Applied): void {
    this.#sent = at;
  }

  isDue(now: Applied): boolean {
    if (this.#missed !== null) return this.#grownSince(this.#missed, now) >= RETRY_FRACTION;
    if (this.#isSent(now)) return this.#bytesSince(this.#taken, now) >= SENT_TIMES;
    return this.#grownSince(this.#taken, now, LOG_SHARE * this.#bytes) >= 1 || this.#isCheap(now);
  }

  #isCheap({ index, bytes }: Applied): boolean {
    const hasEntries = index - this.#taken.index >= Math.max(EARLY.entriesMin, EARLY.fraction * this.#every);
    return hasEntries && bytes - this.#taken.bytes >= EARLY.timesSnapshot * this.#bytes;
  }

  /** Returns whether snapshots are failing and the log has reached its maximum length. */
  isOverdue(now: Applied): boolean {
    return this.#missed !== null && this.#grownSince(this.#taken, now) >= MISSED_TIMES;
  }

  #isSent(now: Applied): boolean {
    return this.#sent !== null && this.#grownSince(this.#sent, now) < 1;
  }

  /** Returns the growth of the log as a fraction of the interval, in entries or in bytes, whichever is greater. */
  #grownSince(then: Applied, now: Applied, logBytes = this.#bytes): number {
    const entries = this.#every * Math.max(1, logBytes / BYTES_MIN);
    return Math.max((now.index - then.index) / entries, this.#bytesSince(then, now, logBytes));
  }

  #bytesSince(then: Applied, now: Applied, logBytes = this.#bytes): number {
    return (now.bytes - then.bytes) / Math.max(BYTES_MIN, logBytes, ENTRY_BYTES * this.#every);
  }
}
