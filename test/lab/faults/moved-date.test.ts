import { expect, test } from "vitest";
import { withMovedDate } from "../../../src/lab/faults/moved-date.ts";

const DAY_MS = 86_400_000;
const daysAhead = (ms: number): number => Math.round((ms - Date.now()) / DAY_MS) + 0;

test.each([3, -3])("each way to read the date is moved by %i days", (days) => {
  const times = withMovedDate(days * DAY_MS, () => {
    class Stamp extends Date {}
    return [Date.now(), Date.parse(new Date().toISOString()), Date.parse(Date()), new Stamp().getTime()];
  });
  expect(times.map(daysAhead)).toEqual([days, days, days, days]);
});

test("a given date is not moved, and dates are still recognised", () => {
  const found = withMovedDate(DAY_MS, () => [
    new Date(5).getTime(),
    new Date() instanceof Date,
    new Date().constructor === Date,
  ]);
  expect(found).toEqual([5, true, true]);
});

test("Date is restored after a call that throws, and is left alone while the clock is right", () => {
  const originals = () => [Date, Date.now, Date.prototype.constructor];
  const before = originals();
  expect(() => withMovedDate(DAY_MS, () => JSON.parse("{"))).toThrow(SyntaxError);
  expect(originals()).toEqual(before);
  expect(withMovedDate(0, originals)).toEqual(before);
});
