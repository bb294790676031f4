/** Builds the records that clients keep in the store for a schedule and its runs. */
import type { ScheduleState, StoredRun } from "../../../../src/lib/client/jobs/schedules/state.ts";

export const storedRun = (dueMs: number, fields: Partial<StoredRun> = {}): StoredRun => ({
  dueMs,
  startedMs: dueMs,
  endedMs: dueMs + 1000,
  runner: "web-1",
  outcome: "succeeded",
  attempt: 1,
  error: null,
  ...fields,
});

export const storedState = (nextMs: number, fields: Partial<ScheduleState> = {}): ScheduleState => ({
  times: { cron: "0 * * * *", timeZone: "UTC" },
  nextMs,
  decidedMs: 0,
  skipped: 0,
  lastRun: null,
  ...fields,
});
