/** The seeds of every `npm test`. That threads change nothing is asked in `determinism.test.ts`. */
import { expect, test } from "vitest";
import { seedFailureText } from "../../../src/cli/commands/simulate/command.ts";
import { runCampaign } from "../../../src/lab/simulator/campaign.ts";
import { repeats } from "../../support/repeats.ts";

const SEEDS = repeats(20, 300);

test(`a campaign of ${SEEDS} seeds finds no violation`, { timeout: 240_000 }, async () => {
  const campaign = await runCampaign({ from: 1, count: SEEDS, nodes: null, threads: 2, onProgress: () => undefined });
  expect(campaign.failed === null ? "" : seedFailureText(campaign.failed, { nodes: null })).toBe("");
  expect(campaign.seeds).toBe(SEEDS);
  expect(Object.keys(campaign.faults).length).toBeGreaterThan(15);
  expect(campaign.operations).toBeGreaterThan(1_000);
});
