/** Parses durations for timers. `setTimeout` overflows above 2^31 - 1 ms, so longer durations are refused. */
import { parseDurationMs } from "./duration.ts";

export const DURATION_MS_MAX = 500 * 3_600_000;

/**
 * Parses `500ms`, `1.5s` or `1m30s` to whole milliseconds. Returns null for other text, and outside of 1 ms to 500 h.
 */
export function parseDuration(text: string): number | null {
  const durationMs = Math.round(parseDurationMs(text) ?? 0);
  return durationMs >= 1 && durationMs <= DURATION_MS_MAX ? durationMs : null;
}
