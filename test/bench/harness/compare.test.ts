import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { compare, interval } from "../../../bench/harness/compare.ts";
import { BenchRecorder } from "../../../bench/harness/record.ts";
import type { Better } from "../../../bench/harness/summary.ts";
import { Rng } from "../../../src/lab/rng.ts";
import { SEED } from "../../support/seed.ts";

const rng = new Rng(`samples ${SEED}`);

function spreadOf(samples: readonly number[], better: Better = "less") {
  const record = new BenchRecorder();
  record.spread("x", "ms", { better }).addAll(samples);
  return record.recorded;
}

const around = (middle: number, count: number): number[] =>
  Array.from({ length: count }, (_, place) => middle * (0.9 + (0.2 * place) / count));

describe("a comparison", () => {
  test("rates identical samples as noise", () => {
    const many = fc.array(fc.double({ min: 0.1, max: 1000, noNaN: true }), { minLength: 1, maxLength: 300 });
    fc.assert(
      fc.property(many, (samples) => {
        expect(compare(spreadOf(samples), spreadOf(samples))).toMatchObject([
          { p50: { ratio: 1, verdict: "noise" }, p99: { ratio: 1, verdict: "noise" } },
        ]);
      }),
    );
  });

  test("rates a clearly shorter time or higher rate as better, and the reverse as worse", () => {
    const [slow, fast] = [around(20, 1000), around(10, 1000)];
    expect(compare(spreadOf(fast), spreadOf(slow))).toMatchObject([
      { p50: { verdict: "better" }, p99: { verdict: "better" } },
    ]);
    expect(compare(spreadOf(slow), spreadOf(fast))).toMatchObject([
      { p50: { ratio: 2, verdict: "worse" }, p99: { verdict: "worse" } },
    ]);
    expect(compare(spreadOf(slow, "more"), spreadOf(fast, "more"))).toMatchObject([{ p50: { verdict: "better" } }]);
  });

  test("rates a p99 of few samples as noise, however large the difference", () => {
    expect(compare(spreadOf(around(10, 50)), spreadOf(around(100, 50)))).toMatchObject([
      { p50: { verdict: "better" }, p99: { verdict: "noise" } },
    ]);
  });

  test("rates a difference below 5% as noise, however many samples there are", () => {
    expect(compare(spreadOf(around(10.4, 100_000)), spreadOf(around(10, 100_000)))).toMatchObject([
      { p50: { verdict: "noise" } },
    ]);
  });

  test("rates two rates as different only if they are more than 10% apart", () => {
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
  });

  test("reports a case as missing if the earlier run lacks it or has another unit", () => {
    const record = new BenchRecorder();
    record.rate("x", "MiB", 1, { better: "less" });
    expect(compare(spreadOf([1]), [])).toEqual([{ name: "x", type: "missing" }]);
    expect(compare(spreadOf([1]), record.recorded)).toEqual([{ name: "x", type: "missing" }]);
    const inSeconds = spreadOf([1]).map((one) => ({ ...one, unit: "s" }));
    expect(compare(spreadOf([1]), inSeconds)).toEqual([{ name: "x", type: "missing" }]);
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
