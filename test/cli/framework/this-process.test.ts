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

test("when nobody reads the output, an interrupted command exits anyway, while a successful command keeps waiting", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const exit = vi.spyOn(process, "exit").mockImplementation((() => undefined) as never);
  vi.spyOn(process, "kill").mockReturnValue(true);
  vi.spyOn(process.stdout, "write").mockReturnValue(false);
  // An earlier test has sent this process a signal, after which `exitWith` sets a timeout on the output streams. That
  // timeout is disabled here, and the live tests cover it.
  for (const stream of [process.stdout, process.stderr]) vi.spyOn(stream, "setTimeout").mockReturnValue(stream);
  void exitWith(0);
  void exitWith(130);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(exit.mock.calls).toEqual([[130]]);
});

test("Ctrl-C during a simulation stops it, without triggering the simulator's check for nondeterministic calls", () => {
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

test("a command that stops listening right after Ctrl-C is not killed by npm's echo, but by a later Ctrl-C", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const now = vi.spyOn(process, "uptime").mockReturnValue(10);
  const others = process.listenerCount("SIGINT");
  const release = thisProcess.onSignal("SIGINT", () => undefined);
  process.listeners("SIGINT").at(-1)?.("SIGINT");
  now.mockReturnValue(10.02);
  release();
  vi.advanceTimersByTime(75);
  expect(process.listenerCount("SIGINT")).toBe(others + 1);
  vi.advanceTimersByTime(10);
  expect(process.listenerCount("SIGINT")).toBe(others);
});
