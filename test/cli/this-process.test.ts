import { afterEach, expect, test, vi } from "vitest";
import { stopSignal } from "../../src/cli/this-process.ts";

afterEach(() => vi.restoreAllMocks());

test("one Ctrl-C that comes twice, as npm makes it, asks to stop; a second one ends the process", async () => {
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
