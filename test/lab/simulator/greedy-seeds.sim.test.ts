/** One seed for each kind of greedy client. campaigns.sim.test.ts runs more. */
import { expect, test } from "vitest";
import { GREEDY_KINDS } from "../../../src/lab/greedy/greedy-client.ts";
import { Rng } from "../../../src/lab/scenario/rng.ts";
import { GreedyRun } from "../../../src/lab/simulator/greedy-run.ts";
import { drawGreedyLoad } from "../../../src/lab/simulator/greedy-sizes.ts";
import { simulate } from "../../../src/lab/simulator/run.ts";

test.each(GREEDY_KINDS)("a client that is greedy with %s hurts neither the leader nor a bystander", async (kind) => {
  const verdict = await simulate({
    seed: GREEDY_KINDS.length + GREEDY_KINDS.indexOf(kind),
    nodes: 3,
    profile: "greedy",
  });
  expect(verdict).toMatchObject({ violations: [], faults: { [`greedy ${kind}`]: 1 } });
});

test("one large value for the watchers of fifty connections does not cost the leader its lease", async () => {
  const sizes = { ...drawGreedyLoad(1, new Rng("sizes")).sizes, valueBytes: 20_000, watches: 50, watchConnections: 50 };
  const run = new GreedyRun({ seed: 1, nodes: 3 }, { kind: "watches", sizes, nodeRate: 1e6, clientRate: 1e9 });
  await run.run();
  expect(run.verdict()).toMatchObject({ violations: [], operations: 50 });
});
