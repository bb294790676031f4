/**
 * Runs one seed for each kind of greedy client, which floods the cluster with requests. campaigns.sim.release.test.ts
 * runs more.
 */
import { expect, test } from "vitest";
import { Rng } from "../../../../src/lab/rng.ts";
import { simulate } from "../../../../src/lab/simulator/search/run.ts";
import { GREEDY_KINDS } from "../../../../src/lab/workload/greedy/greedy-client.ts";
import { drawGreedyLoad } from "../../../../src/lab/workload/greedy/greedy-load.ts";

test.each(GREEDY_KINDS)(
  "a client that floods the cluster with %s disturbs neither the leader nor another client with a light load",
  async (kind) => {
    const verdict = await simulate({
      seed: GREEDY_KINDS.length + GREEDY_KINDS.indexOf(kind),
      nodes: 3,
      profile: "greedy",
    });
    expect(verdict).toMatchObject({ violations: [], faults: { [`greedy ${kind}`]: 1 } });
  },
);

test("the leader keeps its lease while it sends one large value to watchers on fifty connections", async () => {
  const sizes = { ...drawGreedyLoad(1, new Rng("sizes")).sizes, valueBytes: 20_000, watches: 50, watchConnections: 50 };
  const greedy = { kind: "watches", sizes, nodeRate: 1e6, clientRate: 1e9 } as const;
  const { violations } = await simulate({ seed: 1, nodes: 3, profile: "greedy" }, { greedy, nodeRate: 1e6 });
  expect(violations).toEqual([]);
});

/**
 * Sends 3,000 requests at once over links of `nodeRate` bytes a second. Returns the checkers that report a violation.
 */
async function objectionsToBurst(nodeRate: number) {
  const sizes = { ...drawGreedyLoad(1, new Rng("sizes")).sizes, burst: 3_000 };
  const greedy = { kind: "burst", sizes, nodeRate, clientRate: 1e9 } as const;
  const { violations } = await simulate({ seed: 1, nodes: 3, profile: "greedy" }, { greedy, nodeRate });
  return violations.map(({ checker }) => checker);
}

test("the leader keeps its lease under a burst of requests at 4 Mbit/s, the slowest link that the simulator picks for bursts", async () => {
  const seed = GREEDY_KINDS.indexOf("burst");
  const rates = Array.from({ length: 1_000 }, (_, at) => drawGreedyLoad(seed, new Rng(`load ${at}`)).nodeRate);
  expect(Math.min(...rates)).toBeGreaterThanOrEqual(500_000);
  expect(await objectionsToBurst(500_000)).toEqual([]);
});

test("a burst of requests on a link of 1 Mbit/s makes the leader lose its lease, and the simulator reports a violation", async () => {
  expect(await objectionsToBurst(125_000)).toEqual(["stable leader"]);
});
