import { expect, test } from "vitest";
import { RunPlaces } from "../../../../src/lib/client/jobs/schedules/run-places.ts";

/**
 * `RunPlaces` is a semaphore for the runs of one client. Requests one permit for each of `kinds`. In the result,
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
  const places = new RunPlaces({ nowMs: () => nowMs, at }, maxRuns);
  const called = [];
  const owners = kinds.map((_, index) => ({ patienceMs: 15_000 * index, checkSoon: () => called.push(index) }));
  const atOnce = [...kinds.keys()].filter((index) => places.take(owners[index], kinds[index]));
  return { places, owners, timers, called, atOnce, advanceTo };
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
])("which runs of a client start at once and which wait: %s", (_, maxRuns, kinds, expectedAtOnce, afterFirst) => {
  const { places, owners, called, atOnce } = ask(kinds, maxRuns);
  expect(atOnce).toEqual(expectedAtOnce);
  places.leave(owners[0]);
  expect(called).toEqual(afterFirst);
});

test("the restart of an interrupted tick waits at most its patienceMs for another tick that is on its last try under maxStarts", () => {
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

test("a run that starts out of turn because it is overdue does not prolong the time that an interrupted tick waits to restart", () => {
  const { places, called, advanceTo } = ask(["last", "repeated"]);
  advanceTo(10_000);
  expect(places.take({ patienceMs: 15_000, checkSoon() {} }, "overdue")).toBe(true);
  advanceTo(15_000);
  expect(called).toEqual([1]);
});

test("a tick on its last try under maxStarts waits for an overdue start no longer than patienceMs (overdue: begun after too long a wait)", () => {
  const { called, advanceTo } = ask(["overdue", "last"]);
  advanceTo(14_999);
  expect(called).toEqual([]);
  advanceTo(15_000);
  expect(called).toEqual([1]);
});

test("a tick on its last try under maxStarts waits its full patienceMs for a newly started overdue run, however long it has waited before", () => {
  const { places, owners, called, advanceTo } = ask(["last", "last"]);
  advanceTo(100_000);
  places.take({ patienceMs: 15_000, checkSoon() {} }, "overdue");
  places.leave(owners[0]);
  advanceTo(114_999);
  expect(called).toEqual([]);
  advanceTo(115_000);
  expect(called).toEqual([1]);
});

test("two ticks on their last try under maxStarts run one right after the other once both have waited their patienceMs for an overdue run", () => {
  const { places, owners, called, advanceTo } = ask(["overdue", "last", "last"]);
  advanceTo(30_000);
  places.leave(owners[1]);
  expect(called).toEqual([1, 2]);
});

test("the restart of an interrupted tick keeps waiting beyond its patienceMs while maxRuns runs are in progress", () => {
  const { places, owners, called, advanceTo } = ask(["last", "repeated", "first"], 2);
  advanceTo(15_000);
  expect(called).toEqual([]);
  places.leave(owners[2]);
  expect(called).toEqual([1]);
});

test.each([
  ["that try ends", 0],
  ["the restart gives up", 1],
])("a restart that waits for another tick's last try under maxStarts leaves no timer behind if %s", (_, leaving) => {
  const { places, owners, timers } = ask(["last", "repeated"]);
  expect(timers.size).toBe(1);
  places.leave(owners[leaving]);
  expect(timers.size).toBe(0);
});

test("a tick's last start under maxStarts waits until another last start has ended, because the other job may be the one that crashes", () => {
  const { places, owners, called, advanceTo } = ask(["last", "last"]);
  advanceTo(3_600_000);
  expect([places.take(owners[1], "last"), called]).toEqual([false, []]);
  places.leave(owners[0]);
  expect(called).toEqual([1]);
});
