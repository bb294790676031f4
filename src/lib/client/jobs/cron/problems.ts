/**
 * Says why a cron expression cannot be read, and what to write instead. The commands translate
 * these texts by their keys.
 */
import { type CronRule, isValidRule } from "./ticks.ts";

export const CRON_PROBLEMS = {
  "cron.fields": "it needs 5 to 7 fields, and has {part}",
  "cron.aws": "cron(...) of AWS has six fields",
  "cron.command": "{part} looks like a command; give only the times",
  "cron.strayZone": "{part} looks like a time zone; move it to the option timeZone",
  "cron.interval": 'its interval cannot be read; write one such as "@every 90s" or "rate(5 minutes)"',
  "cron.name": "{part} names no times; write @hourly, @daily, @weekly, @monthly or @yearly",
  "cron.year": "the last field is the year, which must be *",
  "cron.sunday": "Sunday is 0 in crontab and 1 in Quartz and AWS, so write the weekday as a name, such as MON",
  "cron.day": "its day does not exist; write L for the last day of a month",
  "cron.wrap": "the range {part} wraps around; write {instead}",
  "cron.last": "L alone is no weekday; write SAT, or FRIL for the last Friday of a month",
  "cron.offset": "{part} counts back from the end of the month; write L or a fixed day",
  "cron.random": "{part} asks for a random time; write a fixed one, and add a jitter",
  "cron.step": 'the step of {part} does not fit its field; write an interval, such as "@every 90m"',
  "cron.comma": "a list or a range is incomplete; write it without spaces, as in 1,15 or MON-FRI",
  "cron.value": '"{part}" does not fit its field, which takes {instead}',
} as const;

export class CronProblem extends Error {
  readonly values: { readonly problem: string; readonly part: string; readonly instead: string };

  constructor(problem: keyof typeof CRON_PROBLEMS, part = "", instead = "") {
    super(CRON_PROBLEMS[problem].replace("{instead}", instead).replace("{part}", () => part));
    this.values = { problem, part, instead };
  }
}

const numbers = (min: number, max: number): string[] => Array.from({ length: max - min + 1 }, (_, at) => `${min + at}`);

/**
 * Returns the valid values of each of the six fields, seconds first. Months and weekdays have two lists: numbers and
 * names.
 */
const fieldValues = (sunday: number): string[][][] => [
  [numbers(0, 59)],
  [numbers(0, 59)],
  [numbers(0, 23)],
  [numbers(1, 31)],
  [numbers(1, 12), "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC".split(" ")],
  [numbers(sunday, sunday + 6), "SUN MON TUE WED THU FRI SAT".split(" ")],
];

const rangeOf = (values: readonly string[]): string => [...new Set([values[0], values.at(-1)])].join("-");

/**
 * Explains why the parser refuses `rule`. It tries each comma-separated part of each field alone, and reports the first
 * that fails.
 */
export function cronProblemOf(rule: CronRule): CronProblem | null {
  if (rule.pattern.trim().startsWith("@")) return new CronProblem("cron.name", rule.pattern);
  const fields = ["0", ...rule.pattern.trim().split(/\s+/)].slice(-6);
  for (const [at, spellings] of fieldValues(Number(rule.isSundayOne)).entries())
    for (const part of fields[at]?.split(",") ?? [])
      if (!isValidRule({ ...rule, pattern: Array(6).fill("*").with(at, part).join(" ") }))
        return problemOfPart(part.toUpperCase(), spellings);
  return null;
}

function problemOfPart(part: string, spellings: readonly string[][]): CronProblem {
  const [, from = "", to = "", step] = /^(?:0?(\w+)-0?(\w+)|\*|\w+)(?:\/(\d+))?$/.exec(part) ?? [];
  const values = spellings.find((each) => each.includes(to) && each.indexOf(from) > each.indexOf(to));
  if (values !== undefined && step !== "0") {
    const halves = [values.slice(values.indexOf(from)), values.slice(0, values.indexOf(to) + 1)];
    const instead = step ? halves.flat().filter((_, at) => at % Number(step) === 0) : halves.map(rangeOf);
    return new CronProblem("cron.wrap", part, instead.join(","));
  }
  const isWeekday = spellings.flat().includes("SAT");
  if (isWeekday && /^7-[1-6]\b/.test(part)) return new CronProblem("cron.wrap", part, part.replace("7", "0"));
  if (part === "L" && isWeekday) return new CronProblem("cron.last");
  if (from === "L") return new CronProblem("cron.offset", part);
  if (/^[HR]\b|~/.test(part)) return new CronProblem("cron.random", part);
  if (step === "0" || spellings.some(({ length }) => Number(step) > length)) return new CronProblem("cron.step", part);
  return new CronProblem("cron.value", part, spellings.map(rangeOf).join(", "));
}
