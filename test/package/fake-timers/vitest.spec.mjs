// Vitest fakes the globals and Node's own modules of timers. It loads a package once for each test file.
import useUnderFakeTimers from "./scenario.cjs";

test("the package runs on real time when it is loaded under fake timers", async () => {
  vi.useFakeTimers();
  const graft = await import("graft-ts");
  const lab = await import("graft-ts/lab");
  await useUnderFakeTimers({ graft, lab, advance: vi.advanceTimersByTime, restore: vi.useRealTimers });
});
