/**
 * A clock that goes on while the host sleeps. On Linux the monotonic clock stands still then, so the dashboard would
 * take everything that a remote cluster has done meanwhile for the work of one moment.
 */

/** The host counts as having slept if the wall clock gains this much on the monotonic clock between two readings. */
const SLEEP_MS_MIN = 1000;

/** The result never goes back. A wall clock that is set forward counts as a sleep, which costs only a gap. */
export function clockWithSleep(monotonicMs: () => number, wallMs: () => number): () => number {
  let sleptMs = 0;
  let lastOffsetMs = wallMs() - monotonicMs();
  return () => {
    const nowMs = monotonicMs();
    const offsetMs = wallMs() - nowMs;
    if (offsetMs - lastOffsetMs >= SLEEP_MS_MIN) sleptMs += offsetMs - lastOffsetMs;
    lastOffsetMs = offsetMs;
    return nowMs + sleptMs;
  };
}
