/** The build substitutes this module for `node:timers/promises`, which fake timers replace too. */
import type { TimerOptions } from "node:timers";
import { hostTime } from "./host-time.ts";

export function setTimeout<T>(
  ms?: number,
  value?: T,
  { signal, ref = true }: TimerOptions = {},
): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) return reject(abortError(signal));
    const timer = hostTime.setTimeout(() => {
      signal?.removeEventListener("abort", abort);
      resolve(value);
    }, ms);
    const abort = (): void => {
      timer.close();
      reject(abortError(signal));
    };
    if (!ref) timer.unref();
    signal?.addEventListener("abort", abort, { once: true });
  });
}

export const setImmediate = <T>(value?: T): Promise<T | undefined> =>
  new Promise((resolve) => hostTime.setImmediate(() => resolve(value)));

const abortError = (signal: AbortSignal | undefined): Error =>
  Object.assign(new Error("The operation was aborted", { cause: signal?.reason }), {
    name: "AbortError",
    code: "ABORT_ERR",
  });
