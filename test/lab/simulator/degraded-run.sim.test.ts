/** Chosen situations of the profile `degraded`, and its progress checker. */
import { expect, test } from "vitest";
import type { Episode } from "../../../src/lab/simulator/degraded/plan.ts";
import { progressProblem } from "../../../src/lab/simulator/degraded/progress.ts";
import { DegradedRun } from "../../../src/lab/simulator/degraded/run.ts";

test.each<[string, Episode, number, number]>([
  ["small values when syncs begin to take 60 ms", { slow: "disk", of: "all", ms: 60 }, 60, 4000],
  ["large values when syncs begin to take 100 ms", { slow: "disk", of: "all", ms: 100 }, 25, 12_000],
  ["large values when the nodes move apart", { slow: "link", of: "all", ms: 80 }, 25, 12_000],
  ["large values when the client moves away", { slow: "link", of: "clients", ms: 200 }, 25, 12_000],
])("a steady load is carried: %s", async (_, episode, putsPerSecond, valueBytes) => {
  const run = new DegradedRun({ seed: 1, nodes: 3 }, { episodes: [episode], writers: 1, putsPerSecond, valueBytes });
  await run.run();
  expect(run.verdict().violations).toEqual([]);
});

test.each([
  [[900, 10, 10, 90], null],
  [[10, 10, 10, 101], "the call of c at 300 ms took 101 ms, and the limit is 100 ms"],
  [[10, 10, Number.POSITIVE_INFINITY], "the call of c at 200 ms has not succeeded, and the limit is 100 ms"],
  [[10, 10, 30, 30], "the median call took 30 ms, and the limit is 20 ms"],
  [[10], "no call was made"],
])("for waits of %j ms, of which the first is before the settling, the checker reports: %s", (waits, problem) => {
  const calls = waits.map((tookMs, at) => ({ client: "c", startMs: 100 * at, tookMs }));
  expect(progressProblem(calls, { fromMs: 100, untilMs: 1000, msMax: { median: 20, longest: 100 } })).toBe(problem);
});
