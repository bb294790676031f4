/** What a release waits for, and what that wait costs. */
import { createHook } from "node:async_hooks";
import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import { WriteOrder } from "../../../../src/lib/client/calls/write-order.ts";
import type { Clock } from "../../../../src/lib/platform/clock.ts";

const STOPPED_CLOCK = { nowMs: () => 0, at: () => ({ cancel: () => undefined }) } as unknown as Clock;

/** Each function in `endChecks` ends the check of one write. */
function withWaitingWrites(count: number) {
  const { signal } = new AbortController();
  const order = new WriteOrder(STOPPED_CLOCK, signal);
  const endChecks: (() => void)[] = [];
  for (let n = 0; n < count; n++) {
    const check = new Promise<void>((resolve) => endChecks.push(resolve));
    void order.afterCheck({ keys: [`k${n}`] }, check, undefined, async () => undefined);
  }
  return { endChecks, release: (first: number) => order.beforeRelease(first, "lock", { signal }) };
}

test.each(["0123", "3210", "2301", "1302", "3120"])(
  "a release waits for exactly the writes since its grant, in whatever order their checks end: %s",
  async (ends) => {
    const { endChecks, release } = withWaitingWrites(4);
    const grants = [0, 1, 2, 3];
    const released = grants.map(() => false);
    for (const first of grants) void release(first)?.then(() => released.splice(first, 1, true));
    const waiting = new Set(grants);
    for (const number of Array.from(ends, Number)) {
      endChecks[number]?.();
      waiting.delete(number);
      await setImmediate();
      const expected = grants.map((first) => first > Math.max(...waiting));
      expect(released).toEqual(expected);
      expect(grants.map((first) => release(first) === null)).toEqual(expected);
    }
  },
);

test("many releases that wait for many writes take a few promises each", async () => {
  const count = 200;
  const { endChecks, release } = withWaitingWrites(count);
  let promises = 0;
  const hook = createHook({ init: () => void promises++ }).enable();
  const releases = Array.from({ length: count }, () => release(0));
  for (const end of endChecks) end();
  await Promise.all(releases);
  hook.disable();
  expect(promises).toBeLessThan(50 * count);
});
