/** What a story does to a cluster that lives. */
import { expect, test } from "vitest";
import { Refusal } from "../../../../src/lab/scenario/backend.ts";
import { LiveFaults, type LiveParts } from "../../../../src/lab/scenario/live/faults.ts";

test("a node that was never added is not started, and the story is told so", async () => {
  const parts = { cluster: { nodeIds: ["n1", "n2", "n3"] } } as unknown as LiveParts;
  const refused = new LiveFaults(parts).perform({ type: "restart", nodes: ["n4"] });
  await expect(refused).rejects.toEqual(new Refusal("n4 has not been added: this cluster has n1, n2, n3"));
});
