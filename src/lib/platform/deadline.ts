/** Waiting, with an end to it. */
import type { Clock } from "../ports/clock.ts";
import { realClock } from "./real-clock.ts";

/** What `promise` settles to, or "late" after `waitMs`. A rejection after that is nobody's concern any more. */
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
