/** Puts a time limit on waiting for a promise. */
import type { Clock, Timer } from "./clock.ts";
import { clearTimeout, setTimeout } from "./timers.ts";

/** Node.js fires a timer with a longer delay at once. */
const NODE_MS_MAX = 2 ** 31 - 1;

/**
 * Settles like `promise`, or resolves to "late" if `promise` is still pending after `waitMs`. The work behind `promise`
 * is not cancelled, and a later rejection is ignored. No timer is left behind.
 *
 * @param clock The clock that measures the wait. By default a plain `setTimeout` does.
 */
export async function within<T>(promise: Promise<T>, waitMs: number, clock?: Clock): Promise<T | "late"> {
  let timer: Timer | undefined;
  const late = new Promise<"late">((resolve) => {
    timer = startTimer(waitMs, () => resolve("late"), clock);
  });
  try {
    return await Promise.race([promise, late]);
  } finally {
    timer?.cancel();
  }
}

function startTimer(waitMs: number, callback: () => void, clock: Clock | undefined): Timer {
  if (clock !== undefined) return clock.at(clock.nowMs() + waitMs, callback);
  const handle = setTimeout(callback, Math.min(Math.max(0, waitMs), NODE_MS_MAX));
  return { cancel: () => clearTimeout(handle) };
}
