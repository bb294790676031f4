/** Simulates many comparisons of two runs that differ only by chance. */
import { expect, test } from "vitest";
import { rankTest } from "../../../bench/harness/significance.ts";
import { failovers, medianVerdict } from "./samples.ts";

const TRIALS = 10_000;
/**
 * The most false alarms that chance explains at a rate of 5%: their mean plus five standard deviations, which is 6.1%
 * of the trials. A rate of exactly 5% exceeds it with about one seed in a million.
 */
const FALSE_ALARMS_MAX = 0.05 * TRIALS + 5 * Math.sqrt(TRIALS * 0.05 * 0.95);

/** Counts the trials in which `differ` tells two runs of one distribution apart. */
function falseAlarms(count: number, differ: (one: number[], other: number[]) => boolean): number {
  const trials = Array.from({ length: TRIALS }, () => differ(failovers(count, 500), failovers(count, 500)));
  return trials.filter(Boolean).length;
}

test.each([4, 5, 10, 100])(
  "a comparison calls two runs of %i samples of one distribution different at most one time in twenty, apart from chance",
  (count) => {
    const differ = (one, other) => ["better", "worse"].includes(medianVerdict(one, other));
    expect(falseAlarms(count, differ)).toBeLessThanOrEqual(FALSE_ALARMS_MAX);
  },
);

test("a comparison would exceed that bound if it accepted a significance of 7.6% instead of 5%", () => {
  expect(falseAlarms(10, (one, other) => rankTest(one, other) <= 0.076)).toBeGreaterThan(FALSE_ALARMS_MAX);
});
