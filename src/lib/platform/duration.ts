/**
 * The one syntax for durations, shared by flags, the prompt, scenarios and the fault API: `50ms`, `1.5s`, `1m30s`,
 * `5min`, `1d`, and ranges such as `150ms-300ms`. Each caller sets its own limits, and decides whether a number
 * without a unit has a meaning.
 */
import { toHalfWidth } from "./full-width.ts";

const NUMBER = String.raw`\d+(?:\.\d+)?`;
const RANGE_SEPARATOR = String.raw`\s*(?:-|~|\.\.)\s*`;

/**
 * The spellings of Go, Prometheus and systemd. Months and years have no fixed length, and `M` means
 * either a month or a minute.
 */
const UNITS = [
  ["weeks?|w", 604_800_000],
  ["days?|d", 86_400_000],
  ["hours?|hrs?|h", 3_600_000],
  ["minutes?|mins?|m(?!s)", 60_000],
  ["seconds?|secs?|s", 1000],
  ["msecs?|ms", 1],
  ["usecs?|[uµμ]s", 0.001],
] as const;

/**
 * Regular expression sources for a tokenizer. They find where a duration or a range ends; the
 * parsers below validate it.
 */
export const DURATION_PATTERN = `(?:${NUMBER}(?:${UNITS.map(([names]) => names).join("|")}))+`;
export const DURATION_RANGE_PATTERN = `(?:${DURATION_PATTERN}|${NUMBER})${RANGE_SEPARATOR}${DURATION_PATTERN}`;

const DURATION = new RegExp(`^${UNITS.map(([names]) => `(?:(${NUMBER}) ?(?:${names}) ?)?`).join("")}$`);
const BARE_NUMBER = /^\d+$/;

/**
 * Returns the duration in milliseconds, not rounded, or null if `text` is not a duration. Units go from large to small.
 *
 * @param bareUnitMs The unit of a whole number that has none. By default such a number is refused.
 * @example
 * parseDurationMs("1m30s"); // 90000
 * parseDurationMs("50", 1); // 50
 */
export function parseDurationMs(text: string, bareUnitMs: number | null = null): number | null {
  const plain = toHalfWidth(text);
  if (BARE_NUMBER.test(plain)) return bareUnitMs === null ? null : Number(plain) * bareUnitMs;
  const match = plain === "" ? null : DURATION.exec(plain);
  if (match === null) return null;
  return UNITS.reduce((sum, [, unitMs], at) => sum + Number(match[at + 1] ?? 0) * unitMs, 0);
}

export interface DurationRange {
  readonly minMs: number;
  readonly maxMs: number;
}

/**
 * Parses two durations with `-`, `~` or `..` between them, or returns null. The caller checks their order.
 *
 * A number without a unit is in milliseconds. It is refused next to any other unit, because `1-2s` could
 * begin at 1 ms or at 1 s.
 *
 * @example
 * parseDurationRange("500ms-1s"); // { minMs: 500, maxMs: 1000 }
 */
export function parseDurationRange(text: string): DurationRange | null {
  const ends = toHalfWidth(text).split(new RegExp(RANGE_SEPARATOR));
  if (ends.length !== 2) return null;
  const bareUnitMs = ends.every((end) => /^[\d.]+(ms)?$/.test(end)) ? 1 : null;
  const [minMs = null, maxMs = null] = ends.map((end) => parseDurationMs(end, bareUnitMs));
  return minMs === null || maxMs === null ? null : { minMs, maxMs };
}
