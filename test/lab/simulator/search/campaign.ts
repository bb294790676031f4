import { availableParallelism } from "node:os";
import { expect } from "vitest";
import { seedFailureText } from "../../../../src/cli/commands/simulate/command.ts";
import { type Campaign, runCampaign } from "../../../../src/lab/simulator/search/campaign.ts";
import { SEED } from "../../../support/seed.ts";

/**
 * With more than one thread the seeds run on the built simulator, which is much faster than the sources under Vitest.
 */
const THREADS = Math.max(2, availableParallelism());

/**
 * Runs `count` seeds. A violation fails the test with the command that replays it. With no profile,
 * each seed draws its own.
 */
export async function expectNoViolation(profile: string | null, count: number, from = SEED): Promise<Campaign> {
  const seeds = { from, count, nodes: null, profile };
  const campaign = await runCampaign({ ...seeds, threads: THREADS, onProgress: () => undefined });
  if (campaign.failed !== null) expect.fail(seedFailureText(campaign.failed, seeds));
  expect(campaign.seeds).toBe(count);
  return campaign;
}
