/** Computes the ticks of a schedule, as times on the wall clock. It reads no clock itself. */

import { invalidOption } from "../../errors.ts";
import { KEY_TTL_MS_MAX } from "../../store/limits.ts";
import { checkedWhole } from "../values/arguments.ts";
import { checkedText } from "../values/kv-arguments.ts";
import { checkedRule, intervalMsOf, splitZone } from "./cron/dialects.ts";
import { countTicks, tickAfter, tickBefore } from "./cron/ticks.ts";
import { zoneWarnings } from "./cron/time-zone.ts";

/** When a schedule is due: either `cron` or `everyMs`. */
export interface ScheduleTimes {
  /** A cron expression of five fields, or of six with the seconds first, or a name such as "@daily". */
  readonly cron?: string | undefined;
  /** The IANA time zone of `cron`. The default is "UTC". */
  readonly timeZone?: string | undefined;
  /** The interval, in ms from 10 to ten years. The ticks are its multiples since 1970. */
  readonly everyMs?: number | undefined;
}

export interface Timetable {
  readonly times: ScheduleTimes;
  /** Warnings, in English, about an expression or a zone that is valid but probably a mistake. */
  readonly warnings: readonly string[];
  /** Returns the first tick after `ms`. */
  after(ms: number): number;
  /** Returns the last tick up to and including `ms`. */
  latest(ms: number): number;
  /** Counts the ticks after `fromMs` up to and including `untilMs`. */
  count(fromMs: number, untilMs: number): number;
}

export const EVERY_MS_MIN = 10;
const CRON_BYTES_MAX = 512;

/** @throws GraftError INVALID_OPTION */
export function timetableOf({ cron, timeZone, everyMs }: ScheduleTimes): Timetable {
  if (cron !== undefined && everyMs !== undefined)
    throw invalidOption("everyMs", everyMs, "either cron or everyMs, not both");
  if (cron !== undefined) return cronTimetable(cron, timeZone);
  if (everyMs === undefined) throw invalidOption("cron", cron, "either cron or everyMs");
  if (timeZone !== undefined) throw invalidOption("timeZone", timeZone, "a time zone only together with cron");
  return intervalTimetable(checkedWhole("everyMs", everyMs, EVERY_MS_MIN, KEY_TTL_MS_MAX));
}

function intervalTimetable(everyMs: number): Timetable {
  const numberAt = (ms: number): number => Math.floor(ms / everyMs);
  return {
    times: { everyMs },
    warnings: [],
    after: (ms) => (numberAt(ms) + 1) * everyMs,
    latest: (ms) => numberAt(ms) * everyMs,
    count: (fromMs, untilMs) => numberAt(untilMs) - numberAt(fromMs),
  };
}

function cronTimetable(cron: string, givenZone: string | undefined): Timetable {
  checkedText("cron", cron, 1, CRON_BYTES_MAX);
  const { zone = givenZone, expression } = splitZone(cron);
  if (givenZone !== undefined && zone !== givenZone)
    throw invalidOption("timeZone", givenZone, `${zone}, which the expression names`);
  const everyMs = intervalMsOf(expression);
  if (everyMs !== null) {
    if (zone !== undefined)
      throw invalidOption("timeZone", zone, "no time zone, because the expression is an interval");
    return intervalTimetable(checkedWhole("cron", Math.round(everyMs), EVERY_MS_MIN, KEY_TTL_MS_MAX));
  }
  const timeZone = zone === undefined ? "UTC" : zone;
  const ofZone = zoneWarnings(timeZone);
  const { warnings, ...rule } = checkedRule(expression, timeZone);
  return {
    times: { cron: expression, timeZone },
    warnings: [...warnings, ...ofZone],
    after: (ms) => tickAfter(rule, ms),
    latest: (ms) => tickBefore(rule, tickAfter(rule, ms)),
    // `fromMs` is raised to 0, because a damaged record may hold a time long before 1970.
    count: (fromMs, untilMs) =>
      tickAfter(rule, Math.max(fromMs, 0)) > untilMs ? 0 : countTicks(rule, Math.max(fromMs, 0), untilMs),
  };
}
