import { expect, test } from "vitest";
import { RunPlaces } from "../../../../src/lib/client/jobs/schedules/run-places.ts";

test.each([
  ["runs beyond maxRuns wait in order", 2, ["first", "first", "first", "first"], [0, 1], [2]],
  ["a last start waits for other interrupted ticks", undefined, ["repeated", "last", "first"], [0, 2], [1]],
  ["interrupted ticks wait for a last start", undefined, ["last", "repeated", "last", "repeated"], [0], [1, 3]],
])("%s", (_, maxRuns, kinds, atOnce, afterFirst) => {
  const [places, called] = [new RunPlaces(maxRuns), []];
  const owners = kinds.map((_, at) => ({ checkSoon: () => called.push(at) }));
  expect([...kinds.keys()].filter((at) => places.take(owners[at], kinds[at]))).toEqual(atOnce);
  places.leave(owners[0]);
  expect(called).toEqual(afterFirst);
});
