/** One seed for each kind of greedy client. campaigns.sim.test.ts runs more. */
import { expect, test } from "vitest";
import { Rng } from "../../../../src/lab/rng.ts";
import { simulate } from "../../../../src/lab/simulator/search/run.ts";
import { GREEDY_KINDS } from "../../../../src/lab/workload/greedy/greedy-client.ts";
import { drawGreedyLoad } from "../../../../src/lab/workload/greedy/greedy-load.ts";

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
  const greedy = { kind: "watches", sizes, nodeRate: 1e6, clientRate: 1e9 } as const;
  const { violations } = await simulate({ seed: 1, nodes: 3, profile: "greedy" }, { greedy, nodeRate: 1e6 });
  expect(violations).toEqual([]);
});
