/** Finds the bands and the outages that the timeline draws. Neither reaches into a gap. */
import { liesInGap, observedParts } from "../gaps.ts";
import type { TimeRange } from "../history.ts";
import { outageUntilMs } from "../outage.ts";
import type { Leadership } from "../protocol.ts";
import type { Model } from "./model.ts";

export interface Band extends Pick<Leadership, "term" | "leader"> {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** Returns the observed parts of each leadership. An election that was reported in a gap gets a band of no length. */
export const bandsOf = ({ leaderships, gaps, latestMs }: Model): Band[] =>
  leaderships.flatMap(({ term, leader, fromMs, untilMs }) => {
    const parts = observedParts(gaps, [fromMs, untilMs ?? Math.max(fromMs, latestMs)]);
    // A leadership from 0 began at an unknown time before the dashboard attached.
    const needsMark = fromMs > 0 && parts[0]?.[0] !== fromMs;
    const ranges: TimeRange[] = needsMark ? [[fromMs, fromMs], ...parts] : parts;
    return ranges.map((range) => ({ term, leader, fromMs: range[0], untilMs: range[1] }));
  });

/** Returns the intervals in which no write could commit: until a new leader's first commit, or under a stuck leader. */
export function outagesOf({ leaderships, samples, gaps, latestMs }: Model): TimeRange[] {
  const endedMs = leaderships.at(-1)?.untilMs ?? null;
  const outages: TimeRange[] = [
    ...leaderships.slice(1).map((one): TimeRange => [one.outageFromMs, outageUntilMs(one)]),
    ...samples.filter(({ isStalled }) => isStalled).map(({ fromMs, atMs }): TimeRange => [fromMs, atMs]),
    ...(endedMs === null ? [] : [[endedMs, latestMs] as const]),
  ];
  return outages.flatMap((outage) => observedParts(gaps, outage)).filter((part) => !liesInGap(gaps, part));
}
