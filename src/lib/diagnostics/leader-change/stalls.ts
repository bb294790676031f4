/**
 * Times in which a node stood still, held against the time in which it was missed.
 *
 * Law: a stop counts as far as it falls into that time. Who stood still before it, however long, was heard again; and calendars
 * of different threads may be a little apart.
 */
import type { Stall } from "./observation.ts";

/** What calendars of different threads, and the moments of telling, may be apart. */
export const SLACK_MS = 300;

export interface Interval {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** A stop is told of at its end. */
const overlapMs = ({ atMs, forMs }: Stall, { fromMs, untilMs }: Interval): number =>
  Math.max(0, Math.min(atMs, untilMs) - Math.max(atMs - forMs, fromMs));

/**
 * The stop that took up most of `time`; null where all about it took up less than `leastMs` of it, or lasted less than
 * `lengthMs`, with what lies before and behind.
 */
export function worstStall(stalls: readonly Stall[], time: Interval, leastMs: number, lengthMs: number): Stall | null {
  const about = { fromMs: time.fromMs - SLACK_MS, untilMs: time.untilMs + SLACK_MS };
  const near = stalls.filter((stall) => overlapMs(stall, about) > 0);
  const sum = (msOf: (stall: Stall) => number): number => near.reduce((total, stall) => total + msOf(stall), 0);
  if (near.length === 0 || sum(({ forMs }) => forMs) < lengthMs || sum((stall) => overlapMs(stall, about)) < leastMs)
    return null;
  return near.reduce((a, b) => (overlapMs(b, time) > overlapMs(a, time) ? b : a));
}

/** As much of it as falls into that time. */
export function clipped(stall: Stall, time: Interval): Stall[] {
  const forMs = overlapMs(stall, time);
  return forMs > 0 ? [{ ...stall, atMs: Math.min(stall.atMs, time.untilMs), forMs }] : [];
}
