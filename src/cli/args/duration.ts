/**
 * The numbers and durations that flags take, with their limits. Each parser returns null for a
 * value that is not allowed.
 */

import { type DurationRange, parseDurationMs, parseDurationRange } from "../../lib/platform/duration.ts";
import { WAIT_MS_MAX } from "../../lib/raft/core/types.ts";

export { DURATION_MS_MAX, parseDuration } from "../../lib/platform/timer-duration.ts";

/** The shortest election timeout that is long enough for three heartbeats of 1 ms. */
const TIMEOUT_MS_MIN = 3;

/** Parses `50ms`, `1.5s`, or `50` in milliseconds, to whole milliseconds from 1 ms to 1 h. */
export function parseWaitMs(text: string): number | null {
  const waitMs = Math.round(parseDurationMs(text, 1) ?? 0);
  return waitMs >= 1 && waitMs <= WAIT_MS_MAX ? waitMs : null;
}

/**
 * Parses `500ms-1s`, or `500-1000` in milliseconds, each from 3 ms to 1 h. `timingProblem` checks the order of the two.
 */
export function parseTimeoutRange(text: string): DurationRange | null {
  const range = parseDurationRange(text);
  if (range === null) return null;
  const minMs = Math.round(range.minMs);
  const maxMs = Math.round(range.maxMs);
  return [minMs, maxMs].every((ms) => ms >= TIMEOUT_MS_MIN && ms <= WAIT_MS_MAX) ? { minMs, maxMs } : null;
}

/**
 * Returns a parser for durations such as `10s`, in whole milliseconds within the limits. With `bareUnitMs`,
 * the unit may be left out.
 */
export const durationWithin =
  (minMs: number, maxMs: number, bareUnitMs?: number) =>
  (text: string): number | null => {
    const ms = Math.round(parseDurationMs(text, bareUnitMs) ?? Number.NaN);
    return ms >= minMs && ms <= maxMs ? ms : null;
  };

/** Accepts digits only. `Number` would also accept "", " 3", "3.0", "0x3" and "3e0". */
export const parseWholeNumber = (text: string, max = 9_999_999_999): number | null =>
  /^\d+$/.test(text) && Number(text) <= max ? Number(text) : null;
