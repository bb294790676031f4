/** Checks when, and for how long, a slowed node's thread is blocked. The time is virtual. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { BusyLoop, newBusyLimit, setBusyLimit } from "../../../src/lab/faults/busy-loop.ts";

/** Each reading of the clock takes this long, so that a loop which waits for the clock ends. */
const READING_MS = 1 / 128;

let blockedMs: number;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  blockedMs = 0;
  vi.spyOn(performance, "now").mockImplementation(() => (blockedMs += READING_MS));
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

/** Lets the event loop be free for `freeMs` in all, and returns the share of the time in which it was blocked. */
function blockedShare(freeMs: number): number {
  vi.advanceTimersByTime(freeMs);
  return blockedMs / (blockedMs + freeMs);
}

test.each([
  [10, 100],
  [80, 100],
])("the thread is blocked for %i ms out of every %i ms", (busyMs, everyMs) => {
  new BusyLoop().set({ busyMs, everyMs });
  expect(blockedShare(5 * (everyMs - busyMs))).toBeCloseTo(busyMs / everyMs, 2);
});

test("setting the same pattern again does not postpone the busy period", () => {
  const loop = new BusyLoop();
  for (let call = 0; call < 9; call++) {
    loop.set({ busyMs: 10, everyMs: 100 });
    vi.advanceTimersByTime(10);
  }
  expect(blockedMs).toBeCloseTo(10, 1);
});

test("a busy period ends at the shared limit", () => {
  const limit = newBusyLimit();
  new BusyLoop(limit).set({ busyMs: 80, everyMs: 100 });
  setBusyLimit(limit, { busyMs: 5, everyMs: 100 });
  vi.advanceTimersByTime(20);
  expect(blockedMs).toBeCloseTo(5, 1);
});

test("the thread is no longer blocked once the pattern is removed", () => {
  const loop = new BusyLoop();
  loop.set({ busyMs: 10, everyMs: 100 });
  loop.set(null);
  expect(blockedShare(1000)).toBe(0);
});
