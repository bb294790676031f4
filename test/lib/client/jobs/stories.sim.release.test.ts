/** Schedules and shards through deployments, bad releases and crashing work. */
import { expect, test } from "vitest";
import { simulateSettings } from "../../../../src/lab/simulator/application/options.ts";
import { runApplication } from "../../../../src/lab/simulator/application/workload.ts";
import { repeats } from "../../../support/repeats.ts";
import { SEED } from "../../../support/seed.ts";
import { STORY_OPTIONS, storyOf } from "./stories.ts";

async function expectToPass(seed) {
  const { failure } = await runApplication(
    simulateSettings(() => storyOf(seed), STORY_OPTIONS),
    seed,
    [],
  );
  expect(failure).toBeNull();
}

const SEEDS = Array.from({ length: repeats(30, 500) }, (_, at) => SEED + at);

// The first 18 seeds cover each kind of disturbance three times. They have a title of their own, so that mutation tests
// can select only these seeds.
test.each(SEEDS.slice(0, 18))(
  "schedules and shards spread over the replicas and recover in time from a deployment or a crash (basic scenario, seed %i)",
  expectToPass,
);
test.each(SEEDS.slice(18))(
  "schedules and shards spread over the replicas and recover in time from a deployment or a crash (further scenario, seed %i)",
  expectToPass,
);
