/**
 * Reads the cron expressions of crontab, Kubernetes, Spring, Quartz and AWS. If the dialects give an expression
 * different meanings, it is read as crontab and Spring read it, and a warning names the other meaning.
 */
import { invalidOption, reasonOf } from "../../../errors.ts";
import { parseDurationMs } from "../../../platform/duration.ts";
import { CronProblem, cronProblemOf } from "./problems.ts";
import { type CronRule, isStrictPattern, isValidRule, tickAfter } from "./ticks.ts";
import { resemblesZone } from "./time-zone.ts";

type CronReading = Omit<CronRule, "timeZone"> & { readonly warnings: readonly string[] };

/** Splits off a prefix such as `CRON_TZ=Asia/Shanghai`. */
export function splitZone(cron: string): { readonly zone: string | undefined; readonly expression: string } {
  const [prefix = "", zone] = /^\s*(?:CRON_)?TZ=(\S+)\s+/.exec(cron) ?? [];
  return { zone, expression: cron.slice(prefix.length) };
}

/** Returns the interval of `@every 1h30m` or `rate(5 minutes)`, or null. */
export function intervalMsOf(expression: string): number | null {
  const [, every, rate] = /^(?:@every\s+(.*)|rate\((.*)\))$/.exec(expression.trim()) ?? [];
  return parseDurationMs(every ?? rate ?? "");
}

/** @throws GraftError INVALID_OPTION */
export function checkedRule(expression: string, timeZone: string): CronRule & CronReading {
  try {
    const rule = { ...readCron(expression), timeZone };
    const problem = isValidRule(rule) ? null : cronProblemOf(rule);
    if (problem !== null) throw problem;
    if (tickAfter(rule, 1) === 0) throw new CronProblem("cron.day");
    return rule;
  } catch (error) {
    const reason = reasonOf(error).replace(/^\w+: |\.$/g, "");
    const details = error instanceof CronProblem ? error.values : {};
    throw invalidOption("cron", expression, `a cron expression such as "0 3 * * *" (${reason})`, details);
  }
}

/** @throws CronProblem */
function readCron(expression: string): CronReading {
  const [, wrapped] = /^cron\((.*)\)$/.exec(expression.trim()) ?? [];
  const fields = (wrapped ?? expression).trim().split(/\s+/);
  if (/^\s*(?:@every|rate\()/.test(expression)) throw new CronProblem("cron.interval");
  // Look for a time zone, a command or a stray space first. Each shifts the fields, so any later message would blame
  // the wrong field.
  for (const field of fields.slice(fields[0]?.startsWith("@") ? 1 : 5)) refuseZoneOrCommand(field);
  if (fields.some((field) => /^,|,,|[,-]$/.test(field))) throw new CronProblem("cron.comma");
  if (wrapped !== undefined && fields.length !== 6) throw new CronProblem("cron.aws");
  if (wrapped !== undefined || (resemblesAws(fields) && !isStrictPattern(expression))) return readWithYear(fields);
  if (fields.length === 7) return readWithYear(fields);
  if (fields.length > 7 || (fields.length < 5 && !fields[0]?.startsWith("@")))
    throw new CronProblem("cron.fields", String(fields.length));
  return { pattern: expression, isSundayOne: false, warnings: [...dialectWarnings(fields), ...dayWarnings(fields)] };
}

/**
 * Checks a field that can only be a weekday or a year. A path, or a lower-case word that is neither a weekday nor a
 * time zone, is taken for a shell command.
 * @throws CronProblem
 */
function refuseZoneOrCommand(field: string): void {
  const withoutWeekdays = field.replace(/(?:sun|mon|tue|wed|thu|fri|sat)(?:\w*day)?/gi, "0");
  const zone = field.replace(/^(?:CRON_)?TZ=/, "");
  // Looking up a zone is slow, so a field that has only weekdays is not looked up.
  if (/[a-z]{2}/i.test(withoutWeekdays) && resemblesZone(zone)) throw new CronProblem("cron.strayZone", zone);
  if (/^[.~]*\/\D|[a-z]{2}/.test(withoutWeekdays)) throw new CronProblem("cron.command", field);
}

/**
 * Whether six fields look like the dialect of AWS. Only a day field may be `?`, and AWS has no seconds, so its day
 * fields come one position earlier than those of Spring and Quartz.
 */
const resemblesAws = (fields: readonly string[]): boolean =>
  fields.length === 6 && (fields[2] === "?" || fields[4] === "?");

/** Whether the last field gives a weekday as a number. The number in `MON#2` or after a slash does not count. */
const hasWeekdayNumber = (fields: readonly string[]): boolean => /(?:^|[-,+])\d/.test(fields.at(-1) ?? "");

/** Reads an expression of Quartz or AWS. These dialects end with the year, and require a `?` in one day field. */
function readWithYear(all: readonly string[]): CronReading {
  const fields = all.slice(0, -1);
  if (all.at(-1) !== "*") throw new CronProblem("cron.year");
  if (hasWeekdayNumber(fields) && !fields.includes("?")) throw new CronProblem("cron.sunday");
  return { pattern: fields.join(" "), isSundayOne: true, warnings: dayWarnings(fields) };
}

function dialectWarnings(fields: readonly string[]): string[] {
  const text = fields.join(" ");
  if (resemblesAws(fields))
    return [
      `"${text}" is read with the seconds first, but its "?" suggests AWS, which begins with the minutes. For that meaning write "cron(${text})"`,
    ];
  if (fields.length === 6 && fields[3] === "?" && hasWeekdayNumber(fields))
    return [
      `"${text}" is read with Sunday as weekday 0, as in Spring, but Quartz counts Sunday as 1. Write the weekday as a name, such as MON`,
    ];
  return [];
}

function dayWarnings(fields: readonly string[]): string[] {
  const [day = "*", , weekday = "*"] = fields.slice(-3);
  if (weekday.startsWith("+") || [day, weekday].some((field) => field === "*" || field === "?")) return [];
  return [
    `"${fields.join(" ")}" is due when either the day of the month or the weekday matches. To require both, write the weekday as "+${weekday}"`,
  ];
}
