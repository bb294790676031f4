/** Many timers share one Node.js timer. These tests check when each fires, and how often Node.js wakes up. */
import { AsyncLocalStorage } from "node:async_hooks";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { SharedTimer } from "../../../src/lib/platform/shared-timer.ts";
import { useFakeHostTime } from "../../support/fake-timers.ts";

beforeEach(() => {
  useFakeHostTime({ toFake: ["setTimeout", "clearTimeout", "Date"] });
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

/** Returns a shared timer that records its calls of `setTimeout`, and each callback that fires as "name@ms". */
function start() {
  const timer = new SharedTimer(Date.now);
  const startedMs = Date.now();
  const fired: string[] = [];
  const armed = vi.spyOn(globalThis, "setTimeout");
  const at = (name: string, inMs: number, more: () => void = () => undefined) =>
    timer.at(Date.now() + inMs, () => {
      fired.push(`${name}@${Date.now() - startedMs}`);
      more();
    });
  return { at, fired, armed };
}

test("each timer fires once, in the order of the deadlines, whatever the order of scheduling", () => {
  const { at, fired } = start();
  at("late", 40);
  at("soon", 10);
  at("middle", 20);
  vi.advanceTimersByTime(1_000);
  expect(fired).toEqual(["soon@10", "middle@20", "late@40"]);
});

test("timers that became due while the thread was blocked fire in the order of their deadlines", () => {
  const { at, fired } = start();
  at("late", 40);
  at("soon", 10);
  at("middle", 20);
  // The clock moves, and the Node.js timer does not fire meanwhile.
  vi.setSystemTime(Date.now() + 50);
  vi.advanceTimersByTime(10);
  expect(fired).toEqual(["soon@60", "middle@60", "late@60"]);
});

test("a timer that is cancelled by another with the same deadline does not fire", () => {
  const { at, fired } = start();
  const other = { cancel: (): void => undefined };
  at("first", 10, () => other.cancel());
  other.cancel = at("second", 10).cancel;
  at("third", 10);
  vi.advanceTimersByTime(100);
  expect(fired).toEqual(["first@10", "third@10"]);
});

test("the remaining timers still fire when one throws", () => {
  const { at, fired } = start();
  at("broken", 10, () => {
    throw new Error("on purpose");
  });
  at("whole", 10);
  expect(() => vi.advanceTimersByTime(10)).toThrow("on purpose");
  vi.advanceTimersByTime(10);
  expect(fired.map((one) => one.split("@")[0])).toEqual(["broken", "whole"]);
});

test("timers that are postponed repeatedly share one Node timer and do not add wake-ups", () => {
  const { at, fired, armed } = start();
  let probe = at("probe", 150);
  let sample = at("pulse", 125);
  for (let heartbeat = 0; heartbeat < 100; heartbeat += 1) {
    vi.advanceTimersByTime(100);
    sample.cancel();
    sample = at("pulse", 125);
    probe.cancel();
    probe = at("probe", 150);
  }
  expect(fired).toEqual([]);
  expect(armed.mock.calls.length).toBeLessThanOrEqual(110);
});

test("no Node timer stays once all timers are cancelled, so that the thread can exit", () => {
  const { at } = start();
  const timers = [at("one", 10), at("other", 20)];
  for (const timer of timers) timer.cancel();
  expect(vi.getTimerCount()).toBe(0);
});

test("a timer beyond Node's maximum delay fires on time, with few wake-ups before", () => {
  const { at, fired, armed } = start();
  const inMs = 40 * 24 * 3_600_000;
  at("far", inMs);
  vi.advanceTimersByTime(inMs - 1);
  expect(fired).toEqual([]);
  vi.advanceTimersByTime(10);
  expect(fired).toHaveLength(1);
  expect(armed.mock.calls.length).toBeLessThan(5);
});

test("a timer's callback does not run in the AsyncLocalStorage context of a caller that set another timer", async () => {
  vi.useRealTimers();
  const storage = new AsyncLocalStorage<string>();
  onTestFinished(() => storage.disable());
  const shared = new SharedTimer(() => performance.now());
  const context = new Promise((resolve) => shared.at(performance.now() + 2, () => resolve(storage.getStore())));
  storage.run("other", () => shared.at(0, () => {}));
  expect(await context).toBeUndefined();
});

/** Returns a shared timer that has fired once, so that it tells the timers of the next 250 ms from the later ones. */
function startAndFire() {
  const started = start();
  started.at("first", 10);
  vi.advanceTimersByTime(10);
  started.fired.length = 0;
  return started;
}

test("a short and a long timer both fire on time after a third one is cancelled", () => {
  const { at, fired } = startAndFire();
  at("long", 1000);
  at("short", 20);
  at("cancelled", 30).cancel();
  vi.advanceTimersByTime(2000);
  expect(fired).toEqual(["short@30", "long@1011"]);
});

test("a timer with an earlier deadline replaces the Node.js timer, and does not add a second one", () => {
  const { at } = start();
  at("late", 40);
  at("soon", 10);
  expect(vi.getTimerCount()).toBe(1);
});
