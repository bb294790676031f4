/** Schedules and shards through deployments, bad releases and crashing work. */
import { expect, test } from "vitest";
import { simulateSettings } from "../../../../src/lab/simulator/application/options.ts";
import { runApplication } from "../../../../src/lab/simulator/application/workload.ts";
import { repeats } from "../../../support/repeats.ts";
import { SEED } from "../../../support/seed.ts";
import { STORY_OPTIONS, storyOf } from "./stories.ts";

const SEEDS = Array.from({ length: repeats(30, 500) }, (_, at) => SEED + at);

test.each(SEEDS)("healthy jobs complete their ticks in time, and the work spreads, in the story %i", async (seed) => {
  const { failure } = await runApplication(() => storyOf(seed), simulateSettings(STORY_OPTIONS), seed, []);
  expect(failure).toBeNull();
});
