/** Logs what an operator should know of a change that this replica has stored. */
import type { JobReporter } from "../job.ts";
import type { Timetable } from "../timetable.ts";
import type { ScheduleState } from "./state.ts";
import { hasTimesOf, isTickOf } from "./ticks.ts";

export function reportChange(
  job: JobReporter,
  timetable: Timetable,
  before: ScheduleState,
  after: ScheduleState,
  skipped = 0,
): void {
  const warn = (values: object, message: string): void => job.log("warn", values, message);
  const { nextMs, decidedMs, lastRun, times } = after;
  const [nextAt, hasDecided] = [new Date(nextMs), decidedMs > before.decidedMs];
  if (skipped > 0) warn({ skipped }, "a schedule has skipped ticks that it had missed");
  if (hasDecided && timetable.after(nextMs) <= decidedMs)
    warn({ behindMs: decidedMs - nextMs }, "a schedule is behind, and runs the ticks that it has missed");
  if (times !== before.times)
    warn(
      { from: before.times, to: times, replacedAt: new Date(before.nextMs), nextAt },
      "the times of a schedule have changed",
    );
  else if (hasDecided && hasTimesOf(before, timetable) && !isTickOf(timetable, before.nextMs))
    warn(
      { nextAt },
      "a stored tick does not fit this replica's times; the replicas may differ in their time zone data",
    );
  if (!lastRun?.isInterrupted || after.runs === before.runs) return;
  const { dueMs, runner, interruptions, error: reason, isFinal } = lastRun;
  const values = { dueAt: new Date(dueMs), runner, interruptions, reason };
  if (isFinal) job.log("error", values, "a tick has failed, because it was interrupted as often as maxStarts allows");
  else warn(values, "a run was interrupted, and its tick will run again");
}
