import { expect, test } from "vitest";
import { RunPlaces } from "../../../../src/lib/client/jobs/schedules/run-places.ts";

/**
 * Requests one place for each of `kinds`. In the result, `atOnce` lists the owners that got a place at once, `called`
 * those that got one later, and `timers` the timers that are set.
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
  const places = new RunPlaces({ nowMs: () => nowMs, at }, maxRuns);
  const called = [];
  const owners = kinds.map((_, index) => ({ patienceMs: 15_000 * index, checkSoon: () => called.push(index) }));
  const atOnce = [...kinds.keys()].filter((index) => places.take(owners[index], kinds[index]));
  return { places, owners, timers, called, atOnce, advanceTo };
}

test.each([
  ["runs beyond maxRuns wait in order", 2, ["first", "first", "first", "first"], [0, 1], [2]],
  ["a last start waits for other interrupted ticks", undefined, ["repeated", "last", "first"], [0, 2], [1]],
  ["interrupted ticks wait for a last start", undefined, ["last", "repeated", "last", "repeated"], [0], [1, 3]],
  ["a repeated start does not wait for a second last start", undefined, ["last", "last", "repeated"], [0], [2]],
  ["an overdue start waits for nobody", undefined, ["last", "overdue"], [0, 1], []],
  ["an overdue start keeps interrupted ticks away", undefined, ["overdue", "repeated", "last"], [0], [1]],
  ["interrupted ticks wait for both of two last starts", undefined, ["last", "overdue", "repeated"], [0, 1], []],
])("%s", (_, maxRuns, kinds, expectedAtOnce, afterFirst) => {
  const { places, owners, called, atOnce } = ask(kinds, maxRuns);
  expect(atOnce).toEqual(expectedAtOnce);
  places.leave(owners[0]);
  expect(called).toEqual(afterFirst);
});

test("each repeated start waits for a last start no longer than its own patience", () => {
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

test("an overdue start that begins during a last start does not prolong the wait of a repeated start", () => {
  const { places, called, advanceTo } = ask(["last", "repeated"]);
  advanceTo(10_000);
  expect(places.take({ patienceMs: 15_000, checkSoon() {} }, "overdue")).toBe(true);
  advanceTo(15_000);
  expect(called).toEqual([1]);
});

test("a last start waits for an overdue start no longer than its own patience", () => {
  const { called, advanceTo } = ask(["overdue", "last"]);
  advanceTo(14_999);
  expect(called).toEqual([]);
  advanceTo(15_000);
  expect(called).toEqual([1]);
});

test("a last start waits its full patience for an overdue start, even after a long wait for an earlier last start", () => {
  const { places, owners, called, advanceTo } = ask(["last", "last"]);
  advanceTo(100_000);
  places.take({ patienceMs: 15_000, checkSoon() {} }, "overdue");
  places.leave(owners[0]);
  advanceTo(114_999);
  expect(called).toEqual([]);
  advanceTo(115_000);
  expect(called).toEqual([1]);
});

test("last starts that have waited for an overdue start follow each other without another wait", () => {
  const { places, owners, called, advanceTo } = ask(["overdue", "last", "last"]);
  advanceTo(30_000);
  places.leave(owners[1]);
  expect(called).toEqual([1, 2]);
});

test("a repeated start whose patience is over still waits for a place under maxRuns", () => {
  const { places, owners, called, advanceTo } = ask(["last", "repeated", "first"], 2);
  advanceTo(15_000);
  expect(called).toEqual([]);
  places.leave(owners[2]);
  expect(called).toEqual([1]);
});

test.each([
  ["the last start ends", 0],
  ["the repeated start gives up", 1],
])("a wait leaves no timer behind if %s", (_, leaving) => {
  const { places, owners, timers } = ask(["last", "repeated"]);
  expect(timers.size).toBe(1);
  places.leave(owners[leaving]);
  expect(timers.size).toBe(0);
});

test("a last start waits until another last start has ended, because that job may be the one that crashes", () => {
  const { places, owners, called, advanceTo } = ask(["last", "last"]);
  advanceTo(3_600_000);
  expect([places.take(owners[1], "last"), called]).toEqual([false, []]);
  places.leave(owners[0]);
  expect(called).toEqual([1]);
});
