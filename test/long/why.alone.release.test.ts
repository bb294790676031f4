/**
 * Injects every fault of `why-trials.ts` once, because the sample draws only some of them. No record may be wrong,
 * since a tolerance would hide a fault that is always explained wrongly. This needs a host that does not stall.
 */
import { expect, test } from "vitest";
import { PAST_STEADY_TIMEOUT_MS } from "../support/live-cluster.ts";
import { allTrials, runTrials, TRIAL_MS_MAX } from "./why-trials.ts";

const TRIALS = allTrials(PAST_STEADY_TIMEOUT_MS + 1_000);

test(
  `after each of the ${TRIALS.length} faults, the record of the leader change names its cause, and blames no other node`,
  async () => expect(await runTrials(TRIALS)).toEqual({ misses: [], wronged: [] }),
  TRIALS.length * TRIAL_MS_MAX,
);
