/**
 * The few seeds of `npm test`. The gate's campaigns are in campaigns.sim.test.ts and coordination-campaign.sim.test.ts.
 */
import { test } from "vitest";
import { expectNoViolation } from "./campaign.ts";

test("three seeds find no violation", () => expectNoViolation(null, 3));

test("a seed with locks and watches finds no violation", () => expectNoViolation("coordination", 1));
