import { expect, test } from "vitest";
import { backoffMs } from "../../../src/lib/platform/backoff.ts";

test("backoffMs doubles the wait after each attempt, from firstMs up to maxMs", () => {
  const waits = [0, 1, 2, 3, 5000].map((earlier) => backoffMs({ firstMs: 100, maxMs: 500 }, earlier));
  expect(waits).toEqual([100, 200, 400, 500, 500]);
});

test("backoffMs returns 0 for a firstMs of 0, even after so many attempts that the doubling overflows", () => {
  expect(backoffMs({ firstMs: 0, maxMs: 500 }, 5000)).toBe(0);
});
