/** Node 24 warns of a negative delay, which fails a live test. */
import { expect, test } from "vitest";
import { realFaultTimers } from "../../../src/lab/faults/timers.ts";
import { within } from "../../../src/lib/platform/deadline.ts";

test("a fault's timer whose time has passed fires without a warning", async () => {
  await new Promise<void>((resolve) => realFaultTimers.at(realFaultTimers.nowMs() - 5, resolve));
});

test("a wait whose time is used up ends without a warning", async () => {
  expect(await within(new Promise(() => {}), -5)).toBe("late");
});
