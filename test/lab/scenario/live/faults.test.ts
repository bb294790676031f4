/** What a scenario does to a cluster that lives. */
import { expect, test } from "vitest";
import { UnsupportedAction } from "../../../../src/lab/scenario/backend.ts";
import { LiveFaults, type LiveFaultsDeps } from "../../../../src/lab/scenario/live/faults.ts";

test("a node that was never added is not started, and the scenario is told so", async () => {
  const deps = { cluster: { nodeIds: ["n1", "n2", "n3"] } } as unknown as LiveFaultsDeps;
  const refused = new LiveFaults(deps).perform({ type: "restart", nodes: ["n4"] });
  await expect(refused).rejects.toEqual(new UnsupportedAction("n4 has not been added: this cluster has n1, n2, n3"));
});
