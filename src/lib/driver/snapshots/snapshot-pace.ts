/**
 * When a node takes its next snapshot: arithmetic alone.
 *
 * Law: what the log holds behind the latest snapshot is bounded in entries and in bytes, since entries may be large. The bound in
 * bytes grows with the snapshot, so that to write the state costs no more than the log has cost meanwhile (§7: "significantly
 * larger than the expected size of a snapshot"), and both together take a small multiple of the state.
 */
import type { Index } from "../../core/types.ts";

/** How much the machine has applied in this life. */
export interface Applied {
  readonly index: Index;
  readonly bytes: number;
}

const BYTES_MIN = 64 * 1024 * 1024;
/** What an entry may have on average where more entries than usual are wanted between two snapshots. */
const ENTRY_BYTES = 640;
/** A snapshot that was given up is tried again after this part of what lies between two. */
const RETRY_FRACTION = 1 / 8;
/**
 * While a snapshot is being sent, and gets further, it stays the latest until the log has grown by so many times the bytes that
 * lie between two, but no longer. Entries do not count then: how many there are says nothing of how long the sending takes.
 */
const SENT_TIMES = 4;
/** Without a snapshot the log may grow to so many times what lies between two. */
const MISSED_TIMES = 4;

export class SnapshotPace {
  readonly #every: number;
  #bytes = 0;
  #taken: Applied;
  /** The latest attempt, where it was given up. */
  #missed: Applied | null = null;
  /** When a receiver last got further. */
  #sent: Applied | null = null;

  /** `every`: entries between two snapshots. `latest`: where the latest ends, and its bytes. */
  constructor(every: number, latest: Applied) {
    this.#every = every;
    this.#taken = { index: latest.index, bytes: 0 };
    this.#bytes = latest.bytes;
  }

  get hasMissed(): boolean {
    return this.#missed !== null;
  }

  /** There is a snapshot of `bytes` as of `at`. */
  taken(at: Applied, bytes: number): void {
    this.#taken = at;
    this.#bytes = bytes;
    this.#missed = null;
  }

  missed(at: Applied): void {
    this.#missed = at;
  }

  /** A receiver of the latest has got further. */
  sent(at: Applied): void {
    this.#sent = at;
  }

  isDue(now: Applied): boolean {
    if (this.#missed !== null) return this.#grownSince(this.#missed, now) >= RETRY_FRACTION;
    if (this.#isSent(now)) return this.#bytesSince(this.#taken, now) >= SENT_TIMES;
    return this.#grownSince(this.#taken, now) >= 1;
  }

  /** Whether the log is as long as it may become where no snapshot succeeds. */
  isOverdue(now: Applied): boolean {
    return this.#missed !== null && this.#grownSince(this.#taken, now) >= MISSED_TIMES;
  }

  #isSent(now: Applied): boolean {
    return this.#sent !== null && this.#grownSince(this.#sent, now) < 1;
  }

  /** By how much of what lies between two snapshots the log has grown. */
  #grownSince(then: Applied, now: Applied): number {
    return Math.max((now.index - then.index) / this.#every, this.#bytesSince(then, now));
  }

  #bytesSince(then: Applied, now: Applied): number {
    return (now.bytes - then.bytes) / Math.max(BYTES_MIN, this.#bytes, ENTRY_BYTES * this.#every);
  }
}
