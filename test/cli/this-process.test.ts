import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { exitWith, stopSignal } from "../../src/cli/this-process.ts";

afterEach(() => vi.restoreAllMocks());

test("one Ctrl-C that npm delivers twice requests a stop, and a second Ctrl-C ends the process", async () => {
  const exit = vi.spyOn(process, "exit").mockImplementation((() => undefined) as never);
  const now = vi.spyOn(performance, "now").mockReturnValue(1_000);
  const signal = stopSignal();
  expect(signal.aborted).toBe(false);
  process.emit("SIGINT");
  process.emit("SIGINT");
  await Promise.resolve();
  expect([signal.aborted, exit.mock.calls]).toEqual([true, []]);
  now.mockReturnValue(2_000);
  process.emit("SIGINT");
  await Promise.resolve();
  expect(exit.mock.calls).toEqual([[130]]);
});

test("an interrupted command exits although nobody reads its output, and any other command waits", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const exit = vi.spyOn(process, "exit").mockImplementation((() => undefined) as never);
  vi.spyOn(process, "kill").mockReturnValue(true);
  vi.spyOn(process.stdout, "write").mockReturnValue(false);
  void exitWith(0);
  void exitWith(130);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(exit.mock.calls).toEqual([[130]]);
});
