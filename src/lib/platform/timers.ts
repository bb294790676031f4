/**
 * The timers and clocks of the library. They work like Node's own, but stay on real time while an application's tests
 * use fake timers; `host-time.ts` explains why. The library imports them from here, and never uses the globals.
 */
import type { TimerOptions } from "node:timers";
import { type HostTime, hostTime } from "./host-time.ts";

export const setTimeout: HostTime["setTimeout"] = (...args) => hostTime.setTimeout(...args);
export const setInterval: HostTime["setInterval"] = (...args) => hostTime.setInterval(...args);
export const setImmediate: HostTime["setImmediate"] = (...args) => hostTime.setImmediate(...args);
export const queueMicrotask: HostTime["queueMicrotask"] = (callback) => hostTime.queueMicrotask(callback);

/** Calls the timer's own method, which fake timers do not replace. */
export const clearTimeout = (timer?: Partial<NodeJS.Timeout> | null): void => void timer?.close?.();
export { clearTimeout as clearInterval };

/** The monotonic clock of this thread, like `performance.now()`. */
export const hostNowMs = (): number => hostTime.nowMs();

/** The wall clock, like `Date.now()`. */
export const hostWallMs = (): number => hostTime.wallMs();

/** The monotonic clock that all threads of the process share, like `process.hrtime.bigint()`. */
export const hostMonotonicNs = (): bigint => hostTime.monotonicNs();

/** Resolves to `value` after `ms`, like `setTimeout` of `node:timers/promises`. */
export function sleep<T = void>(ms?: number, value?: T, { signal, ref = true }: TimerOptions = {}): Promise<T> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) return reject(abortError(signal));
    const timer = setTimeout(() => {
      signal?.removeEventListener("abort", abort);
      resolve(value as T);
    }, ms);
    const abort = (): void => {
      clearTimeout(timer);
      reject(abortError(signal));
    };
    if (!ref) timer.unref();
    signal?.addEventListener("abort", abort, { once: true });
  });
}

const abortError = (signal: AbortSignal | undefined): Error =>
  Object.assign(new Error("The operation was aborted", { cause: signal?.reason }), {
    name: "AbortError",
    code: "ABORT_ERR",
  });
