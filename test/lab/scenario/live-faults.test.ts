/** A scenario's faults, as a live cluster receives them. */
import { expect, test, vi } from "vitest";
import { LiveFaults } from "../../../src/lab/scenario/live/faults.ts";

test("a power loss reaches a live cluster as a crash, which is what its timeline then shows", async () => {
  const inject = vi.fn();
  await new LiveFaults({ cluster: { inject } } as never).perform({ type: "powerLoss", nodes: ["n2"] }, 3000);
  expect(inject.mock.calls).toEqual([
    [
      { type: "crash", nodes: ["n2"] },
      { force: true, forMs: 3000 },
    ],
  ]);
});
