import fc from "fast-check";
import { expect, test } from "vitest";
import { DURATION_MS_MAX, parseDuration, parseTimeoutRange, parseWaitMs } from "../../../src/cli/args/duration.ts";
import { WAIT_MS_MAX } from "../../../src/lib/raft/core/types.ts";

const UNITS = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 } as const;

test("a whole number with a unit parses to that duration, unless it exceeds the longest allowed duration", () => {
  const units = fc.constantFrom(...(Object.keys(UNITS) as (keyof typeof UNITS)[]));
  fc.assert(
    fc.property(fc.nat({ max: 2_000_000_000 }), units, (amount, unit) => {
      const inMs = amount * UNITS[unit];
      const allowed = inMs >= 1 && inMs <= DURATION_MS_MAX;
      expect(parseDuration(`${amount}${unit}`)).toBe(allowed ? inMs : null);
    }),
  );
});

test.each([
  ["1d", "24h"],
  ["1w2d", "216h"],
  ["5min", "5m"],
  ["1h 30min", "90m"],
  ["2 hours", "2h"],
  ["1min5sec20msec", "65020ms"],
  ["2000us", "2ms"],
  ["2000µs", "2ms"],
])("the duration %s parses to the same value as %s", (typed, plain) => {
  expect(parseDuration(typed)).toBe(parseDuration(plain) ?? Number.NaN);
});

test("fractions are rounded to whole milliseconds", () => {
  expect(parseDuration("1.5s")).toBe(1500);
  expect(parseDuration("0.25m")).toBe(15_000);
  expect(parseDuration("0.6ms")).toBe(1);
  expect(parseDuration("0.4ms")).toBeNull();
});

test("every accepted duration is short enough for setTimeout", () => {
  fc.assert(
    fc.property(fc.stringMatching(/^\d{1,12}(\.\d{1,3})?(ms|s|m|h)$/), (text) => {
      const durationMs = parseDuration(text);
      if (durationMs !== null) expect(durationMs).toBeLessThan(2 ** 31);
      if (durationMs !== null) expect(Number.isInteger(durationMs) && durationMs >= 1).toBe(true);
    }),
  );
});

test("text that is no duration is refused", () => {
  fc.assert(
    fc.property(fc.string(), (text) => {
      fc.pre(!/^(\d+(\.\d+)? ?[wdhmsu][a-z]* ?)+$/.test(text));
      expect(parseDuration(text)).toBeNull();
    }),
  );
});

test("a range is two durations separated by one hyphen", () => {
  const wait = fc.integer({ min: 3, max: WAIT_MS_MAX });
  fc.assert(
    fc.property(wait, wait, (minMs, maxMs) => {
      expect(parseTimeoutRange(`${minMs}-${maxMs}`)).toEqual({ minMs, maxMs });
      expect(parseTimeoutRange(`${minMs}-${maxMs}-1`)).toBeNull();
      expect(parseTimeoutRange(`${minMs} ${maxMs}`)).toBeNull();
    }),
  );
  expect(parseTimeoutRange("2-500")).toBeNull();
});

test("parseWaitMs accepts a whole number of milliseconds only from 1 to the maximum", () => {
  fc.assert(
    fc.property(fc.integer(), (value) => {
      expect(parseWaitMs(String(value))).toBe(value >= 1 && value <= WAIT_MS_MAX ? value : null);
    }),
  );
});
