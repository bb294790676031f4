/**
 * Measures for how long a remote cluster has not answered the dashboard's requests for traces.
 *
 * Silence counts only while requests are being sent. None are sent without a page, without a connection, or while this
 * process is suspended or blocked, so the measurement starts again after each such break.
 */

/** If two ticks are this far apart, the process was suspended or blocked between them. */
const LATE_TICK_MS = 500;

export class Silence {
  #askingSinceMs = 0;
  #previousTickAtMs = 0;
  #latestTraceAtMs = 0;

  /** The time since which requests have been sent without a break. */
  get askingSinceMs(): number {
    return this.#askingSinceMs;
  }

  /** Notes that a break has lasted until now. */
  restart(nowMs: number): void {
    this.#askingSinceMs = nowMs;
  }

  /** Call this in every period in which a page is open. */
  tick(nowMs: number, isConnected: boolean): void {
    if (!isConnected || nowMs - this.#previousTickAtMs > LATE_TICK_MS) this.restart(nowMs);
    this.#previousTickAtMs = nowMs;
  }

  traceArrived(atMs: number): void {
    this.#latestTraceAtMs = atMs;
  }

  /** Returns for how long requests have been sent without a trace from any member. */
  unansweredMs(nowMs: number): number {
    return nowMs - Math.max(this.#latestTraceAtMs, this.#askingSinceMs);
  }
}
