/** The ticks of cron expressions and intervals. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { type ScheduleTimes, timetableOf } from "../../../../src/lib/client/jobs/timetable.ts";
import { repeats } from "../../../support/repeats.ts";

test.each([
  ["in UTC by default", "0 3 * * *", undefined, "01-01T00:00", ["01-01T03:00", "01-02T03:00"]],
  ["in their zone", "0 3 * * *", "Asia/Shanghai", "01-01T00:00", ["01-01T19:00", "01-02T19:00"]],
  [
    "once when the clocks skip their time",
    "30 2 * * *",
    "America/New_York",
    "03-13T00:00",
    ["03-13T07:30", "03-14T07:00", "03-15T06:30"],
  ],
  [
    "once when the clocks repeat their time",
    "30 1 * * *",
    "America/New_York",
    "11-06T00:00",
    ["11-06T05:30", "11-07T05:30", "11-08T06:30"],
  ],
  ["once for each time of a list", "30 2,14 * * *", "Europe/Berlin", "10-31T00:00", ["10-31T00:30", "10-31T13:30"]],
  [
    "once when a skipped time moves onto another",
    "0 2,3 * * *",
    "America/New_York",
    "03-14T00:00",
    ["03-14T07:00", "03-15T06:00"],
  ],
  [
    "without the skipped time of a step",
    "0 */2 * * *",
    "America/New_York",
    "03-14T04:00",
    ["03-14T05:00", "03-14T08:00"],
  ],
  [
    "every hour through a repeated hour",
    "0 * * * *",
    "America/New_York",
    "11-07T04:30",
    ["11-07T05:00", "11-07T06:00", "11-07T07:00"],
  ],
])(
  "the ticks of a cron expression fall due %s, and after(), latest() and count() agree on them",
  (_, cron, timeZone, from, expected) => {
    const timeOf = (text: string) => Date.parse(`2027-${text}Z`);
    const { after, latest, count } = timetableOf({ cron, timeZone });
    const ticks = expected.map(timeOf);
    expect([timeOf(from), ...ticks.slice(0, -1)].map(after)).toEqual(ticks);
    expect(count(timeOf(from), Math.max(...ticks))).toBe(ticks.length);
    expect(ticks.slice(1).map((ms) => latest(ms - 1))).toEqual(ticks.slice(0, -1));
  },
);

test.each([{ everyMs: 2000 }, { cron: "*/2 * * * * *" }])(
  "for the timetable %o, count() includes a tick at the end of the range but not one at its start",
  (times) => {
    const { latest, count } = timetableOf(times);
    expect([8000, 7999, 2000].map((untilMs) => count(2000, untilMs))).toEqual([3, 2, 0]);
    expect([8000, 7999].map(latest)).toEqual([8000, 6000]);
  },
);

test("for a gap of years, the latest tick and the count are found without visiting each tick", () => {
  const { latest, count } = timetableOf({ cron: "* * * * * *" });
  expect([count(1000, 1e12), latest(1e12)]).toEqual([1e9 - 1, 1e12]);
});

test.each(["*/30 * * * *", "30 2 * * *", "30 1 * * *", "10,40 5 */6 * * SAT,SUN", "0 9 L * *"])(
  "count() for the cron expression %s equals the number of ticks found one by one, across changes of daylight saving time",
  (cron) => {
    for (const timeZone of ["UTC", "America/New_York", "Europe/Berlin"])
      for (const day of ["03-12", "03-27", "10-29", "11-05"]) {
        const { after, count: between } = timetableOf({ cron, timeZone });
        const fromMs = Date.parse(`2027-${day}T12:05:20.5Z`);
        const untilMs = fromMs + 3 * 86_400_000;
        let count = 0;
        for (let ms = after(fromMs); ms <= untilMs; ms = after(ms)) count += 1;
        expect(between(fromMs, untilMs), `${timeZone} ${day}`).toBe(count);
      }
  },
);

function firstTicks(times: ScheduleTimes): number[] {
  const { after } = timetableOf(times);
  let ms = Date.parse("2027-01-01T00:00Z");
  return Array.from({ length: 8 }, () => (ms = after(ms)));
}

