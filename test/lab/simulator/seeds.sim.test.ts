/** One simulator seed. The large campaign is in campaigns.sim.test.ts. */
import { expect, test } from "vitest";
import { seedFailureText } from "../../../src/cli/commands/simulate/command.ts";
import { runCampaign } from "../../../src/lab/simulator/campaign.ts";

test("a campaign of one seed finds no violation", { timeout: 240_000 }, async () => {
  const campaign = await runCampaign({ from: 1, count: 1, nodes: null, threads: 1, onProgress: () => undefined });
  expect(campaign.failed === null ? "" : seedFailureText(campaign.failed, { nodes: null })).toBe("");
  expect(campaign.seeds).toBe(1);
});
