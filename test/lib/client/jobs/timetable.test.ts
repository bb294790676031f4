/** The ticks of cron expressions and intervals. */
import { expect, test } from "vitest";
import { timetableOf } from "../../../../src/lib/client/jobs/timetable.ts";
import { realClock } from "../../../../src/lib/platform/real-clock.ts";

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
    "every hour through a repeated hour",
    "0 * * * *",
    "America/New_York",
    "11-07T04:30",
    ["11-07T05:00", "11-07T06:00", "11-07T07:00"],
  ],
])("ticks come %s, also when they are caught up", async (_, cron, timeZone, from, expected) => {
  const timeOf = (text: string) => Date.parse(`2027-${text}Z`);
  const { after, between } = timetableOf({ cron, timeZone });
  const ticks = expected.map(timeOf);
  expect([timeOf(from), ...ticks.slice(0, -1)].map(after)).toEqual(ticks);
  expect(await between(timeOf(from), Math.max(...ticks), 10, realClock)).toEqual({ count: ticks.length, last: ticks });
});

test.each([{ everyMs: 2000 }, { cron: "*/2 * * * * *" }])(
  "a range of %o includes its end but not its start",
  async (times) => {
    const { between } = timetableOf(times);
    expect(await between(2000, 8000, 2, realClock)).toEqual({ count: 3, last: [6000, 8000] });
    expect(await between(2000, 7999, 0, realClock)).toEqual({ count: 2, last: [] });
    expect(await between(2000, 2000, 1, realClock)).toEqual({ count: 0, last: [] });
  },
);

test("a gap of years gives the latest tick, and is counted up to 10,000", async () => {
  const found = await timetableOf({ cron: "* * * * * *" }).between(1000, 1e12, 1, realClock);
  expect(found).toEqual({ count: 10_000, last: [1e12] });
});
