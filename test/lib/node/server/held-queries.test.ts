import { expect, test } from "vitest";
import { HeldQueries } from "../../../../src/lib/node/server/coordinator/held-queries.ts";

test("queries that were dismissed, as by the deletion of their namespace, wake the leader no more", () => {
  const held = new HeldQueries();
  held.hold({ untilMs: 100, topics: ["a"] });
  expect(held.wakeAtMs).toBe(100);
  held.takeAll();
  expect(held.wakeAtMs).toBe(Infinity);
});
