/** What a schedule remembers of its runs. */
import { expect, test } from "vitest";
import { outcomesOf, type StoredRun } from "../../../../src/lib/client/jobs/schedules/state.ts";
import { storedRun, storedState } from "../../operations/jobs/records.ts";

const NEXT_MS = 9;
const RERUN = { trigger: "id", isRerun: true };
const failed = (dueMs: number, fields: Partial<StoredRun> = {}) =>
  storedRun(dueMs, { outcome: "failed", isFinal: true, ...fields });

test.each([
  ["a failure with a retry to come", [failed(1, { isFinal: false })], null, undefined, undefined],
  [
    "a failure with a retry to come, stored by release 0.4.0",
    [storedRun(NEXT_MS, { outcome: "failed" })],
    null,
    undefined,
    undefined,
  ],
  ["a final failure, stored by release 0.4.0", [storedRun(1, { outcome: "failed" })], "failed", 1, 1],
  ["a failed retry", [failed(1, { isFinal: false }), failed(1)], "failed", 1, 1],
  ["two failed ticks and a good one", [failed(1), failed(2), storedRun(3)], "succeeded", 2, 2],
  ["a rerun of the failed tick", [failed(1), storedRun(1, RERUN)], "succeeded", 1, undefined],
  ["a rerun of another time", [failed(1), storedRun(2, RERUN)], "failed", 1, 1],
  ["a failed rerun of another time", [failed(1), failed(2, RERUN)], "failed", 2, 1],
  ["a trigger that names no time", [failed(1), storedRun(2, { trigger: "id" })], "succeeded", 1, 1],
  ["a failed trigger", [failed(1), storedRun(2), failed(3, { trigger: "id" })], "failed", 2, 1],
  ["a corrected backfill", [failed(1, RERUN), storedRun(2, RERUN)], "succeeded", 1, undefined],
  [
    "a corrected backfill that follows an old failure",
    [failed(1), storedRun(2), failed(3, RERUN), storedRun(4, RERUN)],
    "succeeded",
    2,
    1,
  ],
  ["two reruns of other times", [failed(1), failed(2, RERUN), storedRun(3, RERUN)], "failed", 2, 1],
])(
  "outcomesOf gives the last outcome, the count of failures and the failed tick after %s",
  (_, runs, lastOutcome, failures, failedMs) => {
    let state = storedState(NEXT_MS);
    for (const lastRun of runs) state = { ...state, ...outcomesOf(state), lastRun };
    expect(outcomesOf(state)).toMatchObject({ lastOutcome, failures, failedMs });
  },
);