test.each([
  ["0/5 * * * *", "*/5 * * * *"],
  ["0 5/20 * * * ?", "5,25,45 * * * *"],
  ["CRON_TZ=Asia/Shanghai 0 3 * * *", "0 19 * * *"],
  ["TZ=Asia/Shanghai @daily", "0 16 * * *"],
  ["@every 15m", "*/15 * * * *"],
  ["rate(2 hours)", "0 */2 * * *"],
  ["cron(0 3 * * ? *)", "0 3 * * *"],
  ["cron(0 9 ? * 2-6 *)", "0 9 * * MON-FRI"],
  ["0 9 ? * MON-FRI *", "0 9 * * MON-FRI"],
  ["0/10 * * * ? *", "*/10 * * * *"],
  ["0 0 9 ? * 6#3 *", "0 9 * * FRI#3"],
  ["0 0 9 ? * MON#2", "0 9 * * 1#2"],
  ["0 0 9 * jan mon-fri", "0 9 * 1 1-5"],
  ["0 9 * * FRIL", "0 9 * * 5L"],
  ["0 0 9 * * 2", "0 9 * * TUE"],
  ["0 9 1-7 * +MON", "0 9 * * MON#1"],
])(
  "the expression %s has the same ticks as %s and causes no warning, also in the form in which it is stored",
  (cron, plain) => {
    const { times, warnings } = timetableOf({ cron });
    expect(warnings).toEqual([]);
    for (const each of [{ cron }, times]) expect(firstTicks(each)).toEqual(firstTicks({ cron: plain }));
  },
);

test.each([
  [{ cron: "0 3 * * ? *" }, "3 * * * *", 'write "cron(0 3 * * ? *)"'],
  [{ cron: "0 0 9 ? * 2" }, "0 9 * * TUE", "Quartz counts Sunday as 1"],
  [{ cron: "0 9 1-31 * MON" }, "0 9 * * *", '"+MON"'],
  [{ cron: "0 3 * * *", timeZone: "CST" }, "0 9 * * *", "America/Chicago"],
  [{ cron: "0 3 * * *", timeZone: "Etc/GMT+8" }, "0 11 * * *", "UTC-8"],
])("the ambiguous timetable %o has the same ticks as %s, and causes a warning", (times, plain, warning) => {
  expect(firstTicks(times)).toEqual(firstTicks({ cron: plain }));
  expect(timetableOf(times).warnings).toEqual([expect.stringContaining(warning)]);
});

test.each([
  [{ cron: "0 3 * * ? 2030" }, "the year"],
  [{ cron: "0 0 9 * * 2 *" }, "Sunday is 0"],
  [{ cron: "cron(0 0 ? * L *)" }, "write SAT"],
  [{ cron: "@reboot" }, "write @hourly"],
  [{ cron: "@every day" }, "@every 90s"],
  [{ cron: "H/15 * * * *" }, "random"],
  [{ cron: "*/90 * * * *" }, "an interval"],
  [{ cron: "0 24 * * *" }, "0-23"],
  [{ cron: "0 0 L-3 * *" }, "counts back"],
  [{ cron: "0 0 1, 15 * *" }, "without spaces"],
  [{ cron: "0 3 * * * root /bin/report" }, "a command"],
  [{ cron: "0 0 * * MON, FRI" }, "without spaces"],
  [{ cron: "0 9 * * MON - FRI" }, "without spaces"],
  [{ cron: "0 3 * * * backup.sh" }, "backup.sh looks like a command"],
  [{ cron: "0 3 * * * node x.js" }, "node looks like a command"],
  [{ cron: "@daily backup" }, "backup looks like a command"],
  [{ cron: "0 3 * * * cat" }, "cat looks like a command"],
  [{ cron: "0 3 * * * Scripts/Backup" }, "Scripts/Backup looks like a command"],
  [{ cron: "0 3 * * * report Europe/Amsterdam" }, "report looks like a command"],
  [{ cron: "0 0 3 * * Monday" }, "SUN-SAT"],
  [{ cron: "0/90 * * * *" }, "an interval"],
  [{ cron: "70/5 * * * *" }, "0-59"],
  [{ cron: "cron(0 3 * * *)" }, "six fields"],
  [{ cron: "CRON_TZ=Asia/Tokyo @daily", timeZone: "UTC" }, "Asia/Tokyo"],
  [{ cron: "@every 1d", timeZone: "Asia/Tokyo" }, "an interval"],
])("the invalid timetable %o is refused with an error that says what is wrong", (times, cause) => {
  expect(() => timetableOf(times)).toThrow(cause);
});

