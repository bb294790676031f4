import { expect, onTestFinished, test, vi } from "vitest";
import { stopSignal, thisProcess } from "../../src/cli/this-process.ts";
import { forbidNondeterminism } from "../../src/lab/simulator/determinism-guard.ts";

test("a signal that arrives during a simulation requests a stop, and does not fail the seed", () => {
  const onSignal = vi.spyOn(thisProcess, "onSignal").mockReturnValue(() => {});
  onTestFinished(() => onSignal.mockRestore());
  const stop = stopSignal();
  const guard = forbidNondeterminism();
  try {
    onSignal.mock.calls[0][1]();
  } finally {
    guard.lift();
  }
  expect([stop.aborted, guard.caught]).toEqual([true, []]);
});
