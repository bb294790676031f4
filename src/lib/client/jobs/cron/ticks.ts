/**
 * Finds and counts the ticks of a cron pattern. A parsed pattern takes 80 KB, so only the most recent ones are kept,
 * and all schedules share them.
 */
import { Cron, CronDate, CronPattern } from "croner";

export interface CronRule {
  /** Five fields, six with the seconds first, or a name such as "@daily". */
  readonly pattern: string;
  readonly timeZone: string;
  /** True if Sunday is weekday 1, as in Quartz and AWS. In crontab it is 0. */
  readonly isSundayOne: boolean;
}

interface Parsed {
  readonly cron: Cron;
  /** A cache of the latest results of `tickAfter`, because schedules with the same pattern ask for the same ticks. */
  searches: readonly { readonly fromMs: number; readonly nextMs: number }[];
}

const PARSED_MAX = 16;
const SEARCHES_MAX = 4;
const DAY_MS = 86_400_000;
/**
 * If a zone has the same UTC offset at two times that are at most this far apart, the offset has not changed in
 * between.
 */
const STEADY_OFFSET_MS = 20 * DAY_MS;

const recent = new Map<string, Parsed>();

const syntaxOf = ({ isSundayOne: alternativeWeekdays }: CronRule) =>
  ({ mode: "5-or-6-parts", fixedTimeRule: "no-wildcard", sloppyRanges: true, alternativeWeekdays }) as const;

function parsed(rule: CronRule): Parsed {
  const key = `${rule.timeZone} ${rule.isSundayOne} ${rule.pattern}`;
  const known = recent.get(key);
  if (known !== undefined) return known;
  // A fixed offset is much faster than a zone.
  const zone = rule.timeZone === "UTC" ? { utcOffset: 0 } : { timezone: rule.timeZone };
  const added = { cron: new Cron(rule.pattern, { ...zone, ...syntaxOf(rule) }), searches: [] };
  if (added.cron.getOnce() !== null) throw new Error("this is a date");
  if (recent.size === PARSED_MAX) recent.clear();
  recent.set(key, added);
  return added;
}

export function succeeds(parse: () => unknown): boolean {
  try {
    parse();
    return true;
  } catch {
    return false;
  }
}

export const isValidRule = (rule: CronRule): boolean => succeeds(() => parsed(rule));

/** Whether the pattern is valid with the seconds first, and without steps such as `0/5`. */
export const isStrictPattern = (pattern: string): boolean => succeeds(() => new CronPattern(pattern));

/**
 * Returns the first tick after `ms`, or 0 if the pattern's day does not exist. A pattern has no year, so a pattern that
 * is due once is always due again.
 * @throws Error if the pattern is malformed
 */
export function tickAfter(rule: CronRule, ms: number): number {
  const found = parsed(rule);
  const known = found.searches.find(({ fromMs, nextMs }) => fromMs <= ms && ms < nextMs);
  if (known !== undefined) return known.nextMs;
  const nextMs = Number(found.cron.nextRun(new Date(ms)));
  found.searches = [{ fromMs: ms, nextMs }, ...found.searches].slice(0, SEARCHES_MAX);
  return nextMs;
}

export const tickBefore = (rule: CronRule, ms: number): number =>
  Number(parsed(rule).cron.previousRuns(1, new Date(ms))[0]);

/**
 * Counts the ticks after `fromMs` up to and including `untilMs`. The cost grows with the days, and not with the ticks.
 */
export function countTicks(rule: CronRule, fromMs: number, untilMs: number): number {
  const pattern = new CronPattern(rule.pattern, undefined, syntaxOf(rule));
  const count = (from: number, until: number): number => {
    const firstMs = tickAfter(rule, from);
    if (firstMs > until) return 0;
    // The first tick is searched for, because a change of the clocks can move it or leave out the times before it.
    // From a tick on, each matching local time is due once, for as long as the offset is steady.
    const offset = offsetAt(rule, firstMs);
    if (until - firstMs <= STEADY_OFFSET_MS && offsetAt(rule, until) === offset)
      return 1 + countLocalTicks(pattern, firstMs + offset, until + offset);
    const middle = Math.floor((firstMs + until) / 2);
    return count(from, middle) + count(middle, until);
  };
  return count(fromMs, untilMs);
}

function offsetAt({ timeZone }: CronRule, ms: number): number {
  if (timeZone === "UTC") return 0;
  const { year, month, day, hour, minute, second } = new CronDate(new Date(ms), timeZone);
  return Date.UTC(year, month, day, hour, minute, second) - Math.floor(ms / 1000) * 1000;
}

/** Counts the ticks between two local times. `fromMs` and `untilMs` already include the zone's offset from UTC. */
function countLocalTicks(pattern: CronPattern, fromMs: number, untilMs: number): number {
  const { hour, minute, second } = pattern;
  const firstOfDayMs = Date.UTC(1970, 0, 1, hour.indexOf(1), minute.indexOf(1), second.indexOf(1));
  let count = 0;
  for (let dayMs = Math.floor(fromMs / DAY_MS) * DAY_MS; dayMs <= untilMs; dayMs += DAY_MS)
    if (new CronDate(new Date(dayMs + firstOfDayMs), 0).match(pattern, {}))
      count += ticksOfDayUntil(pattern, untilMs - dayMs) - ticksOfDayUntil(pattern, fromMs - dayMs);
  return count;
}

function ticksOfDayUntil({ hour, minute, second }: CronPattern, sinceMidnightMs: number): number {
  if (sinceMidnightMs < 0) return 0;
  const time = new Date(Math.min(sinceMidnightMs, DAY_MS - 1));
  const hours = time.getUTCHours();
  const minutes = time.getUTCMinutes();
  const below = (field: readonly number[], end: number): number => field.slice(0, end).filter(Boolean).length;
  const perMinute = below(second, 60);
  const inLastMinute = minute[minutes] ? below(second, time.getUTCSeconds() + 1) : 0;
  const inLastHour = hour[hours] ? below(minute, minutes) * perMinute + inLastMinute : 0;
  return below(hour, hours) * below(minute, 60) * perMinute + inLastHour;
}
