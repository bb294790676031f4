/** The outage that a seed reports is the wait until the cluster serves after the faults. */
import { expect, test } from "vitest";
import { ProgressChecker } from "../../../../src/lab/checkers/progress.ts";
import { Rng } from "../../../../src/lab/rng.ts";
import { SimulatedEnvironment } from "../../../../src/lab/simulator/environment/environment.ts";
import { FULL_SPEED } from "../../../../src/lab/simulator/faults/episodes.ts";
import { runWorkloads } from "../../../../src/lab/simulator/search/run.ts";
import { BystanderWorkload } from "../../../../src/lab/simulator/workloads/bystander.ts";
import { drawSetup, type Setup } from "../../../../src/lab/simulator/workloads/setup.ts";
import type { Workload } from "../../../../src/lab/simulator/workloads/workload.ts";
import { SEED } from "../../../support/seed.ts";

const SETUP: Setup = {
  ...drawSetup({ seed: 1, nodes: 3, profile: "degraded" }, new Rng("site")),
  workloads: ["bystander"],
  episodes: [FULL_SPEED],
  drills: [],
  faultMs: 1000,
  hasFaults: false,
};

/** Runs the bystander beside a workload that ends `finishMs` after it was stopped. */
async function outageMs(finishMs: number): Promise<number> {
  const rng = new Rng(`outage ${SEED}`);
  const environment = new SimulatedEnvironment(SETUP, rng, null);
  const { loop } = environment;
  const deps = { environment, setup: SETUP, rng, progress: new ProgressChecker(() => loop.nowMs) };
  let endMs = Number.POSITIVE_INFINITY;
  const slow: Workload = {
    operations: 0,
    start: () => undefined,
    stop: () => {
      endMs = loop.nowMs + finishMs;
    },
    unfinished: () => (loop.nowMs < endMs ? "the slow workload has not ended" : null),
  };
  const { recoveryMs } = await runWorkloads(deps, [new BystanderWorkload(deps), slow]);
  expect(environment.violations).toEqual([]);
  return recoveryMs;
}

test("the time that the workloads take to finish does not count as an outage", async () => {
  const usualMs = await outageMs(0);
  expect(usualMs).toBeGreaterThan(0);
  expect(await outageMs(30_000)).toBe(usualMs);
});
