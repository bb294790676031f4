/**
 * The port for time. A node reads the time only through this port, so the simulator can control it. `nowMs` is
 * monotonic and unrelated to the wall clock.
 */

export interface Timer {
  cancel(): void;
}

export interface Clock {
  /** Returns monotonic time in fractional milliseconds, from an arbitrary origin. */
  nowMs(): number;
  /** Calls `callback` once, not before `atMs` of this clock. */
  at(atMs: number, callback: () => void): Timer;
  /** Works like `at`, but does not keep the process alive. A virtual clock needs no such method. */
  atInBackground?(atMs: number, callback: () => void): Timer;
  /** Calls `callback` after the input that is ready now has been read. */
  afterInput(callback: () => void): void;
}

/** Resolves in the next turn of the event loop. */
export const nextTurn = (clock: Pick<Clock, "afterInput">): Promise<void> =>
  new Promise((resolve) => clock.afterInput(resolve));

export interface WallClock {
  /**
   * Returns the wall-clock time, which may jump. It is used only to detect that the host was suspended while `nowMs`
   * stood still.
   */
  wallMs(): number;
}
