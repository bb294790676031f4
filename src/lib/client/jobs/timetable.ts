/** Computes the ticks of a schedule, as times on the wall clock. It reads no clock itself. */
import { Cron } from "croner";
import { invalidOption, reasonOf } from "../../errors.ts";
import type { Clock } from "../../raft/ports/clock.ts";
import { KEY_TTL_MS_MAX } from "../../store/limits.ts";
import { checkedWhole } from "../calls/arguments.ts";
import { checkedText } from "../kv/kv-arguments.ts";

/** When a schedule is due: either `cron` or `everyMs`. */
export interface ScheduleTimes {
  /** A cron expression of five fields, or of six with the seconds first, or a name such as "@daily". */
  readonly cron?: string | undefined;
  /** The IANA time zone of `cron`. The default is "UTC". */
  readonly timeZone?: string | undefined;
  /** The ticks are the multiples of this time since 1970, in ms from 10 to ten years. */
  readonly everyMs?: number | undefined;
}

export interface Timetable {
  readonly times: ScheduleTimes;
  /** Returns the first tick after `ms`. */
  after(ms: number): number;
  /** Counts the ticks after `fromMs` up to and including `untilMs`, and returns the last `keep` of them in order. */
  between(fromMs: number, untilMs: number, keep: number, clock: Clock): Promise<{ count: number; last: number[] }>;
}

export const EVERY_MS_MIN = 10;
const CRON_BYTES_MAX = 512;
/** The ticks of an expression are found one by one. A longer gap is not counted to its end. */
const COUNTED_TICKS_MAX = 10_000;
/** The search lets the event loop run after this many ticks, so that the lease is renewed. */
const TICKS_PER_TURN = 50;

/** @throws GraftError INVALID_OPTION */
export function timetableOf({ cron, timeZone, everyMs }: ScheduleTimes): Timetable {
  if (cron !== undefined && everyMs !== undefined)
    throw invalidOption("everyMs", everyMs, "either cron or everyMs, not both");
  if (cron !== undefined) return cronTimetable(cron, timeZone === undefined ? "UTC" : checkedZone(timeZone));
  if (everyMs === undefined) throw invalidOption("cron", cron, "either cron or everyMs");
  if (timeZone !== undefined) throw invalidOption("timeZone", timeZone, "a time zone only together with cron");
  return intervalTimetable(checkedWhole("everyMs", everyMs, EVERY_MS_MIN, KEY_TTL_MS_MAX));
}

function intervalTimetable(everyMs: number): Timetable {
  const numberAt = (ms: number): number => Math.floor(ms / everyMs);
  return {
    times: { everyMs },
    after: (ms) => (numberAt(ms) + 1) * everyMs,
    async between(fromMs, untilMs, keep) {
      const count = numberAt(untilMs) - numberAt(fromMs);
      const length = Math.min(count, keep);
      return { count, last: Array.from({ length }, (_, at) => (numberAt(untilMs) - length + 1 + at) * everyMs) };
    },
  };
}

function cronTimetable(cron: string, timeZone: string): Timetable {
  const parsed = parsedCron(cron, timeZone);
  // An expression has no year, so one that is ever due is due again.
  const after = (ms: number): number => Number(parsed.nextRun(new Date(ms)));
  const before = (ms: number): number => Number(parsed.previousRuns(1, new Date(ms))[0]);
  return {
    times: { cron, timeZone },
    after,
    async between(fromMs, untilMs, keep, clock) {
      const ticks: number[] = [];
      for (let ms = before(after(untilMs)); ms > fromMs && ticks.length < COUNTED_TICKS_MAX; ms = before(ms))
        if (ticks.push(ms) % TICKS_PER_TURN === 0) await new Promise<void>((resolve) => clock.afterInput(resolve));
      return { count: ticks.length, last: ticks.slice(0, keep).reverse() };
    },
  };
}

function parsedCron(cron: string, timezone: string): Cron {
  checkedText("cron", cron, 1, CRON_BYTES_MAX);
  const allowed = 'a cron expression such as "0 3 * * *"';
  // A fixed offset is much faster than a zone.
  const zone = timezone === "UTC" ? { utcOffset: 0 } : { timezone };
  let parsed: Cron;
  try {
    parsed = new Cron(cron, { ...zone, mode: "5-or-6-parts", fixedTimeRule: "no-wildcard" });
  } catch (error) {
    throw invalidOption("cron", cron, `${allowed} (${reasonOf(error).replace(/^\w+: |\.$/g, "")})`);
  }
  if (parsed.getOnce() !== null) throw invalidOption("cron", cron, `${allowed}, not a date`);
  if (parsed.nextRun(new Date(1)) === null) throw invalidOption("cron", cron, `${allowed}, whose day exists`);
  return parsed;
}

function checkedZone(timeZone: string): string {
  try {
    checkedText("timeZone", timeZone, 1);
    new Intl.DateTimeFormat("en", { timeZone });
    return timeZone;
  } catch {
    throw invalidOption("timeZone", timeZone, 'an IANA time zone such as "Asia/Shanghai"');
  }
}
