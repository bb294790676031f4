/** Helpers for abort signals. None leaves a listener behind, because a signal may live as long as the process. */

import { setMaxListeners } from "node:events";
import { invalidOption } from "../errors.ts";
import type { Clock } from "./clock.ts";

/** @throws GraftError INVALID_OPTION under the jsdom of Jest 29 and older, whose signals are incomplete */
export function checkAbortSignals(): void {
  if (typeof new AbortController().signal.throwIfAborted === "function") return;
  const allowed = "that of Node.js; under Jest, put @jest-environment node in the first comment of the test file";
  throw invalidOption("AbortSignal", "a global class without throwIfAborted", allowed);
}

/** Returns a controller to whose signal any number of calls may listen. */
export function sharedController(): AbortController {
  const controller = new AbortController();
  try {
    setMaxListeners(0, controller.signal);
  } catch {
    // Node.js refuses the signals of another implementation, such as jsdom. Those have no limit.
  }
  return controller;
}

/**
 * The callbacks of one signal, behind a single listener. Adding a listener to a signal takes time in proportion to the
 * listeners that it has, and thousands of lock requests may wait for one signal.
 */
class AbortCallbacks extends Set<{ readonly callback: (reason: unknown) => void }> {
  handleEvent({ target }: Event): void {
    for (const { callback } of this) callback((target as AbortSignal).reason);
    this.clear();
  }
}

const callbacksOf = new WeakMap<AbortSignal, AbortCallbacks>();
const doNothing = (): void => {};

/** Calls `callback` when `signal` aborts, or at once if it has. Returns a function that cancels this. */
export function onAbort(signal: AbortSignal | undefined, callback: (reason: unknown) => void): () => void {
  if (signal?.aborted) callback(signal.reason);
  if (signal === undefined || signal.aborted) return doNothing;
  const callbacks = callbacksOf.get(signal) ?? new AbortCallbacks();
  if (callbacks.size === 0) {
    callbacksOf.set(signal, callbacks);
    signal.addEventListener("abort", callbacks, { once: true });
  }
  const entry = { callback };
  callbacks.add(entry);
  return () => {
    if (callbacks.delete(entry) && callbacks.size === 0) signal.removeEventListener("abort", callbacks);
  };
}

/** Resolves when `signal` has aborted. */
export const untilAborted = (signal: AbortSignal): Promise<void> =>
  new Promise((resolve) => onAbort(signal, () => resolve()));

/** Returns a signal that aborts with the first of `signals`, until `unlink` is called. */
export function linkSignals(...signals: (AbortSignal | undefined)[]): { signal: AbortSignal; unlink(): void } {
  const controller = sharedController();
  const cancels = signals.map((signal) => onAbort(signal, (reason) => controller.abort(reason)));
  return {
    signal: controller.signal,
    unlink() {
      for (const cancel of cancels) cancel();
    },
  };
}

/** Settles like `promise`, or rejects with the reason of `signal` if that aborts first. */
export function abortable<T>(promise: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  return new Promise((resolve, reject) => {
    const cancel = onAbort(signal, reject);
    promise.then(resolve, reject).finally(cancel);
  });
}

/** Resolves after `waitMs`, or as soon as `signal` aborts. */
export function abortablePause(clock: Clock, waitMs: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const timer = clock.at(clock.nowMs() + waitMs, () => {
      cancel();
      resolve();
    });
    const cancel = onAbort(signal, () => {
      timer.cancel();
      resolve();
    });
  });
}

/** Turns a rejection into null if `signal` has aborted by then. */
export const unlessAborted = <T>(promise: Promise<T>, signal: AbortSignal): Promise<T | null> =>
  promise.catch((error: unknown) => (signal.aborted ? null : Promise.reject(error)));
