/**
 * Reads the cron expressions of crontab, Kubernetes, Spring, Quartz and AWS. Where two of them give one text different meanings, the
 * meaning of crontab and Spring holds, and a warning names the other.
 */
import { invalidOption, reasonOf } from "../../../errors.ts";
import { parseDurationMs } from "../../../platform/duration.ts";
import { type CronRule, isStrictPattern, tickAfter } from "./ticks.ts";

export interface CronReading extends Omit<CronRule, "timeZone"> {
  readonly warnings: readonly string[];
}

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
    if (tickAfter(rule, 1) === 0) throw new Error("its day does not exist");
    return rule;
  } catch (error) {
    const reason = reasonOf(error).replace(/^\w+: |\.$/g, "");
    throw invalidOption("cron", expression, `a cron expression such as "0 3 * * *" (${reason})`);
  }
}

/** @throws Error if the expression names a year, or if its weekdays have no certain meaning */
function readCron(expression: string): CronReading {
  const [, wrapped] = /^cron\((.*)\)$/.exec(expression.trim()) ?? [];
  const fields = (wrapped ?? expression).trim().split(/\s+/);
  if (wrapped !== undefined && fields.length !== 6) throw new Error("cron(...) of AWS has six fields");
  if (wrapped !== undefined || (resemblesAws(fields) && !isStrictPattern(expression))) return readWithYear(fields);
  if (fields.length === 7) return readWithYear(fields);
  if (fields.length > 7 || (fields.length < 5 && !fields[0]?.startsWith("@")))
    throw new Error(`it needs 5 to 7 fields, and has ${fields.length}`);
  return { pattern: expression, isSundayOne: false, warnings: [...dialectWarnings(fields), ...dayWarnings(fields)] };
}

/** Only a day field may be `?`. AWS has no seconds, so its day fields come one place earlier than those of Spring and Quartz. */
const resemblesAws = (fields: readonly string[]): boolean =>
  fields.length === 6 && (fields[2] === "?" || fields[4] === "?");

/** The number in `MON#2` or after a slash is not a weekday. */
const hasWeekdayNumber = (fields: readonly string[]): boolean => /(?:^|[-,+])\d/.test(fields.at(-1) ?? "");

/** Quartz and AWS end with the year, and require a `?` in one day field. */
function readWithYear(all: readonly string[]): CronReading {
  const fields = all.slice(0, -1);
  if (all.at(-1) !== "*") throw new Error("the last field is the year, which must be *");
  if (hasWeekdayNumber(fields) && !fields.includes("?"))
    throw new Error("Sunday is 0 in crontab and 1 in Quartz and AWS, so write the weekday as a name, such as MON");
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
