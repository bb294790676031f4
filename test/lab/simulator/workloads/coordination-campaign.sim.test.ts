/**
 * Each seed draws only some kinds of locks, watches and writes, so this workload needs more seeds than
 * a profile of faults does.
 */
import { test } from "vitest";
import { expectNoViolation } from "../search/campaign.ts";

test("60 seeds with locks and watches find no violation", () => expectNoViolation("coordination", 60));
