/**
 * The steps from one state of a schedule to the next, as functions that read neither a clock nor the store.
 *
 * Invariant: `nextMs` lies after every completed tick. A clock decides when a tick runs, but cannot bring one back.
 */

import type { Timetable } from "../timetable.ts";
import type { RecordChange } from "./record.ts";
import { outcomesOf, type ScheduleControl, type ScheduleState, type StoredRun } from "./state.ts";

/** Which missed ticks a schedule runs: the latest one, the latest 1000, or none. */
export type CatchUp = "latest" | "all" | "none";

export const MISSED_TICKS_KEPT: Readonly<Record<CatchUp, number>> = { latest: 1, all: 1000, none: 0 };

export interface ScheduleSettings {
  readonly name: string;
  readonly timetable: Timetable;
  readonly catchUp: CatchUp;
  readonly retries: number;
  readonly maxStarts: number;
  readonly timeoutMs: number | undefined;
  readonly jitterMs: number | undefined;
}

/** How a run has ended. "excused" is an interruption by a shutdown or an outage, which does not count towards `maxStarts`. */
export interface Ending {
  readonly type: "succeeded" | "failed" | "cancelled" | "interrupted" | "excused";
  readonly error: string | null;
}

export const CANCELLED = { type: "cancelled", error: "the run was cancelled" } as const;
export const SHUT_DOWN: Ending = { type: "excused", error: "the run was interrupted by a shutdown" };
export const OUTAGE: Ending = { type: "excused", error: "the run was interrupted by an outage of the cluster" };

/** Two versions of the time zone data differ by at most this much. */
const ZONE_SHIFT_MS_MAX = 3_600_000;

export const newScheduleState = (
  { timetable, jitterMs, timeoutMs }: ScheduleSettings,
  nowMs: number,
): ScheduleState => ({
  times: timetable.times,
  nextMs: timetable.after(nowMs),
  decidedMs: nowMs,
  skipped: 0,
  lastRun: null,
  jitterMs,
  timeoutMs,
});

export const isRunning = ({ lastRun }: ScheduleState): boolean =>
  lastRun?.outcome === "running" && !lastRun.isInterrupted;

/** Returns the last run if it is running, or if another attempt is to follow it. */
export function unfinishedRun({ lastRun, nextMs }: ScheduleState, { triggers }: ScheduleControl): StoredRun | null {
  if (lastRun === null) return null;
  const isOwed = lastRun.trigger === undefined ? lastRun.dueMs === nextMs : lastRun.trigger === triggers[0]?.id;
  return isOwed ? lastRun : null;
}

export const isCancelled = (state: ScheduleState, control: ScheduleControl): boolean =>
  unfinishedRun(state, control)?.token === control.cancel;

export const hasTimesOf = ({ times }: ScheduleState, { times: own }: Timetable): boolean =>
  times.cron === own.cron && times.timeZone === own.timeZone && times.everyMs === own.everyMs;

/** Other times replace the ticks that are not decided yet. They count from `sinceMs`, or from the first such tick if that is earlier. */
export function withTimesOf(state: ScheduleState, timetable: Timetable, sinceMs: number): ScheduleState {
  if (hasTimesOf(state, timetable)) return state;
  const { nextMs, decidedMs } = state;
  const fromMs = Math.max(decidedMs, Math.min(sinceMs, nextMs - 1));
  return { ...state, times: timetable.times, nextMs: nextMs <= decidedMs ? nextMs : timetable.after(fromMs) };
}

export const isTickOf = (timetable: Timetable, ms: number): boolean => timetable.after(ms - 1) === ms;

/** A tick that was computed from other time zone data stands for the nearest tick of this replica, which must not run as well. */
function tickAfter(timetable: Timetable, dueMs: number): number {
  const nextMs = timetable.after(dueMs);
  if (timetable.times.cron === undefined || nextMs - dueMs > ZONE_SHIFT_MS_MAX) return nextMs;
  const isNearest = !isTickOf(timetable, dueMs) && timetable.after(2 * dueMs - nextMs - 1) === nextMs;
  return isNearest ? timetable.after(nextMs) : nextMs;
}

/** Returns the state with the run that is to begin now, or null. If both ticks and triggers are due, they alternate. */
export function begun(
  state: ScheduleState,
  control: ScheduleControl,
  by: Pick<StoredRun, "runner" | "startedMs" | "token" | "followingMs">,
): ScheduleState | null {
  const unfinished = unfinishedRun(state, control);
  const isTickDue = !control.paused && state.nextMs <= state.decidedMs;
  const wasTriggered = state.lastRun?.trigger !== undefined;
  const isTurnOfTick = unfinished === null ? wasTriggered : !wasTriggered;
  const trigger = isTickDue && isTurnOfTick ? undefined : control.triggers[0];
  if (trigger === undefined && !isTickDue) return null;
  const earlier = unfinished?.trigger === trigger?.id ? unfinished : null;
  const lastRun: StoredRun = {
    dueMs: trigger?.dueMs ?? state.nextMs,
    ...by,
    endedMs: null,
    outcome: "running",
    attempt: (earlier?.attempt ?? 1) + (earlier?.outcome === "failed" ? 1 : 0),
    error: null,
    trigger: trigger?.id,
    interruptions: earlier?.interruptions,
  };
  return { ...state, ...outcomesOf(state), lastRun };
}

/** Ends the last run. A final run takes its tick or its trigger with it. */
export function ended(
  state: ScheduleState,
  control: ScheduleControl,
  settings: ScheduleSettings,
  { type, error }: Ending,
  endedMs: number,
): RecordChange {
  const run = state.lastRun;
  if (run === null) return {};
  const interruptions = (run.interruptions ?? 0) + (type === "interrupted" ? 1 : 0);
  const isInterrupted = type === "interrupted" || type === "excused";
  const isFinal = {
    succeeded: true,
    cancelled: true,
    failed: run.attempt > settings.retries,
    interrupted: interruptions >= settings.maxStarts,
    excused: false,
  }[type];
  const outcome = type === "succeeded" ? type : isInterrupted && !isFinal ? "running" : "failed";
  const runs = (state.runs ?? 0) + 1;
  const lastRun: StoredRun = { ...run, endedMs, outcome, error, interruptions, isInterrupted, isFinal, number: runs };
  const recorded = { ...state, runs, lastRun };
  if (!isFinal) return { state: recorded };
  if (run.trigger === undefined)
    return { state: { ...recorded, nextMs: Math.max(state.nextMs, tickAfter(settings.timetable, run.dueMs)) } };
  return {
    state: recorded,
    control: { ...control, triggers: control.triggers.filter(({ id }) => id !== run.trigger) },
  };
}
