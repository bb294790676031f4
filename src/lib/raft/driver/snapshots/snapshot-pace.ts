/**
 * Decides when the next snapshot is due. This file does no I/O.
 *
 * The snapshot interval limits the log after the latest snapshot both in entries and in bytes, because entries can be
 * large. The byte limit grows with the size of the snapshot (Raft paper §7: "significantly larger than the expected
 * size of a snapshot"). So writing a snapshot costs no more than writing the log did, and both together take a small
 * multiple of the state's size.
 *
 * The interval in entries also follows the size of the snapshot. It grows with a large state, so that the snapshots' share in the cost
 * of an entry stays the same. A small state is saved early, because the log after its snapshot would take most of the node's memory.
 */
import type { Index } from "../../core/types.ts";

/** The last applied index, and the bytes applied since the node started. */
export interface Applied {
  readonly index: Index;
  readonly bytes: number;
}

const BYTES_MIN = 64 * 1024 * 1024;
/** The average entry size that the byte limit allows for. It raises the limit when `every` is large. */
const ENTRY_BYTES = 640;
/** An early snapshot waits for a tenth of the interval, for this many entries, and for a log of twice its size. */
const EARLY = { fraction: 1 / 10, entriesMin: 10_000, timesSnapshot: 2 };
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
    return this.#grownSince(this.#taken, now) >= 1 || this.#isCheap(now);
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
  #grownSince(then: Applied, now: Applied): number {
    const entries = this.#every * Math.max(1, this.#bytes / BYTES_MIN);
    return Math.max((now.index - then.index) / entries, this.#bytesSince(then, now));
  }

  #bytesSince(then: Applied, now: Applied): number {
    return (now.bytes - then.bytes) / Math.max(BYTES_MIN, this.#bytes, ENTRY_BYTES * this.#every);
  }
}
