import { expect, test } from "vitest";
import { HeldQueries } from "../../../../src/lib/node/server/coordinator/held-queries.ts";

test("waiting queries that are removed, for example when their namespace is deleted, leave no wake-up time behind", () => {
  const held = new HeldQueries();
  held.hold({ untilMs: 100, topics: ["a"] });
  expect(held.wakeAtMs).toBe(100);
  held.takeAll();
  expect(held.wakeAtMs).toBe(Infinity);
});
