/** The few simulator seeds that `npm test` runs. campaigns.sim.test.ts runs many more. */
import { test } from "vitest";
import { QUICK_SEEDS, seedPlayer } from "./campaign.ts";

const expectNoViolation = seedPlayer();

test("simulations with random faults and workloads find no violation in a few seeds", () =>
  expectNoViolation(null, QUICK_SEEDS.mixed));

test("a simulation with locks and watches finds no violation in one seed", () =>
  expectNoViolation("coordination", QUICK_SEEDS.coordination));
