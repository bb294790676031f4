import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { interval } from "../../../bench/harness/compare.ts";
import { BenchRecorder } from "../../../bench/harness/record.ts";
import { rankTest, shareTest } from "../../../bench/harness/significance.ts";
import type { Better } from "../../../bench/harness/summary.ts";
import { compare, failovers, medianVerdict, rng, spreadOf } from "./samples.ts";

const around = (middle: number, count: number): number[] =>
  Array.from({ length: count }, (_, place) => middle * (0.9 + (0.2 * place) / count));

describe("a comparison of two benchmark runs", () => {
  test("gives the verdict `noise` if both runs have the same four or more samples", () => {
    const many = fc.array(fc.double({ min: 0.1, max: 1000, noNaN: true }), { minLength: 4, maxLength: 300 });
    fc.assert(
      fc.property(many, (samples) => {
        expect(compare(spreadOf(samples), spreadOf(samples))).toMatchObject([
          { p50: { ratio: 1, verdict: "noise" }, p99: { ratio: 1, verdict: expect.stringMatching(/noise|tooFew/) } },
        ]);
      }),
    );
  });

  test("gives a verdict with four samples in each run, and says that three are too few", () => {
    expect(medianVerdict(around(120, 4), around(10, 4))).toBe("worse");
    expect(medianVerdict(around(120, 3), around(10, 4))).toBe("tooFew");
    expect(medianVerdict(around(10, 100), around(10, 3))).toBe("tooFew");
  });

  test('gives the verdict "too few samples" if three of four samples are ten times faster but the fourth is slower', () => {
    expect(medianVerdict([100, 101, 102, 103], [10, 11, 12, 500])).toBe("tooFew");
  });

  test("detects a doubled failover time with only five samples in each run", () => {
    for (let round = 0; round < 200; round += 1)
      expect(medianVerdict(failovers(5, 1000), failovers(5, 500))).toBe("worse");
  });

  test("calls a difference between two percentages real only if enough trials support it", () => {
    const shareOf = (hits: number, trials: number) => {
      const record = new BenchRecorder();
      for (let trial = 0; trial < trials; trial += 1) record.share("split", trial < hits, {});
      return record.recorded;
    };
    expect(compare(shareOf(1, 4), shareOf(0, 4))).toMatchObject([{ rate: { verdict: "tooFew" } }]);
    expect(compare(shareOf(12, 200), shareOf(10, 200))).toMatchObject([{ rate: { verdict: "noise" } }]);
    expect(compare(shareOf(30, 200), shareOf(10, 200))).toMatchObject([{ rate: { ratio: 3, verdict: "worse" } }]);
  });

  test("rates a clearly shorter time or higher rate as better, and the reverse as worse", () => {
    const slow = around(20, 1000);
    const fast = around(10, 1000);
    expect(compare(spreadOf(fast), spreadOf(slow))).toMatchObject([
      { p50: { verdict: "better" }, p99: { verdict: "better" } },
    ]);
    expect(compare(spreadOf(slow), spreadOf(fast))).toMatchObject([
      { p50: { ratio: 2, verdict: "worse" }, p99: { verdict: "worse" } },
    ]);
    expect(compare(spreadOf(slow, "more"), spreadOf(fast, "more"))).toMatchObject([{ p50: { verdict: "better" } }]);
  });

  test("says that 50 samples are too few for a p99, however large the difference", () => {
    expect(compare(spreadOf(around(10, 50)), spreadOf(around(100, 50)))).toMatchObject([
      { p50: { verdict: "better" }, p99: { verdict: "tooFew" } },
    ]);
  });

  test("can compare the p99 once each run has 600 samples, as the manual says", () => {
    expect(compare(spreadOf(around(10, 600)), spreadOf(around(10, 600)))).toMatchObject([
      { p99: { verdict: "noise" } },
    ]);
  });

  test("rates a difference below 5% as noise, however many samples there are", () => {
    expect(compare(spreadOf(around(10.4, 100_000)), spreadOf(around(10, 100_000)))).toMatchObject([
      { p50: { verdict: "noise" } },
    ]);
  });

  test("calls two rates different only if they are more than 10% apart", () => {
    const rate = (value: number, better: Better) => {
      const record = new BenchRecorder();
      record.rate("r", "x", value, { better });
      return record.recorded;
    };
    expect(compare(rate(109, "more"), rate(100, "more"))).toMatchObject([{ rate: { verdict: "noise" } }]);
    expect(compare(rate(112, "more"), rate(100, "more"))).toMatchObject([{ rate: { verdict: "better" } }]);
    expect(compare(rate(112, "less"), rate(100, "less"))).toMatchObject([{ rate: { verdict: "worse" } }]);
    expect(compare(rate(1, "less"), rate(0, "less"))).toMatchObject([{ rate: { verdict: "worse" } }]);
    expect(compare(rate(0, "less"), rate(0, "less"))).toMatchObject([{ rate: { ratio: 1, verdict: "noise" } }]);
    expect(compare(rate(40, "less"), rate(-1, "less"))).toMatchObject([{ rate: { verdict: "worse" } }]);
    expect(compare(rate(-1, "less"), rate(-1, "less"))).toMatchObject([{ rate: { verdict: "noise" } }]);
  });

  test("reports a measurement as missing if the earlier run has no samples for it", () => {
    const record = new BenchRecorder();
    record.rate("x", "MiB", 1, { better: "less" });
    expect(compare(spreadOf([1]), [])).toEqual([{ type: "missing" }]);
    expect(compare(spreadOf([1]), record.recorded)).toEqual([{ type: "missing" }]);
  });
});

