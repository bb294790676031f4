import { expect, test } from "vitest";
import { HeldQueries } from "../../../../src/lib/node/server/coordinator/held-queries.ts";

test("once all waiting queries are removed, no wake-up for their timeouts stays scheduled", () => {
  const held = new HeldQueries();
  held.hold({ untilMs: 100, topics: ["a"] });
  expect(held.wakeAtMs).toBe(100);
  held.takeAll();
  expect(held.wakeAtMs).toBe(Infinity);
});
