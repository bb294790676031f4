/** The timers must never pass a negative delay to Node.js. Node 24 would print a warning, which fails a live test. */
import { expect, test } from "vitest";
import { realFaultTimers } from "../../../src/lab/faults/timers.ts";
import { within } from "../../../src/lib/platform/deadline.ts";

test("a fault's timer that is set for a time in the past fires without a warning from Node.js", async () => {
  await new Promise<void>((resolve) => realFaultTimers.at(realFaultTimers.nowMs() - 5, resolve));
});

test("within() with a negative timeout ends without a warning from Node.js", async () => {
  expect(await within(new Promise(() => {}), -5)).toBe("late");
});
