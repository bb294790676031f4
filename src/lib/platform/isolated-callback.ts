/**
 * Calls an application's callback in isolation. An exception from the callback becomes an uncaught exception, so it
 * disturbs neither the node nor the next callback.
 */
import { queueMicrotask } from "./timers.ts";
export function callIsolated(call: () => void): void {
  try {
    call();
  } catch (error) {
    throwUncaught(error);
  }
}

export function throwUncaught(error: unknown): void {
  queueMicrotask(() => {
    throw error;
  });
}
