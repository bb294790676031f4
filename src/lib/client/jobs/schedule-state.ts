/** The one key in which a schedule keeps its state as JSON, and the status that users see of it. */
import { invalidValue } from "../../errors.ts";
import type { StoredEntry } from "../kv/kv-entry.ts";
import { JOBS_PREFIX, jsonOrNull } from "./job.ts";
import type { ScheduleTimes } from "./timetable.ts";

export const SCHEDULES_PREFIX = `${JOBS_PREFIX}schedules/`;

/** The latest attempt at a tick of a schedule. Its times come from the clock of its runner. */
export interface ScheduleRun {
  readonly dueAt: Date;
  readonly startedAt: Date;
  readonly endedAt: Date | null;
  /** The option `name` of the client that ran it. */
  readonly runner: string;
  /** A run whose runner has died stays "running" until another replica takes it over. */
  readonly outcome: "running" | "succeeded" | "failed";
  readonly attempt: number;
  /** The first 500 characters of the message of a failure. */
  readonly error: string | null;
  /** True if `dueAt` is more than a second ahead of this client's clock. No tick up to `dueAt` will run. */
  readonly isInFuture: boolean;
}

/** The state of a schedule, with the times that count now. */
export interface ScheduleStatus extends ScheduleTimes {
  readonly name: string;
  readonly lastRun: ScheduleRun | null;
  /** The first tick that is neither complete nor skipped. It lies in the past while it runs, or while no replica is there. */
  readonly nextAt: Date;
  /** The number of ticks that `catchUp` has left out since the schedule was created. */
  readonly skipped: number;
}

export interface StoredRun extends Pick<ScheduleRun, "runner" | "outcome" | "attempt" | "error"> {
  readonly dueMs: number;
  readonly startedMs: number;
  readonly endedMs: number | null;
}

export interface ScheduleState {
  readonly times: ScheduleTimes;
  /** The first tick that is neither complete nor skipped. */
  readonly nextMs: number;
  /** `catchUp` has decided on all ticks up to this time. Those from `nextMs` on must run, however late it gets. */
  readonly decidedMs: number;
  readonly skipped: number;
  readonly lastRun: StoredRun | null;
}

/** Clocks that differ by less are not worth a warning. */
const SKEW_MS_MAX = 1000;

const isTime = (ms: unknown): boolean => typeof ms === "number" && !Number.isNaN(new Date(ms).getTime());

const isStoredRun = ({ dueMs, startedMs, endedMs, runner, outcome, attempt, error }: StoredRun): boolean =>
  [dueMs, startedMs, endedMs ?? 0].every(isTime) &&
  [runner, error ?? ""].every((text) => typeof text === "string") &&
  ["running", "succeeded", "failed"].includes(outcome) &&
  Number.isSafeInteger(attempt);

/** @throws GraftError INVALID_VALUE */
export function scheduleStateOf(entry: StoredEntry): ScheduleState {
  const state: ScheduleState = Object(jsonOrNull(entry.string()));
  const { times, nextMs, decidedMs, skipped, lastRun } = state;
  const hasTimes = typeof times?.cron === "string" || typeof times?.everyMs === "number";
  const hasNumbers = isTime(nextMs) && isTime(decidedMs) && Number.isSafeInteger(skipped);
  if (hasTimes && hasNumbers && (lastRun === null || isStoredRun(Object(lastRun)))) return state;
  throw invalidValue(entry.key, "it is not the state of a schedule; delete the key to reset the schedule");
}

export function scheduleStatusOf(name: string, state: ScheduleState, nowMs: number): ScheduleStatus {
  const { times, nextMs, skipped, lastRun } = state;
  return { name, ...times, lastRun: lastRun && runOf(lastRun, nowMs), nextAt: new Date(nextMs), skipped };
}

const runOf = ({ dueMs, startedMs, endedMs, ...rest }: StoredRun, nowMs: number): ScheduleRun => ({
  dueAt: new Date(dueMs),
  startedAt: new Date(startedMs),
  endedAt: endedMs === null ? null : new Date(endedMs),
  ...rest,
  isInFuture: dueMs > nowMs + SKEW_MS_MAX,
});
