/**
 * Compares a case of two runs. It reports a difference only if chance does not explain it, and
 * says so if it cannot tell.
 *
 * - Two medians differ if a rank test of the samples is significant at 5%, and they are more than 5% apart. The test
 *   needs four samples on each side.
 * - Two shares of trials are judged in the same way, with Fisher's exact test.
 * - For the p99, each run's samples give a 95% confidence interval (order statistics: the ranks n q ± 1.96 sqrt(n q
 *   (1 - q)), where a rank beyond the samples means infinity). The difference counts if the intervals do not
 *   overlap and it exceeds 5%.
 * - Any other rate is a single number with an unknown spread. A difference of up to 10% counts as noise.
 *
 * These rules cover only the variation within a run. They mean nothing if the host's load differed between the runs.
 */

import { atShare } from "../../src/lab/timing/percentile.ts";
import type { Recorded } from "./record.ts";
import { type Occurrences, rankTest, shareTest } from "./significance.ts";
import type { Better } from "./summary.ts";

export type ComparisonVerdict = "better" | "worse" | "noise" | "tooFew";

export interface FigureChange {
  /** The current figure divided by the earlier one. */
  readonly ratio: number;
  readonly verdict: ComparisonVerdict;
}

export type Comparison =
  | { readonly type: "spread"; readonly p50: FigureChange; readonly p99: FigureChange }
  | { readonly type: "rate"; readonly rate: FigureChange }
  | { readonly type: "missing" };

/** What a test says about two figures. */
type Evidence = "differ" | "alike" | "tooFew";

const SIGNIFICANCE = 0.05;
/** With three samples on each side, even two runs that do not overlap at all occur by chance one time in ten. */
const SAMPLES_MIN = 4;
const APART = 1.05;
const RATE_APART = 1.1;
/**
 * If a test cannot confirm a change of more than this factor, the samples are too few for their spread. Such a
 * change is never called noise.
 */
const FAR_APART = 2;

export function compareCases(now: Recorded, before: Recorded | undefined): Comparison {
  if (before !== undefined && "rate" in now && "rate" in before)
    return { type: "rate", rate: changeOf(now.rate, before.rate, now.better, rateEvidence(now, before)) };
  if (now.samples === undefined || before?.samples === undefined) return { type: "missing" };
  const is = ascending(now.samples);
  const was = ascending(before.samples);
  const evidence = evidenceOf(rankTest(now.samples, before.samples), Math.min(is.length, was.length));
  const p50 = changeOf(atShare(is, 0.5), atShare(was, 0.5), now.better, evidence);
  return { type: "spread", p50, p99: tailChange(is, was, now.better) };
}

function evidenceOf(probability: number, fewestSamples: number): Evidence {
  if (fewestSamples < SAMPLES_MIN) return "tooFew";
  return probability <= SIGNIFICANCE ? "differ" : "alike";
}

type RecordedRate = Extract<Recorded, { readonly rate: number }>;

function rateEvidence(now: RecordedRate, before: RecordedRate): Evidence {
  if (now.trials === undefined || before.trials === undefined)
    return isApart(now.rate, before.rate, RATE_APART) ? "differ" : "alike";
  const counted = (percent: number, trials: number): Occurrences => ({
    hits: Math.round((percent * trials) / 100),
    trials,
  });
  const probability = shareTest(counted(now.rate, now.trials), counted(before.rate, before.trials));
  return evidenceOf(probability, Math.min(now.trials, before.trials));
}

function tailChange(is: Float64Array, was: Float64Array, better: Better): FigureChange {
  const now = interval(is, 0.99);
  const before = interval(was, 0.99);
  if (now.low > before.high || now.high < before.low) return changeOf(now.value, before.value, better, "differ");
  return changeOf(now.value, before.value, better, Number.isFinite(now.high + before.high) ? "alike" : "tooFew");
}

interface Interval {
  readonly low: number;
  readonly value: number;
  readonly high: number;
}

/** Returns the percentile `share` of the ascending samples, with its confidence interval. */
export function interval(sorted: ArrayLike<number>, share: number): Interval {
  const count = sorted.length;
  const middle = count * share;
  const half = 1.96 * Math.sqrt(count * share * (1 - share));
  const at = (rank: number): number =>
    sorted[rank - 1] ?? (rank < 1 ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY);
  return {
    low: at(Math.floor(middle - half)),
    value: at(Math.max(1, Math.ceil(middle))),
    high: at(Math.ceil(middle + half) + 1),
  };
}

function changeOf(now: number, before: number, better: Better, evidence: Evidence): FigureChange {
  const ratio = now === before ? 1 : now / before; // This also covers 0 / 0.
  if (evidence === "differ" && isApart(now, before, APART))
    return { ratio, verdict: now < before === (better === "less") ? "better" : "worse" };
  return { ratio, verdict: evidence === "tooFew" || isApart(now, before, FAR_APART) ? "tooFew" : "noise" };
}

/** A figure can be negative, such as the growth of memory. */
const isApart = (a: number, b: number, times: number): boolean =>
  Math.abs(a - b) > (times - 1) * Math.min(Math.abs(a), Math.abs(b));

const ascending = (samples: readonly number[]): Float64Array => Float64Array.from(samples).sort();
