/** Chooses the election timeouts that are worth trying, and the setting to recommend. */
import type { DurationRange } from "../../lib/platform/duration.ts";
import type { TimingConditions } from "./conditions.ts";
import type { TimingResult } from "./measure.ts";

const TIMEOUTS_MS = [
  150,
  300,
  500,
  750,
  ...[1000, 10_000, 100_000].flatMap((ms) => [1, 1.5, 2, 3, 5, 7.5].map((times) => ms * times)),
];
const TIMEOUTS_TRIED = 5;
/** Medians that differ by less than this count as equal. */
const TIE = 1.1;

/** Begins with a timeout that just covers the longest silence, so that the results show where a timing stops working. */
export function timeoutsToTry({ rttMs, jitterMs, syncMs, pauseMs }: TimingConditions): DurationRange[] {
  const silenceMs = Math.max(rttMs + 2 * jitterMs + pauseMs, syncMs);
  return TIMEOUTS_MS.filter((ms) => ms >= silenceMs)
    .slice(0, TIMEOUTS_TRIED)
    .map((minMs) => ({ minMs, maxMs: 2 * minMs }));
}

/** The default lease already makes the leader send five heartbeats in one timeout. */
export const heartbeatsToTry = ({ minMs }: DurationRange): number[] => [
  ...new Set([5, 10].map((count) => Math.max(1, Math.floor(minMs / count)))),
];

/** Of the stable settings whose failover after a pause is about the fastest, returns the one with the fewest messages. */
export function recommendTiming(results: readonly TimingResult[]): TimingResult | null {
  const failoverMs = ({ pause }: TimingResult): number => pause.p50 ?? Infinity;
  const stable = results.filter(({ isStable }) => isStable);
  const fastestMs = Math.min(...stable.map(failoverMs));
  const fastest = stable.filter((result) => failoverMs(result) <= fastestMs * TIE);
  return fastest.sort((a, b) => (a.idleMessagesPerSecond ?? 0) - (b.idleMessagesPerSecond ?? 0))[0] ?? null;
}
