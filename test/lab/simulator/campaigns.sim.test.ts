/** A campaign of simulator seeds, with all kinds of faults. */
import { availableParallelism } from "node:os";
import { expect, test } from "vitest";
import { seedFailureText } from "../../../src/cli/commands/simulate/command.ts";
import { runCampaign } from "../../../src/lab/simulator/campaign.ts";
import { repeats } from "../../support/repeats.ts";

const SEEDS = repeats(16, 2_000);
/** A new thread needs longer to warm up than a few seeds need in this one. */
const threads = repeats(1, availableParallelism());

test(`a campaign of ${SEEDS} seeds finds no violation`, { timeout: 1_500_000 }, async () => {
  const campaign = await runCampaign({ from: 1, count: SEEDS, nodes: null, threads, onProgress: () => undefined });
  expect(campaign.failed === null ? "" : seedFailureText(campaign.failed, { nodes: null })).toBe("");
  expect(campaign.seeds).toBe(SEEDS);
  expect(Object.keys(campaign.faults).length).toBeGreaterThan(15);
  expect(campaign.operations).toBeGreaterThan(1_000);
});

const GREEDY_SEEDS = repeats(6, 2_000);

test(`a campaign of ${GREEDY_SEEDS} seeds with greedy clients finds no violation`, { timeout: 1_500_000 }, async () => {
  const seeds = { from: 1, count: GREEDY_SEEDS, nodes: null, profile: "greedy" } as const;
  const { failed, faults } = await runCampaign({ ...seeds, threads, onProgress: () => undefined });
  expect(failed === null ? "" : seedFailureText(failed, seeds)).toBe("");
  expect(Object.keys(faults)).toHaveLength(6);
});
