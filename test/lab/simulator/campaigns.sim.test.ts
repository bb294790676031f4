/** Campaigns of simulator seeds for every profile. */
import { expect, test } from "vitest";
import { GREEDY_PROFILE, PROFILE_NAMES } from "../../../src/lab/simulator/faults/profiles.ts";
import { SEED } from "../../support/seed.ts";
import { expectNoViolation } from "./campaign.ts";

const SEEDS = 16;

test(`${SEEDS} seeds that draw their own profiles find no violation`, async () => {
  const { faults, operations } = await expectNoViolation(null, SEEDS);
  expect(Object.keys(faults).length).toBeGreaterThan(15);
  expect(operations).toBeGreaterThan(1_000);
});

test(`${SEEDS} seeds with all six kinds of greedy client find no violation`, async () => {
  const { faults } = await expectNoViolation(GREEDY_PROFILE, SEEDS);
  expect(Object.keys(faults)).toHaveLength(6);
});

// A seed also decides the size and the timing of its cluster, so each profile gets other seeds.
for (const [at, profile] of PROFILE_NAMES.filter((name) => name !== GREEDY_PROFILE).entries())
  test(`${SEEDS} seeds of the profile ${profile} find no violation`, () =>
    expectNoViolation(profile, SEEDS, SEED + 100 * (at + 1)));