describe("the statistical tests", () => {
  test("the rank test gives the same p-value as a brute-force count over all ways to split the samples, even with ties", () => {
    const few = fc.array(fc.integer({ min: 0, max: 6 }), { minLength: 1, maxLength: 5 });
    fc.assert(
      fc.property(few, few, (one, other) => {
        const pooled = [...one, ...other];
        const lead = (mask: number): number => {
          const sides = [1, 0].map((bit) => pooled.filter((_, at) => ((mask >> at) & 1) === bit));
          return Math.abs(sides[0].flatMap((a) => sides[1].map((b) => Math.sign(a - b))).reduce((a, b) => a + b));
        };
        const masks = [...Array(2 ** pooled.length).keys()].filter(
          (mask) => mask.toString(2).replaceAll("0", "").length === one.length,
        );
        const extreme = masks.filter((mask) => lead(mask) >= lead(2 ** one.length - 1));
        expect(rankTest(one, other)).toBeCloseTo(extreme.length / masks.length, 9);
      }),
    );
  });

  test("for many samples, the rank test follows the normal distribution", () => {
    // U is 4186 of 10000 pairs, which is 1.988 standard deviations from its mean.
    const one = [...Array(100).keys()];
    expect(
      rankTest(
        one,
        one.map((value) => value + 8.5),
      ),
    ).toBeCloseTo(0.047, 3);
  });

  test("the test that compares two proportions gives the p-value of the hypergeometric distribution", () => {
    expect(shareTest({ hits: 4, trials: 4 }, { hits: 0, trials: 4 })).toBeCloseTo(2 / 70, 9);
    expect(shareTest({ hits: 1, trials: 4 }, { hits: 3, trials: 4 })).toBeCloseTo(34 / 70, 9);
  });
});

describe("the confidence interval of a percentile", () => {
  test("contains the true value in about 95% of trials", () => {
    let held = 0;
    for (let round = 0; round < 1_000; round += 1) {
      const samples = Array.from({ length: 200 }, () => rng.unit()).sort((a, b) => a - b);
      const { low, high } = interval(samples, 0.5);
      if (low <= 0.5 && 0.5 <= high) held += 1;
    }
    expect(held).toBeGreaterThan(920);
  });

  test("has no upper bound if there are too few samples", () => {
    expect(interval(around(1, 100), 0.99).high).toBe(Number.POSITIVE_INFINITY);
    expect(interval(around(1, 1000), 0.99).high).toBeLessThan(2);
  });
});
