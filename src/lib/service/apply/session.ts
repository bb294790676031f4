/**
 * One client's session: which of its commands were executed, and the results that the client may
 * still ask for (thesis 6.3).
 *
 * Each command carries a floor: the client has received or abandoned the answers to all lower sequences. A client that
 * uses `propose` has one command in flight, so its floor is the command's own sequence.
 *
 * Invariants:
 * - The next command to be executed is `max(sequence + 1, floor)`. Commands are therefore executed
 *   in order, and none twice.
 * - `results` holds the results of consecutive sequences, ending with `sequence`.
 */

export interface SessionResult {
  /** The index of the entry that executed the command. */
  readonly index: number;
  readonly bytes: Uint8Array;
}

/** A session that keeps this much executes no further command before the client has confirmed some results. */
const KEPT_BYTES_MAX = 8 * 1024 * 1024;

/** What each result after the first is taken to cost in memory, besides its bytes. */
const RESULT_OVERHEAD_BYTES = 128;

export class Session {
  /** The highest executed sequence, or 0 if none was executed. */
  sequence: number;
  /**
   * The index of the last entry that used the session. Restored sessions have negative values in snapshot order, so
   * they sort before all later uses.
   */
  usedAt: number;
  readonly #results: SessionResult[];
  #resultsBytes: number;

  constructor(sequence: number, results: SessionResult[], usedAt: number) {
    this.sequence = sequence;
    this.usedAt = usedAt;
    this.#results = results;
    this.#resultsBytes = sizeOf(results);
  }

  get results(): readonly SessionResult[] {
    return this.#results;
  }

  /** The memory that the results take. */
  get bytes(): number {
    return this.#resultsBytes + Math.max(0, this.#results.length - 1) * RESULT_OVERHEAD_BYTES;
  }

  /**
   * Returns the result of a sequence that is not above the highest, or null if it was skipped or has been forgotten.
   */
  resultOf(sequence: number): SessionResult | null {
    return this.#results[sequence - this.#firstKept] ?? null;
  }

  forgetBelow(floor: number): void {
    // `splice` would move up to WINDOW_MAX results for each command. V8 shifts an array of that
    // size without moving them.
    while (floor > this.#firstKept && this.#results.length > 0)
      this.#resultsBytes -= this.#results.shift()?.bytes.length ?? 0;
  }

  /** Whether `sequence` may be executed now. Call `forgetBelow(floor)` first. */
  isNext(sequence: number, floor: number): boolean {
    return sequence === Math.max(this.sequence + 1, floor) && this.#resultsBytes < KEPT_BYTES_MAX;
  }

  executed(sequence: number, result: SessionResult): void {
    this.sequence = sequence;
    this.#results.push(result);
    this.#resultsBytes += result.bytes.length;
  }

  get #firstKept(): number {
    return this.sequence - this.#results.length + 1;
  }
}

const sizeOf = (results: readonly SessionResult[]): number => results.reduce((sum, { bytes }) => sum + bytes.length, 0);
