/**
 * Serves the watches of a shared read in rounds while the read is behind. Its results come in the order of the history,
 * so a quiet watch would otherwise wait behind all changes of a busy one.
 *
 * A round asks only for the watches that have not been served. A watch counts as served when it got a large part of a
 * full result, and the round ends when the remaining watches are up to date. The shared read later repeats what a round
 * has fetched, so rounds get at most a quarter of the time.
 */

/** A read that catches up within this time needs no round. */
const PAUSE_MS_MIN = 250;
const PAUSE_PER_ROUND = 3;

export class WatchRounds<Watch> {
  #round: { readonly waiting: readonly Watch[]; readonly beganAtMs: number } | null = null;
  /** Null while the read keeps up. */
  #nextRoundMs: number | null = null;

  /** Returns the watches that this round still serves, or null if the next request is for `all`. */
  next(all: ReadonlySet<Watch>): readonly Watch[] | null {
    const waiting = this.#round?.waiting.filter((watch) => all.has(watch)) ?? [];
    if (waiting.length > 0) return waiting;
    this.#round = null;
    return null;
  }

  /**
   * `bytes` says how much of a result was for each of `watches`. It is null if the result has brought them up to date.
   */
  received(watches: readonly Watch[], bytes: readonly number[] | null, nowMs: number): void {
    const most = Math.max(0, ...(bytes ?? []));
    const waiting = bytes === null ? [] : watches.filter((_, at) => 2 * (bytes[at] ?? 0) < most);
    if (this.#round !== null) {
      const { beganAtMs } = this.#round;
      this.#round = { waiting, beganAtMs };
      this.#nextRoundMs = nowMs + Math.max(PAUSE_MS_MIN, PAUSE_PER_ROUND * (nowMs - beganAtMs));
    } else if (bytes === null) this.#nextRoundMs = null;
    else if (this.#nextRoundMs === null) this.#nextRoundMs = nowMs + PAUSE_MS_MIN;
    else if (nowMs >= this.#nextRoundMs) this.#round = { waiting, beganAtMs: nowMs };
  }
}
