/**
 * Puts the library on Vitest's fake time. `vi.useFakeTimers()` alone does not, because the library stays
 * on real time on purpose.
 */
import { onTestFinished, vi } from "vitest";
import { type HostTime, hostTime } from "../../src/lib/platform/host-time.ts";

/** The library stops a timer with its method `close`, which a fake timer lacks. */
const closable = (timer: NodeJS.Timeout): NodeJS.Timeout =>
  "close" in timer ? timer : Object.assign(timer, { close: () => clearTimeout(timer) });

/**
 * Each function looks up the global timer or clock when it is called, so it uses Vitest's fake if the test has
 * installed one.
 */
const globalTime: Partial<HostTime> = {
  setTimeout: (...args) => closable(setTimeout(...args)),
  setInterval: (...args) => closable(setInterval(...args)),
  setImmediate: (...args) => setImmediate(...args),
  nowMs: () => performance.now(),
  wallMs: () => Date.now(),
  monotonicNs: () => process.hrtime.bigint(),
};

/** Works like `vi.useFakeTimers`, for the library too, until the current test ends. */
export function useFakeHostTime(options?: Parameters<typeof vi.useFakeTimers>[0]): void {
  const realTime = { ...hostTime };
  vi.useFakeTimers(options);
  Object.assign(hostTime, globalTime);
  onTestFinished(() => {
    Object.assign(hostTime, realTime);
    vi.useRealTimers();
  });
}
