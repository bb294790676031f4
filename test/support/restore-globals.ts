/**
 * Unit tests and simulations share their process, so no file may leave anything to the next one: a spy, a fake timer, a
 * trap of the determinism guard, or an async hook.
 */
import crypto from "node:crypto";
import { afterAll, expect, vi } from "vitest";

/** The determinism guard replaces its functions all at once, so a few of each kind are enough. */
const globals = () => ({
  setTimeout,
  setInterval,
  setImmediate,
  Date,
  dateNow: Date.now,
  now: performance.now,
  hrtime: process.hrtime,
  random: Math.random,
  randomBytes: crypto.randomBytes,
});

/** While an async hook is enabled, Node marks each new promise with its id. */
const hasAsyncHook = (): boolean => Object.getOwnPropertySymbols(Promise.resolve()).length > 0;

const realGlobals = globals();
const hadAsyncHook = hasAsyncHook();

afterAll(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
  expect(globals(), "Lift the guard, and restore a spy on a fake timer before vi.useRealTimers()").toEqual(realGlobals);
  if (hadAsyncHook) return;
  expect(hasAsyncHook(), "Disable the async hook or the AsyncLocalStorage, or list the file in OWN_PROCESS").toBe(
    false,
  );
});
