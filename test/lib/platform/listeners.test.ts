/** What becomes of the events of a listener that is slow, and the warnings about it. */
import { setImmediate as turn } from "node:timers/promises";
import { expect, test } from "vitest";
import { Listeners } from "../../../src/lib/platform/listeners.ts";
import { realClock } from "../../../src/lib/platform/real-clock.ts";
import { withResolvers } from "../../../src/lib/platform/with-resolvers.ts";

function setUp() {
  const time = { nowMs: 0 };
  const warnings: object[] = [];
  const errors: unknown[] = [];
  const timers = new Set<{ atMs: number; callback(): void }>();
  const at = (atMs: number, callback: () => void) => {
    const timer = { atMs, callback, cancel: () => void timers.delete(timer) };
    timers.add(timer);
    return timer;
  };
  const passTo = async (nowMs: number) => {
    await turn();
    time.nowMs = nowMs;
    for (const timer of [...timers]) if (timer.atMs <= nowMs && timers.delete(timer)) timer.callback();
    await turn();
  };
  const owner = {
    clock: { nowMs: () => time.nowMs, at },
    isClosing: () => false,
    onError: (error: unknown) => void errors.push(error),
    warn: (values: object, message: string) => void warnings.push({ ...values, message }),
  };
  return { time, warnings, errors, timers, passTo, listeners: new Listeners<number>(owner, { event: "tick" }) };
}

test("an event that arrives when a call has lasted 10 s causes one warning for each such listener", async () => {
  const { time, warnings, listeners } = setUp();
  const first = () => new Promise(() => {});
  listeners.add(first);
  listeners.add(() => new Promise(() => {}));
  listeners.add(async () => {});
  listeners.emit(1);
  await turn();
  time.nowMs = 9999;
  listeners.emit(2);
  expect(warnings).toEqual([]);
  await turn();
  time.nowMs = 10_000;
  listeners.emit(3);
  listeners.emit(4);
  const message = expect.stringContaining("has not finished in 10 s");
  expect(warnings).toEqual([
    { event: "tick", listener: "first", message },
    { event: "tick", message },
  ]);
});

test("an event waits until the running call is 10 s old, and the calls after it keep their order", async () => {
  const { errors, passTo, listeners } = setUp();
  const calls = [withResolvers(), withResolvers(), withResolvers()];
  const seen: number[] = [];
  listeners.add((event) => seen.push(event) && calls[event]?.promise);
  for (const event of calls.keys()) listeners.emit(event);
  await passTo(9999);
  expect(seen).toEqual([0]);
  await passTo(10_000);
  expect(seen).toEqual([0, 1]);
  calls[0]?.reject("late");
  await passTo(19_999);
  expect([seen, errors]).toEqual([[0, 1], ["late"]]);
  calls[1]?.resolve();
  await turn();
  expect(seen).toEqual([0, 1, 2]);
});

test("a timer runs only while an event waits for a call, so that it keeps no process alive", async () => {
  const { timers, listeners } = setUp();
  const { promise, resolve } = withResolvers();
  const forever = () => new Promise(() => {});
  listeners.add(() => promise);
  listeners.add(forever);
  listeners.emit(1);
  await turn();
  expect(timers.size).toBe(0);
  listeners.emit(2);
  expect(timers.size).toBe(2);
  resolve();
  listeners.remove(forever);
  await turn();
  expect(timers.size).toBe(0);
});

test("a backlog of short calls that lasts a minute causes no warning", async () => {
  const { time, warnings, listeners } = setUp();
  let calls = 0;
  listeners.add(async () => {
    await turn();
    time.nowMs += 6000;
    if (++calls < 10) listeners.emit(calls);
  });
  for (let event = 0; event < 5; event++) listeners.emit(event);
  await expect.poll(() => calls).toBe(14);
  expect(warnings).toEqual([]);
});

test("a listener that has returned causes no warning when another one blocks the thread for 10 s", async () => {
  const { time, warnings, listeners } = setUp();
  listeners.add(() => "done");
  listeners.add((event) => {
    time.nowMs += 10_000;
    if (event === 1) listeners.emit(2);
  });
  listeners.emit(1);
  await turn();
  expect([time.nowMs, warnings]).toEqual([20_000, []]);
});

test("a listener that begins to lose events causes one warning, and another only after it has caught up", async () => {
  const { warnings, listeners } = setUp();
  const { promise, resolve } = withResolvers<void>();
  const emit = (count: number) => {
    for (let event = 0; event < count; event++) listeners.emit(event);
  };
  listeners.add(() => promise);
  emit(1);
  await turn();
  emit(10_000);
  expect(warnings).toEqual([]);
  emit(500);
  expect(warnings).toEqual([{ event: "tick", message: expect.stringContaining("more than 10000 events behind") }]);
  resolve();
  await turn();
  emit(10_001);
  expect(warnings).toHaveLength(2);
});

test("events that wait for a call which never settles do not keep the process alive", async () => {
  const timeouts = () => process.getActiveResourcesInfo().filter((kind) => kind === "Timeout").length;
  const listeners = new Listeners<number>({ clock: realClock, isClosing: () => true, onError() {}, warn() {} }, {});
  listeners.add(() => new Promise(() => {}));
  listeners.emit(1);
  await turn();
  const before = timeouts();
  listeners.emit(2);
  expect(timeouts()).toBe(before);
  listeners.discardWaiting();
});
