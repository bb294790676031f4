import { expect, test, vi } from "vitest";
import { within } from "../../../src/lib/platform/deadline.ts";
import { realClock } from "../../../src/lib/platform/real-clock.ts";
import { useFakeHostTime } from "../../support/fake-timers.ts";

test("within() resolves or rejects like its promise if that promise settles in time, and cancels its timer", async () => {
  const cancel = vi.fn();
  const clock = { ...realClock, at: () => ({ cancel }) };
  await expect(within(Promise.resolve(7), 1000, clock)).resolves.toBe(7);
  await expect(within(Promise.reject(new Error("failed")), 1000, clock)).rejects.toThrow("failed");
  expect(cancel).toHaveBeenCalledTimes(2);
});

test("within() resolves to 'late' when the time is up, and ignores a later rejection of its promise", async () => {
  let reject: (error: Error) => void = () => undefined;
  const pending = new Promise<never>((_, rejectPending) => {
    reject = rejectPending;
  });
  await expect(within(pending, 1)).resolves.toBe("late");
  reject(new Error("too late"));
});

test("within() counts its wait from the present time of its clock", async () => {
  const at = vi.fn(() => ({ cancel() {} }));
  await within(Promise.resolve(), 1000, { ...realClock, nowMs: () => 5000, at });
  expect(at).toHaveBeenCalledWith(6000, expect.any(Function));
});

test.each([1000, Number.POSITIVE_INFINITY])(
  "within() without a clock is not late before %d ms, and leaves no timer behind",
  async (waitMs) => {
    useFakeHostTime({ toFake: ["setTimeout", "clearTimeout"] });
    const waiting = within(new Promise((resolve) => setTimeout(resolve, 999, "in time")), waitMs);
    await vi.advanceTimersByTimeAsync(999);
    expect([await waiting, vi.getTimerCount()]).toEqual(["in time", 0]);
  },
);
