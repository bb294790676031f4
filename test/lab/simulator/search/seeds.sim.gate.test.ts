/** A sample of the campaigns, which the release tier runs in full: 30 mixed seeds, and two of each named workload. */
import { expect, test } from "vitest";
import { PROFILE_NAMES, PROFILES } from "../../../../src/lab/simulator/faults/profiles.ts";
import { seedPlayer } from "./campaign.ts";

const expectNoViolation = seedPlayer();

test("simulations with random faults and workloads find no violation in 30 seeds", async () => {
  const verdicts = await expectNoViolation(null, 30);
  expect(new Set(verdicts.flatMap(({ faults }) => Object.keys(faults))).size).toBeGreaterThan(18);
  expect(verdicts.reduce((sum, { operations }) => sum + operations, 0)).toBeGreaterThan(1_800);
});

test.each(["coordination", ...PROFILE_NAMES.filter((name) => !(name in PROFILES))])(
  "simulations with the fault profile %s find no violation in 2 seeds",
  (name) => expectNoViolation(name, 2),
);
