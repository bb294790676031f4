import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { exitWith, stopSignal, thisProcess } from "../../../src/cli/framework/this-process.ts";
import { forbidNondeterminism } from "../../../src/lab/simulator/environment/determinism-guard.ts";

afterEach(() => vi.restoreAllMocks());

test("one Ctrl-C that npm delivers twice requests a stop, and a second Ctrl-C ends the process", async () => {
  const exit = vi.spyOn(process, "exit").mockImplementation((() => undefined) as never);
  const now = vi.spyOn(process, "uptime").mockReturnValue(1);
  const signal = stopSignal();
  expect(signal.aborted).toBe(false);
  process.emit("SIGINT");
  process.emit("SIGINT");
  await Promise.resolve();
  expect([signal.aborted, exit.mock.calls]).toEqual([true, []]);
  now.mockReturnValue(2);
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
  // The test above has sent this process a signal. The live tests cover the timeout that follows one.
  for (const stream of [process.stdout, process.stderr]) vi.spyOn(stream, "setTimeout").mockReturnValue(stream);
  void exitWith(0);
  void exitWith(130);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(exit.mock.calls).toEqual([[130]]);
});

test("a signal that arrives during a simulation requests a stop, and does not fail the seed", () => {
  const onSignal = vi.spyOn(thisProcess, "onSignal").mockReturnValue(() => {});
  const stop = stopSignal();
  const guard = forbidNondeterminism();
  try {
    onSignal.mock.calls[0][1]();
  } finally {
    guard.lift();
  }
  expect([stop.aborted, guard.caught]).toEqual([true, []]);
});
