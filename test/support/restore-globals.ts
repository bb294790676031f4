/**
 * Unit tests and simulations share their process, so no test file may leave a changed global to the next file: a spy, a
 * fake timer, a function that the simulator has replaced to detect nondeterminism, or an async hook.
 */
import crypto from "node:crypto";
import { afterAll, expect, vi } from "vitest";

/**
 * The globals that must be unchanged after each file. The simulator replaces its timers, clocks and random functions
 * all at once, so checking a few of each kind is enough.
 */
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
