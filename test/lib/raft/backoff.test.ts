import { expect, test } from "vitest";
import { backoffMs } from "../../../src/lib/raft/ports/backoff.ts";

test("a back-off doubles from its first wait up to its limit", () => {
  const waits = [0, 1, 2, 3, 5000].map((earlier) => backoffMs({ firstMs: 100, maxMs: 500 }, earlier));
  expect(waits).toEqual([100, 200, 400, 500, 500]);
});

test("a back-off that begins at zero stays there, even when the factor overflows", () => {
  expect(backoffMs({ firstMs: 0, maxMs: 500 }, 5000)).toBe(0);
});
