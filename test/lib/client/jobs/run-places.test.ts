import { expect, test } from "vitest";
import { RunPlaces } from "../../../../src/lib/client/jobs/schedules/run-places.ts";

/** Asks for a place of each kind. `timers` are those that are set, and `called` the owners that got a place later. */
function ask(kinds, maxRuns) {
  const timers = new Set();
  const at = (atMs, fire) => {
    const timer = { atMs, fire, cancel: () => timers.delete(timer) };
    timers.add(timer);
    return timer;
  };
  const places = new RunPlaces({ nowMs: () => 0, at }, maxRuns);
  const called = [];
  const owners = kinds.map((_, index) => ({ checkSoon: () => called.push(index) }));
  const atOnce = [...kinds.keys()].filter((index) => places.take(owners[index], kinds[index]));
  return { places, owners, timers, called, atOnce };
}

test.each([
  ["runs beyond maxRuns wait in order", 2, ["first", "first", "first", "first"], [0, 1], [2]],
  ["a last start waits for other interrupted ticks", undefined, ["repeated", "last", "first"], [0, 2], [1]],
  ["interrupted ticks wait for a last start", undefined, ["last", "repeated", "last", "repeated"], [0], [1, 3]],
  ["a repeated start does not wait for a second last start", undefined, ["last", "last", "repeated"], [0], [2]],
  ["an overdue start waits for nobody", undefined, ["last", "overdue"], [0, 1], []],
])("%s", (_, maxRuns, kinds, expectedAtOnce, afterFirst) => {
  const { places, owners, called, atOnce } = ask(kinds, maxRuns);
  expect(atOnce).toEqual(expectedAtOnce);
  places.leave(owners[0]);
  expect(called).toEqual(afterFirst);
});

test("a last start keeps a repeated start away for only 15 s, and leaves no timer behind", () => {
  const { places, owners, timers, called } = ask(["last", "repeated"]);
  const [timer] = timers;
  expect([timer.atMs, called]).toEqual([15_000, []]);
  timer.fire();
  expect(called).toEqual([1]);
  for (const owner of owners) places.leave(owner);
  expect(timers.size).toBe(0);
});

test("a last start keeps another last start away until it ends, because that job may be the one that crashes", () => {
  const { places, owners, timers, called } = ask(["last", "last"]);
  const [timer] = timers;
  timer.fire();
  expect(called).toEqual([]);
  places.leave(owners[0]);
  expect(called).toEqual([1]);
  places.leave(owners[1]);
  expect(timers.size).toBe(0);
});
