/**
 * Tells how long ago a log entry was applied, which gives leases and claims their ages. Entries hold no time, so every
 * node notes when its applied index grows. A follower does so too, which is why ages survive a leader change.
 *
 * Invariant: an age is never greater than the time since the entry was committed.
 */
import type { EntryAge } from "../../../store/entry-age.ts";

/** Entries that are applied within this time share a mark. */
const MARK_GAP_MS = 100;
/**
 * Older marks are merged while that lowers no age by more than this share. A year then takes fewer than 2,000 marks.
 */
const ERROR_SHARE = 0.02;
const MARKS_BETWEEN_MERGES = 256;

/** All entries up to `index` had been applied at `atMs`. */
interface Mark {
  index: number;
  atMs: number;
  readonly openedMs: number;
}

export class EntryAges {
  #marks: Mark[] = [];
  #mergeAtLength = MARKS_BETWEEN_MERGES;
  /** The entries up to this index may have been committed long before this node applied them. */
  #lateUntil: number;
  #restoredMs: number;
  #isAfterRestore = false;

  /** `storedIndex` is the last index that the node had on its disk when it started. */
  constructor(storedIndex: number, nowMs: number) {
    this.#lateUntil = storedIndex;
    this.#restoredMs = nowMs;
  }

  get lastIndex(): number {
    return this.#marks.at(-1)?.index ?? 0;
  }

  /** Notes that the store was replaced by a snapshot. */
  restored(nowMs: number): void {
    this.#restoredMs = nowMs;
    this.#isAfterRestore = true;
  }

  /** `index` must be above `lastIndex`. */
  applied(index: number, nowMs: number): void {
    if (this.#isAfterRestore) this.#lateUntil = Math.max(this.#lateUntil, index);
    this.#isAfterRestore = false;
    const last = this.#marks.at(-1);
    if (last !== undefined && nowMs - last.openedMs < MARK_GAP_MS) Object.assign(last, { index, atMs: nowMs });
    else if (this.#marks.push({ index, atMs: nowMs, openedMs: nowMs }) >= this.#mergeAtLength) this.#merge(nowMs);
  }

  /** `revision` is 0 for something that came from a snapshot without its revision. */
  ageOf(revision: number, nowMs: number): EntryAge {
    const atMs = revision === 0 ? this.#restoredMs : (this.#firstMarkFrom(revision)?.atMs ?? nowMs);
    return { ageMs: Math.floor(nowMs - atMs), mayBeOlder: revision <= this.#lateUntil };
  }

  #firstMarkFrom(index: number): Mark | undefined {
    let low = 0;
    let high = this.#marks.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#marks[middle]?.index ?? 0) < index) low = middle + 1;
      else high = middle;
    }
    return this.#marks[low];
  }

  #merge(nowMs: number): void {
    const merged: Mark[] = [];
    for (const mark of this.#marks) {
      const { index, atMs } = mark;
      const last = merged.at(-1);
      if (last !== undefined && atMs - last.openedMs <= ERROR_SHARE * (nowMs - atMs))
        Object.assign(last, { index, atMs });
      else merged.push(mark);
    }
    this.#marks = merged;
    this.#mergeAtLength = merged.length + MARKS_BETWEEN_MERGES;
  }
}
