/** The faults that a scenario injects into a live cluster. */
import { expect, test } from "vitest";
import { UnsupportedAction } from "../../../../src/lab/scenario/backend.ts";
import { LiveFaults, type LiveFaultsDeps } from "../../../../src/lab/scenario/live/faults.ts";

test("a scenario's restart of a node that was never added is refused, and the error lists the nodes", async () => {
  const deps = { cluster: { nodeIds: ["n1", "n2", "n3"] } } as unknown as LiveFaultsDeps;
  const refused = new LiveFaults(deps).perform({ type: "restart", nodes: ["n4"] });
  await expect(refused).rejects.toEqual(new UnsupportedAction("n4 has not been added: this cluster has n1, n2, n3"));
});
