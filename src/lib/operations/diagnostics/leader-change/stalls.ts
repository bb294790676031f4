/**
 * Compares a node's stalls with the interval in which the node was silent.
 *
 * A stall counts only as far as it overlaps that interval, because the node was in contact again after any earlier
 * stall. The comparison allows for small differences between wall clocks.
 */
import type { Stall } from "./observation.ts";

/** The tolerance for differences between wall clocks and for delays in reporting. */
export const SLACK_MS = 300;

export interface TimeSpan {
  readonly fromMs: number;
  readonly untilMs: number;
}

export const middleOf = ({ fromMs, untilMs }: TimeSpan): number => (fromMs + untilMs) / 2;

/** A stall's `atMs` is its end. */
const overlapMs = ({ atMs, forMs }: Stall, { fromMs, untilMs }: TimeSpan): number =>
  Math.max(0, Math.min(atMs, untilMs) - Math.max(atMs - forMs, fromMs));

const withSlack = ({ fromMs, untilMs }: TimeSpan): TimeSpan => ({
  fromMs: fromMs - SLACK_MS,
  untilMs: untilMs + SLACK_MS,
});

export const stallsAround = (stalls: readonly Stall[], time: TimeSpan): Stall[] =>
  stalls.filter((stall) => overlapMs(stall, withSlack(time)) > 0);

/**
 * Returns the stall that overlaps `time` most. Returns null if the stalls around `time` together overlap it by less
 * than `leastMs`, or if their full lengths add up to less than `lengthMs`.
 */
export function worstStall(stalls: readonly Stall[], time: TimeSpan, leastMs: number, lengthMs: number): Stall | null {
  const about = withSlack(time);
  const near = stallsAround(stalls, time);
  const sum = (msOf: (stall: Stall) => number): number => near.reduce((total, stall) => total + msOf(stall), 0);
  if (near.length === 0 || sum(({ forMs }) => forMs) < lengthMs || sum((stall) => overlapMs(stall, about)) < leastMs)
    return null;
  return near.reduce((a, b) => (overlapMs(b, time) > overlapMs(a, time) ? b : a));
}

/** Returns the part of the stall that lies within `time`, or an empty list. */
export function clipped(stall: Stall, time: TimeSpan): Stall[] {
  const forMs = overlapMs(stall, time);
  return forMs > 0 ? [{ ...stall, atMs: Math.min(stall.atMs, time.untilMs), forMs }] : [];
}
