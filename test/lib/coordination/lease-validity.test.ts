/** The client's view of its lease when its event loop is blocked, so that answers are read before timers fire. */
import { expect, test } from "vitest";
import { Lease } from "../../../src/lib/coordination/lease.ts";
import type { StoreAccess } from "../../../src/lib/coordination/store-access.ts";
import { deferred } from "./simulated.ts";

test("listeners learn of a lapse even if a renewal is acknowledged before the timer fires", async () => {
  const timers: (() => void)[] = [];
  let nowMs = 0;
  const clock = {
    nowMs: () => nowMs,
    at: (_: number, fire: () => void) => ({ cancel() {}, at: timers.push(fire) }),
    afterInput() {},
  };
  const renewal = deferred();
  const store = { execute: async () => ({}), query: () => renewal.promise } as unknown as StoreAccess;
  const lease = new Lease({ id: "a", ttlMs: 1000 }, store, clock);
  const seen: boolean[] = [];
  lease.onChange(() => seen.push(lease.isValid));
  await new Promise(setImmediate);
  nowMs = 250;
  timers.at(-1)?.();
  nowMs = 1000;
  renewal.resolve();
  await new Promise(setImmediate);
  expect(seen).toEqual([true, false, true]);
});
