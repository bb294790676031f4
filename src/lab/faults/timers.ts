/** The timers with which faults hold things back. The simulator passes its own, on virtual time. */
import type { Clock } from "../../lib/platform/clock.ts";

export type FaultTimers = Pick<Clock, "nowMs" | "at">;

/** These timers do not keep a thread alive. They may fire a little early, so a callback must read the time again. */
export const realFaultTimers: FaultTimers = {
  nowMs: () => performance.now(),
  at(atMs, callback) {
    const timer = setTimeout(callback, Math.max(0, atMs - performance.now())).unref();
    return { cancel: () => clearTimeout(timer) };
  },
};
