/** The few seeds of `npm test`. The gate's campaigns are in campaigns.sim.test.ts. */
import { test } from "vitest";
import { QUICK_SEEDS, seedPlayer } from "./campaign.ts";

const expectNoViolation = seedPlayer();

test("a few mixed seeds find no violation", () => expectNoViolation(null, QUICK_SEEDS.mixed));

test("a seed with locks and watches finds no violation", () =>
  expectNoViolation("coordination", QUICK_SEEDS.coordination));
