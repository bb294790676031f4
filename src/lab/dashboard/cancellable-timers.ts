/** The timers that the dashboard and the console use. Tests substitute fakes. */
export interface CancellableTimers {
  /** Calls `callback` once after `afterMs`. The returned function cancels the timer. */
  after(afterMs: number, callback: () => void): () => void;
  every(periodMs: number, callback: () => void): () => void;
}
