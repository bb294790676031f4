import { expect, test } from "vitest";
import { RunSlots } from "../../../../src/lib/client/jobs/schedules/run-slots.ts";

/**
 * `RunSlots` is a semaphore for the runs of one client. Requests one permit for each of `kinds`. In the result,
 * `atOnce` lists the requests that were granted at once, `called` those granted later, and `timers` the timers that are
 * set.
 */
function ask(kinds, maxRuns) {
  const timers = new Set();
  const at = (atMs, fire) => {
    const timer = { atMs, fire, cancel: () => timers.delete(timer) };
    timers.add(timer);
    return timer;
  };
  let nowMs = 0;
  const advanceTo = (atMs) => {
    nowMs = atMs;
    for (const timer of [...timers]) if (timer.atMs <= atMs && timers.delete(timer)) timer.fire();
  };
  const slots = new RunSlots({ nowMs: () => nowMs, at }, maxRuns);
  const called = [];
  const owners = kinds.map((_, index) => ({ patienceMs: 15_000 * index, checkSoon: () => called.push(index) }));
  const atOnce = [...kinds.keys()].filter((index) => slots.take(owners[index], kinds[index]));
  return { slots, owners, timers, called, atOnce, advanceTo };
}

test.each([
  ["runs beyond maxRuns wait in order", 2, ["first", "first", "first", "first"], [0, 1], [2]],
  [
    "a tick's last allowed start waits for other interrupted ticks",
    undefined,
    ["repeated", "last", "first"],
    [0, 2],
    [1],
  ],
  [
    "interrupted ticks wait for another tick's last allowed start",
    undefined,
    ["last", "repeated", "last", "repeated"],
    [0],
    [1, 3],
  ],
  [
    "a restart waits for only one of two ticks that are on their last allowed start",
    undefined,
    ["last", "last", "repeated"],
    [0],
    [2],
  ],
  ["a start that has waited too long (overdue) waits for nobody", undefined, ["last", "overdue"], [0, 1], []],
  ["an overdue start keeps other interrupted ticks waiting", undefined, ["overdue", "repeated", "last"], [0], [1]],
  [
    "a restart waits for both a last allowed start and an overdue start",
    undefined,
    ["last", "overdue", "repeated"],
    [0, 1],
    [],
  ],
])(
  "a client starts each run at once or makes it wait, by this rule: %s",
  (_, maxRuns, kinds, expectedAtOnce, afterFirst) => {
    const { slots, owners, called, atOnce } = ask(kinds, maxRuns);
    expect(atOnce).toEqual(expectedAtOnce);
    slots.leave(owners[0]);
    expect(called).toEqual(afterFirst);
  },
);

test("an interrupted tick waits at most patienceMs for another job's final attempt to end, and then restarts", () => {
  const { called, advanceTo } = ask(["last", "repeated", "repeated"]);
  advanceTo(14_999);
  expect(called).toEqual([]);
  advanceTo(15_000);
  expect(called).toEqual([1]);
  advanceTo(29_999);
  expect(called).toEqual([1]);
  advanceTo(30_000);
  expect(called).toEqual([1, 2]);
});

test("an interrupted tick that is waiting for another job restarts after patienceMs, even if a third job starts meanwhile", () => {
  const { slots, called, advanceTo } = ask(["last", "repeated"]);
  advanceTo(10_000);
  expect(slots.take({ patienceMs: 15_000, checkSoon() {} }, "overdue")).toBe(true);
  advanceTo(15_000);
  expect(called).toEqual([1]);
});

test("a tick's final attempt waits at most patienceMs for another job that has started out of turn", () => {
  const { called, advanceTo } = ask(["overdue", "last"]);
  advanceTo(14_999);
  expect(called).toEqual([]);
  advanceTo(15_000);
  expect(called).toEqual([1]);
});

test("when another job starts out of turn, a tick's final attempt waits a full patienceMs for it, however long it has waited already", () => {
  const { slots, owners, called, advanceTo } = ask(["last", "last"]);
  advanceTo(100_000);
  slots.take({ patienceMs: 15_000, checkSoon() {} }, "overdue");
  slots.leave(owners[0]);
  advanceTo(114_999);
  expect(called).toEqual([]);
  advanceTo(115_000);
  expect(called).toEqual([1]);
});

test("two final attempts that have waited patienceMs for a job that started out of turn then run one right after the other", () => {
  const { slots, owners, called, advanceTo } = ask(["overdue", "last", "last"]);
  advanceTo(30_000);
  slots.leave(owners[1]);
  expect(called).toEqual([1, 2]);
});

test("an interrupted tick does not restart while maxRuns runs are in progress, however long it has waited", () => {
  const { slots, owners, called, advanceTo } = ask(["last", "repeated", "first"], 2);
  advanceTo(15_000);
  expect(called).toEqual([]);
  slots.leave(owners[2]);
  expect(called).toEqual([1]);
});

test.each([
  ["that try ends", 0],
  ["the restart gives up", 1],
])(
  "when an interrupted tick waits to restart during another job's last try, its timer is removed if %s",
  (_, leaving) => {
    const { slots, owners, timers } = ask(["last", "repeated"]);
    expect(timers.size).toBe(1);
    slots.leave(owners[leaving]);
    expect(timers.size).toBe(0);
  },
);

test("a job's final attempt waits until another job's final attempt has ended, so that one crash cannot fail both", () => {
  const { slots, owners, called, advanceTo } = ask(["last", "last"]);
  advanceTo(3_600_000);
  expect([slots.take(owners[1], "last"), called]).toEqual([false, []]);
  slots.leave(owners[0]);
  expect(called).toEqual([1]);
});
