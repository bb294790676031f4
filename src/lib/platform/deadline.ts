/** Puts a time limit on waiting for a promise. */
import type { Clock } from "../ports/clock.ts";
import { realClock } from "./real-clock.ts";

/**
 * Settles like `promise`, or resolves to "late" if `promise` is still pending after `waitMs`. The work behind `promise`
 * is not cancelled, and a later rejection is ignored. No timer is left behind.
 */
export async function within<T>(promise: Promise<T>, waitMs: number, clock: Clock = realClock): Promise<T | "late"> {
  let settle: (late: "late") => void = () => undefined;
  const late = new Promise<"late">((resolve) => {
    settle = resolve;
  });
  const timer = clock.at(clock.nowMs() + waitMs, () => settle("late"));
  try {
    return await Promise.race([promise, late]);
  } finally {
    timer.cancel();
  }
}
