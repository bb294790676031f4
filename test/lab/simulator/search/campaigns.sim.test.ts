/** The mixed seeds of the gate, and the presets that no seed draws. */
import { expect, test } from "vitest";
import { PROFILE_NAMES, PROFILES } from "../../../../src/lab/simulator/faults/profiles.ts";
import { SEED } from "../../../support/seed.ts";
import { expectNoViolation } from "./campaign.ts";

test.each([0, 50, 100, 150])(
  "50 mixed seeds from offset %i find no violation",
  { timeout: 1_200_000 },
  async (offset) => {
    const { faults, operations } = await expectNoViolation(null, 50, SEED + offset);
    expect(Object.keys(faults).length).toBeGreaterThan(30);
    expect(operations).toBeGreaterThan(3_000);
  },
);

test.each(PROFILE_NAMES.filter((name) => !(name in PROFILES)))(
  "16 seeds of the preset %s find no violation",
  async (name) => {
    const { faults } = await expectNoViolation(name, 16);
    if (name === "greedy") expect(Object.keys(faults)).toHaveLength(6);
  },
);
