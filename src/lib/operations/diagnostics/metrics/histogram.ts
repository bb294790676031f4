/**
 * A histogram of durations with fixed buckets. It is cheap enough for every request, and its counts can
 * be copied between threads.
 */

/** The upper bounds of the buckets. A last bucket takes all longer durations. */
export const BUCKET_BOUNDS_MS: readonly number[] = [
  0.25, 0.5, 1, 2.5, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000,
];

export interface HistogramCounts {
  /** The number of durations in each bucket. The counts are not cumulative. */
  readonly counts: readonly number[];
  readonly sumMs: number;
}

export class Histogram {
  readonly #counts = new Float64Array(BUCKET_BOUNDS_MS.length + 1);
  #sumMs = 0;

  observe(ms: number): void {
    let bucket = 0;
    while (ms > (BUCKET_BOUNDS_MS[bucket] ?? Number.POSITIVE_INFINITY)) bucket += 1;
    this.#counts[bucket] = (this.#counts[bucket] ?? 0) + 1;
    this.#sumMs += ms;
  }

  read(): HistogramCounts {
    return { counts: [...this.#counts], sumMs: this.#sumMs };
  }
}
