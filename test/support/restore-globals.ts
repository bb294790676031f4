/** Unit tests share their process, so no file may leave a spy or a fake timer to the next one. */
import { afterAll, expect, vi } from "vitest";

const timers = () => ({ setTimeout, setInterval, setImmediate, Date, now: performance.now });
const realTimers = timers();

afterAll(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
  expect(timers(), "Restore a spy on a fake timer before calling vi.useRealTimers()").toEqual(realTimers);
});
