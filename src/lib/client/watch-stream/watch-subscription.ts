/** One watch's part of a shared read: its cursor, and the changes that its consumer has not taken yet. */
import type { Clock } from "../../platform/clock.ts";
import type { Change, Cursor, Decoded } from "../../wire/store-messages.ts";
import { HOLD_MS } from "../calls/store-access.ts";

/** A watch that has this much waiting for its consumer is dropped from the shared read. */
const BUFFERED_BYTES_MAX = 256 * 1024;
const CHANGE_OVERHEAD_BYTES = 128;

/** So is a watch whose consumer has been busy for this long, because it may have been abandoned. */
const BUSY_MS_MAX = 60_000;

/**
 * A consumer that has waited about as long as a read is held gets a batch without changes,
 * which keeps its cursor fresh.
 */
const QUIET_MS = 0.8 * HOLD_MS;

/** The keys that a watch follows: those that begin with `prefix`, or with `isExact` only the key that equals it. */
export interface KeySelection {
  readonly prefix: string;
  readonly isExact: boolean;
}

/** Says that the consumer has handled every change that was made before `sentAtMs`. */
export type OnCurrent = (sentAtMs: number) => void;

/** Where a watch stands when it joins a shared read. */
export interface SubscriptionStart extends KeySelection {
  readonly cursor: Decoded<Cursor>;
  /** The watch has every change that was made before this time. */
  readonly currentAtMs: number;
  readonly hadSlot: boolean;
  readonly onCurrent: OnCurrent | undefined;
}

export interface WatchProgress {
  /** Each value is a copy that only this watch has. */
  readonly changes: readonly Decoded<Change>[];
  readonly cursor: Decoded<Cursor>;
}

/** A decoded value is a view of a whole answer, which other watches read too. */
export const withOwnValue = ({ kind, key, revision, position, value }: Decoded<Change>): Decoded<Change> => ({
  kind,
  key,
  revision,
  position,
  value: new Uint8Array(value),
});

export class WatchSubscription {
  readonly prefix: string;
  readonly isExact: boolean;
  /** Follows the buffered changes. */
  cursor: Decoded<Cursor>;
  /** The leader has had room for this watch under the limit `watchers`. */
  hadSlot: boolean;
  readonly #clock: Clock;
  readonly #onEnd: () => void;
  readonly #onCurrent: OnCurrent | undefined;
  /**
   * The sending of the last read whose answer reached the end of the history: now, and when the
   * consumer last took changes.
   */
  #currentAtMs: number;
  #takenCurrentAtMs: number;
  #buffered: Decoded<Change>[] = [];
  #bufferedBytes = 0;
  /** The position of the last cursor that the consumer has received. */
  #takenPosition: number;
  /** Wakes the consumer. It is null while the consumer is busy. */
  #wake: (() => void) | null = null;
  /** When the consumer began to wait, or to be busy. */
  #sinceMs: number;
  #ended: { readonly error: unknown } | null = null;

  constructor(start: SubscriptionStart, clock: Clock, onEnd: () => void) {
    this.prefix = start.prefix;
    this.isExact = start.isExact;
    this.#onCurrent = start.onCurrent;
    this.#currentAtMs = start.currentAtMs;
    this.#takenCurrentAtMs = start.currentAtMs;
    this.cursor = start.cursor;
    this.hadSlot = start.hadSlot;
    this.#takenPosition = start.cursor.position;
    this.#clock = clock;
    this.#onEnd = onEnd;
    this.#sinceMs = clock.nowMs();
  }

  /** Whether the consumer is so slow that the shared read should go on without this watch. */
  get isBehind(): boolean {
    if (this.#wake !== null) return false;
    return this.#bufferedBytes >= BUFFERED_BYTES_MAX || this.#clock.nowMs() - this.#sinceMs >= BUSY_MS_MAX;
  }

  /**
   * Takes the changes of the prefix up to `cursor`. They may begin before this watch's cursor, if another watch is
   * further behind. `sentAtMs` is when their read was sent, or null if more changes follow. Returns the size of the
   * changes of this watch's keys.
   */
  advance(changes: readonly Decoded<Change>[], cursor: Decoded<Cursor>, sentAtMs: number | null): number {
    if (this.#ended !== null) return 0;
    let totalBytes = 0;
    for (const change of changes) {
      if (this.isExact && change.key !== this.prefix) continue;
      const bytes = change.key.length + change.value.length + CHANGE_OVERHEAD_BYTES;
      totalBytes += bytes;
      if (change.position <= this.cursor.position) continue;
      this.#buffered.push(withOwnValue(change));
      this.#bufferedBytes += bytes;
    }
    if (cursor.position >= this.cursor.position) this.cursor = cursor;
    this.#currentAtMs = sentAtMs ?? this.#currentAtMs;
    if (this.#buffered.length === 0 && this.#wake !== null) this.#onCurrent?.(this.#currentAtMs);
    const isStale = this.cursor.position > this.#takenPosition && this.#clock.nowMs() - this.#sinceMs >= QUIET_MS;
    if (this.#buffered.length > 0 || isStale) this.#wake?.();
    return totalBytes;
  }

  /** Leaves the shared read. The consumer still gets the buffered changes, and then `error` if there is one. */
  end(error?: unknown): void {
    if (this.#ended !== null) return;
    this.#ended = { error };
    this.#onEnd();
    this.#wake?.();
  }

  /**
   * Waits for the next changes. Returns null once the subscription has ended, and the watch
   * must continue from `cursor`.
   */
  async next(): Promise<WatchProgress | null> {
    this.#onCurrent?.(this.#buffered.length === 0 ? this.#currentAtMs : this.#takenCurrentAtMs);
    if (this.#buffered.length === 0 && this.#ended === null) {
      this.#sinceMs = this.#clock.nowMs();
      await new Promise<void>((wake) => {
        this.#wake = wake;
      });
      this.#wake = null;
    }
    if (this.#buffered.length === 0 && this.#ended !== null)
      return this.#ended.error === undefined ? null : Promise.reject(this.#ended.error);
    const progress = { changes: this.#buffered, cursor: this.cursor };
    this.#buffered = [];
    this.#bufferedBytes = 0;
    this.#takenPosition = this.cursor.position;
    this.#takenCurrentAtMs = this.#currentAtMs;
    this.#sinceMs = this.#clock.nowMs();
    return progress;
  }
}
