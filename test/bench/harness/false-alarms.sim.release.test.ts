/** Simulates many comparisons of two runs that differ only by chance. */
import { expect, test } from "vitest";
import { rankTest } from "../../../bench/harness/significance.ts";
import { failovers, medianVerdict } from "./samples.ts";

const TRIALS = 10_000;
/**
 * The most false alarms that a test accepts. It is the number expected at a rate of 5% plus five standard deviations,
 * or 6.1% of the trials. A true rate of 5% exceeds this limit with about one seed in a million.
 */
const FALSE_ALARMS_MAX = 0.05 * TRIALS + 5 * Math.sqrt(TRIALS * 0.05 * 0.95);

/** Counts the trials in which `differ` tells two runs of one distribution apart. */
function falseAlarms(count: number, differ: (one: number[], other: number[]) => boolean): number {
  const trials = Array.from({ length: TRIALS }, () => differ(failovers(count, 500), failovers(count, 500)));
  return trials.filter(Boolean).length;
}

test.each([4, 5, 10, 100])(
  "two runs of %i samples from the same distribution are wrongly called different in at most about one comparison of twenty",
  (count) => {
    const differ = (one, other) => ["better", "worse"].includes(medianVerdict(one, other));
    expect(falseAlarms(count, differ)).toBeLessThanOrEqual(FALSE_ALARMS_MAX);
  },
);

test("a significance level of 7.6% instead of 5% would exceed the number of false alarms that these tests allow", () => {
  expect(falseAlarms(10, (one, other) => rankTest(one, other) <= 0.076)).toBeGreaterThan(FALSE_ALARMS_MAX);
});
