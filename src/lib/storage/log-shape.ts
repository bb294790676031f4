/**
 * Tracks the shape of the log on disk without holding its entries: its first and last index, its terms, and the last
 * index of each segment. This file does no I/O.
 *
 * Invariant: a segment is released only when it holds no entry of the log and all earlier segments have been released.
 */
import type { Entry } from "../raft/core/entry.ts";
import type { Index, LogPosition, Term } from "../raft/core/types.ts";
import type { StorageBatch } from "../raft/ports/storage.ts";

/** The `lastIndex` of a segment that holds no entry of the log. */
export const NO_ENTRIES = 0;

export interface SegmentSpan {
  readonly generation: number;
  /** The highest index in this segment that no later segment has replaced, or NO_ENTRIES. */
  readonly lastIndex: Index;
}

/**
 * Returns the spans after `entries` are appended to `spans[at]`, the last segment. The entries replace the log from
 * their first index on.
 */
export function spansAfterAppend<S extends SegmentSpan>(
  spans: readonly S[],
  at: number,
  entries: readonly Entry[],
): S[] {
  const first = entries[0]?.index;
  const last = entries.at(-1)?.index;
  if (first === undefined || last === undefined) return [...spans];
  return spans.map((span, i) => {
    const lastIndex = i === at ? last : Math.min(span.lastIndex, first - 1);
    return lastIndex === span.lastIndex ? span : { ...span, lastIndex };
  });
}

/**
 * Returns the generation of the first segment with an entry after `base`, or of the last segment if there is no such
 * entry.
 */
export function oldestNeeded(spans: readonly SegmentSpan[], base: LogPosition): number {
  const needed = spans.find(({ lastIndex }) => lastIndex > base.index) ?? spans.at(-1);
  return needed?.generation ?? 0;
}

export class LogShape {
  base: LogPosition;
  #lastIndex: Index;
  /** The first index of each term after the base. */
  #runs: { readonly from: Index; readonly term: Term }[] = [];

  constructor(base: LogPosition, entries: readonly Entry[]) {
    this.base = base;
    this.#lastIndex = base.index;
    this.take(entries);
  }

  get lastIndex(): Index {
    return this.#lastIndex;
  }

  /** Returns null if the log does not hold `index`. */
  termAt(index: Index): Term | null {
    if (index === this.base.index) return this.base.term;
    if (index < this.base.index || index > this.#lastIndex) return null;
    return this.#runs.findLast(({ from }) => from <= index)?.term ?? null;
  }

  /**
   * Reports whether the entries up to `base` can be dropped along with the batch: the log must hold `base`, and the
   * batch must not replace it.
   */
  canForget(base: LogPosition, { entries, restartFrom }: StorageBatch): boolean {
    const [first] = entries;
    if (restartFrom !== null || base.index <= this.base.index || (first?.index ?? Infinity) <= base.index) return false;
    return this.termAt(base.index) === base.term;
  }

  /** Throws RangeError if the batch would leave a gap in the log. */
  check({ entries, restartFrom }: StorageBatch): void {
    const [first] = entries;
    const end = restartFrom?.index ?? this.#lastIndex;
    if (first === undefined || (first.index > 0 && first.index <= end + 1)) return;
    throw new RangeError(`the entry ${first.index} would leave a gap after ${end}`);
  }

  restart(base: LogPosition): void {
    this.base = base;
    this.#lastIndex = base.index;
    this.#runs = [];
  }

  take(entries: readonly Entry[]): void {
    const [first] = entries;
    if (first === undefined) return;
    while ((this.#runs.at(-1)?.from ?? 0) >= first.index) this.#runs.pop();
    for (const { index, term } of entries) {
      if (this.#runs.at(-1)?.term !== term) this.#runs.push({ from: index, term });
      this.#lastIndex = index;
    }
  }

  forget(base: LogPosition): void {
    this.base = base;
    while ((this.#runs[1]?.from ?? Infinity) <= base.index) this.#runs.shift();
  }
}