test.each([
  ["0 5 * * * Europe/Amsterdam", "Europe/Amsterdam"],
  ["0 5 * * * Europe/Amsterdm", "Europe/Amsterdm"],
  ["0 0 5 * * MON America/Argentina/Buenos_Aires", "America/Argentina/Buenos_Aires"],
  ["0 5 * * * asia/shanghai", "asia/shanghai"],
  ["0 5 * * * Singapore", "Singapore"],
  ["0 5 * * * CET", "CET"],
  ["0 5 * * * CRON_TZ=Asia/Tokyo", "Asia/Tokyo"],
  ["@daily Asia/Shanghai", "Asia/Shanghai"],
  ["cron(0 5 * * ? *) Asia/Shanghai", "Asia/Shanghai"],
])("the cron expression %s ends with a time zone, and is refused with the advice to use timeZone", (cron, zone) => {
  expect(() => timetableOf({ cron })).toThrow(`(${zone} looks like a time zone; move it to the option timeZone)`);
});

test.each([
  ["cron(0 20-2 ? * * *)", "0 0,1,2,20,21,22,23 * * *"],
  ["0 0 * * 7-2", "0 0 * * SUN,MON,TUE"],
  ["0 21-06/2 * * *", "0 1,3,5,21,23 * * *"],
  ["0 5 1 JUN,NOV-FEB *", "0 5 1 1,2,6,11,12 *"],
  ["0 0 1 ? * FRI-MON", "0 1 * * 0,1,5,6"],
])("the error for the cron expression %s suggests a replacement that has the same ticks as %s", async (cron, plain) => {
  const { values } = await (async () => timetableOf({ cron }))().catch((error) => error);
  expect(firstTicks({ cron: cron.replace(values.part, values.instead) })).toEqual(firstTicks({ cron: plain }));
});

test.each([
  ["America/New_York", "2027-03-14T07:00Z"],
  ["America/New_York", "2027-11-07T06:00Z"],
  ["Europe/Berlin", "2027-03-28T01:00Z"],
  ["Europe/Berlin", "2027-10-31T01:00Z"],
  // In this time zone, the clocks change at midnight.
  ["America/Santiago", "2024-04-07T03:00Z"],
  ["America/Santiago", "2024-09-08T04:00Z"],
  // In these time zones, the clocks change by half an hour, by two hours, and by a whole day.
  ["Australia/Lord_Howe", "2024-04-06T15:00Z"],
  ["Australia/Lord_Howe", "2024-10-05T15:30Z"],
  ["Antarctica/Troll", "2024-03-31T01:00Z"],
  ["Antarctica/Troll", "2024-10-27T01:00Z"],
  ["Pacific/Apia", "2011-12-30T10:00Z"],
])(
  "around the clock change in %s at %s, count() and latest() agree with stepping through the ticks one by one",
  (timeZone, change) => {
    const listOf = (...values: number[]) => fc.subarray(values, { minLength: 1 }).map(String);
    const minutes = fc.oneof(listOf(0, 15, 30, 45, 59), fc.constantFrom("*/20", "10-12"));
    const hours = fc.oneof(listOf(0, 1, 2, 3, 4, 23), fc.constantFrom("*", "*/2", "1-3"));
    const days = fc.constantFrom("*", "SAT", "SUN");
    const steps = fc.oneof(fc.integer({ min: -24, max: 24 }), fc.integer({ min: -320, max: 320 }));
    const time = fc
      .tuple(steps, fc.constantFrom(-1, 0, 1))
      .map(([step, ms]) => Date.parse(change) + step * 300_000 + ms);
    const property = fc.property(minutes, hours, days, time, time, (minute, hour, day, oneMs, otherMs) => {
      const { after, latest, count } = timetableOf({ cron: `${minute} ${hour} * * ${day}`, timeZone });
      const fromMs = Math.min(oneMs, otherMs);
      const untilMs = Math.max(oneMs, otherMs);
      const ticks: number[] = [];
      for (let ms = after(fromMs); ms <= untilMs; ms = after(ms)) ticks.push(ms);
      expect(count(fromMs, untilMs)).toBe(ticks.length);
      if (ticks.length > 0) expect(latest(untilMs)).toBe(ticks.at(-1));
    });
    fc.assert(property, { numRuns: repeats(100, 2000) });
  },
);
