/**
 * The JSON records of a schedule, and their conversion to the public status. Nothing here reads a clock or the store.
 *
 * An operator's requests are stored in a separate key, the control, so that nothing writes the state between the start
 * and the end of a run.
 */
import { invalidValue } from "../../../errors.ts";
import { jsonOrUndefined } from "../../../platform/json.ts";
import type { StoredEntry } from "../../values/kv-entry.ts";
import { escapedName, isTime, JOBS_PREFIX } from "../records.ts";
import type { ScheduleTimes } from "../timetable.ts";
import { runStateOf, type StoredRunState } from "./run-state.ts";

export const SCHEDULES_PREFIX = `${JOBS_PREFIX}schedules/`;
export const CONTROLS_PREFIX = `${JOBS_PREFIX}schedules-control/`;
/**
 * A key that notifies replicas, which do not watch the states. Putting a schedule's name here, and deleting the key
 * again, makes the replicas of that schedule read its state.
 */
export const CHANGED_KEY = `${JOBS_PREFIX}schedules-changed`;

/** The size of the history. It is a ring with one key for each ended run, so that a run writes only one of the keys. */
export const RUNS_KEPT = 20;
export const runsPrefixOf = (name: string): string => `${JOBS_PREFIX}runs/${escapedName(name)}/`;

/** One run of a schedule, for a tick or a trigger. Its times come from the clock of its runner. */
export interface ScheduleRun {
  readonly dueAt: Date;
  readonly startedAt: Date;
  readonly endedAt: Date | null;
  /** The option `name` of the client that ran it. */
  readonly runner: string;
  /** A run whose runner has died stays "running" until another replica takes it over. */
  readonly outcome: "running" | "succeeded" | "failed";
  readonly attempt: number;
  /** The first 500 characters of the message of a failure and of its causes. */
  readonly error: string | null;
  /** True if `trigger` asked for the run. */
  readonly triggered: boolean;
  /** True if the run failed because its runner died, shut down or lost its claim. */
  readonly interrupted: boolean;
  /**
   * True if `dueAt` is more than a second ahead of this client's clock. No tick up to `dueAt` will run. For a triggered
   * run, the value is always false.
   */
  readonly isInFuture: boolean;
}

/** The state of a schedule, with the `cron` or `everyMs` that is in effect. */
export interface ScheduleStatus extends ScheduleTimes {
  readonly name: string;
  readonly lastRun: ScheduleRun | null;
  /**
   * The first tick that is neither complete nor skipped. It may lie in the past, for example while it runs, during a
   * pause, or while there is no replica.
   */
  readonly nextAt: Date;
  /** The number of ticks that `catchUp` or a pause has left out since the schedule was created. */
  readonly skipped: number;
  readonly paused: boolean;
  /** When the latest successful run ended. */
  readonly lastSuccessAt: Date | null;
  /**
   * The `dueAt` of the last tick that has failed with no retry left. It is null once a rerun of
   * that tick has succeeded.
   */
  readonly failedTick: Date | null;
  /** The number of triggered runs that wait or are running. */
  readonly pendingTriggers: number;
}

/** A run as it is stored in the state and in the history. Release 0.4.0 stored none of the optional fields. */
export interface StoredRun extends StoredRunState, Pick<ScheduleRun, "runner" | "attempt" | "error"> {
  readonly startedMs: number;
  readonly endedMs: number | null;
  /** The fencing token, which identifies the run. */
  readonly token?: number;
  /** The first tick after the start of this run. A run that lasts beyond it delays the schedule. */
  readonly followingMs?: number;
  /** The id of the trigger that asked for the run. */
  readonly trigger?: string | undefined;
  /** True if the trigger gave an explicit `dueAt`, as a rerun of a failed tick does. */
  readonly isRerun?: boolean | undefined;
  /** How many runs of this tick have been interrupted in a way that counts towards `maxStarts`. */
  readonly interruptions?: number | undefined;
  /** The position of an ended run in the history, from 1. */
  readonly number?: number | undefined;
}

/** Identifies a run in a cancellation. Only the last run can be cancelled, so all runs without a token share an id. */
export const idOfRun = ({ token = 0 }: StoredRun): number => token;

/** The fields that the next run of a tick inherits from the earlier runs of that tick. */
export type TickProgress = Pick<StoredRun, "dueMs" | "attempt" | "interruptions">;

interface Outcomes {
  readonly lastSuccessMs: number | null;
  /** The outcome of the latest final run. */
  readonly lastOutcome: "succeeded" | "failed" | null;
  readonly lastError: string | null;
  /** The number of final failures. `failedMs` is the latest failed tick. */
  readonly failures: number | undefined;
  readonly failedMs: number | undefined;
  /**
   * The tick whose failure has set `lastOutcome` to "failed". A successful rerun clears the failure only if it is a
   * rerun of this tick.
   */
  readonly owedMs: number | undefined;
}

/**
 * The value of a schedule's state key. Its `Outcomes` cover the runs before `lastRun`, and `outcomesOf` adds that run.
 */
export interface ScheduleState extends Partial<Outcomes> {
  readonly times: ScheduleTimes;
  /** The first tick that is neither complete nor skipped. */
  readonly nextMs: number;
  /**
   * Up to this time, it is decided which ticks run and which are skipped. The ticks from `nextMs` to `decidedMs` are
   * *owed*: they must run, however late it gets.
   */
  readonly decidedMs: number;
  readonly skipped: number;
  readonly lastRun: StoredRun | null;
  /** The number of runs that have entered the history. */
  readonly runs?: number;
  /**
   * How many of the latest runs still have a key in the history. If this is absent, none was left out for lack of room.
   */
  readonly kept?: number;
  /** The counters of an unfinished tick, kept here while a triggered run occupies `lastRun`. */
  readonly heldTick?: TickProgress | undefined;
  readonly jitterMs?: number | undefined;
  readonly timeoutMs?: number | undefined;
}

export interface Trigger {
  readonly id: string;
  readonly dueMs: number;
  readonly askedMs: number;
}

export interface Pause {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** The value of a schedule's control key, which holds the operators' requests. */
export interface ScheduleControl {
  readonly paused: boolean;
  /**
   * When the latest pause began. `resumedMs` is when it ended. Release 0.5.0 stored no `pausedMs`, and cleared
   * `resumedMs` once it had skipped the ticks of the pause.
   */
  readonly pausedMs?: number | undefined;
  readonly resumedMs: number | null;
  /** The earlier pauses whose ticks had not been skipped yet when the latest pause began. */
  readonly pauses?: readonly Pause[];
  /** The open triggers, oldest first. A trigger is removed by the transaction that records its final run. */
  readonly triggers: readonly Trigger[];
  /** The id of the run that was cancelled last. */
  readonly cancel: number | null;
}

export interface ScheduleRecords {
  readonly state: ScheduleState;
  readonly control: ScheduleControl;
}

export const NO_CONTROL: ScheduleControl = { paused: false, resumedMs: null, triggers: [], cancel: null };

/** Wall clocks may differ by this much without harm, and without a warning. */
export const SKEW_MS_MAX = 1000;

const isStoredRun = (run: StoredRun): boolean =>
  [run.dueMs, run.startedMs, run.endedMs ?? 0, run.followingMs ?? 0, run.notBeforeMs ?? 0].every(isTime) &&
  [run.runner, run.error ?? "", run.trigger ?? ""].every((text) => typeof text === "string") &&
  ["running", "succeeded", "failed"].includes(run.outcome) &&
  [run.attempt, run.token ?? 0, run.interruptions ?? 0, run.number ?? 0].every(Number.isSafeInteger);

const isPause = (pause: Pause | null): boolean => isTime(pause?.fromMs) && isTime(pause?.untilMs);

const isTrigger = (trigger: Trigger | null): boolean =>
  typeof trigger?.id === "string" && isTime(trigger.dueMs) && isTime(trigger.askedMs);

/** Returns null for a damaged record. */
export function parseScheduleState(text: string): ScheduleState | null {
  const state: ScheduleState = Object(jsonOrUndefined(text));
  const { times, lastRun, runs, kept, failures, jitterMs, timeoutMs, heldTick } = state;
  const counts = [runs, kept, failures, jitterMs, timeoutMs, times?.everyMs, heldTick?.interruptions];
  const isValid =
    (typeof times?.cron === "string" || typeof times?.everyMs === "number") &&
    [times.cron ?? "", times.timeZone ?? "", state.lastError ?? ""].every((part) => typeof part === "string") &&
    [state.nextMs, state.decidedMs, state.lastSuccessMs ?? 0, state.failedMs ?? 0].every(isTime) &&
    [state.skipped, heldTick ? heldTick.attempt : 1].every(Number.isSafeInteger) &&
    counts.every((count) => Number.isSafeInteger(count ?? 0)) &&
    ["succeeded", "failed", null].includes(state.lastOutcome ?? null) &&
    (lastRun === null || isStoredRun(Object(lastRun)));
  return isValid ? state : null;
}

/** Returns null for a damaged record. `text` is undefined if the key is absent. */
export function parseScheduleControl(text: string | undefined): ScheduleControl | null {
  if (text === undefined) return NO_CONTROL;
  const control: ScheduleControl = Object(jsonOrUndefined(text));
  const { paused, pausedMs = 0, resumedMs, pauses = [], triggers, cancel } = control;
  const hasNumbers = (resumedMs === null || isTime(resumedMs)) && (cancel === null || Number.isSafeInteger(cancel));
  const hasPauses = typeof paused === "boolean" && isTime(pausedMs) && Array.isArray(pauses) && pauses.every(isPause);
  return hasNumbers && hasPauses && Array.isArray(triggers) && triggers.every(isTrigger) ? control : null;
}

/** Reads a value of the history. Returns null for a damaged one. */
export function parseStoredRun(text: string): StoredRun | null {
  const run: StoredRun = Object(jsonOrUndefined(text));
  return isStoredRun(run) ? run : null;
}

/** Returns the pauses that have ended, in order. */
export const pausesOf = ({ pauses = [], pausedMs = 0, resumedMs }: ScheduleControl): readonly Pause[] =>
  resumedMs === null ? pauses : [...pauses, { fromMs: pausedMs, untilMs: resumedMs }];

/** @throws GraftError INVALID_VALUE if `parsed` is null */
export function undamaged<Parsed>(key: string, parsed: Parsed | null): Parsed {
  if (parsed !== null) return parsed;
  throw invalidValue(key, "it is not the state of a schedule; delete the key to reset the schedule");
}

/** @throws GraftError INVALID_VALUE */
export const scheduleStateOf = (entry: StoredEntry): ScheduleState =>
  undamaged(entry.key, parseScheduleState(entry.string()));

/**
 * Returns the stored outcomes with `lastRun` added. Store the result only in a write that replaces `lastRun`, or that
 * run would be counted twice.
 */
export function outcomesOf(state: ScheduleState): Outcomes {
  const { lastRun: run, lastSuccessMs = null, lastOutcome = null, lastError = null, failures, failedMs } = state;
  const owedMs = lastOutcome === "failed" ? state.owedMs : undefined;
  const before = { lastSuccessMs, lastOutcome, lastError, failures, failedMs, owedMs };
  if (run === null) return before;
  const runState = runStateOf(run, state.nextMs);
  if (runState.type === "running") return before;
  if (runState.result === "succeeded") {
    const after = { ...before, lastSuccessMs: run.endedMs ?? null };
    if (run.isRerun && owedMs !== undefined && owedMs !== run.dueMs) return after;
    const stillFailedMs = failedMs === run.dueMs ? undefined : failedMs;
    return { ...after, lastOutcome: "succeeded", lastError: null, failedMs: stillFailedMs };
  }
  const after = { ...before, lastError: run.error ?? null };
  if (runState.type === "waiting") return runState.result === "interrupted" ? before : after;
  const failed: Outcomes = { ...after, lastOutcome: "failed", failures: (failures ?? 0) + 1 };
  return run.trigger === undefined ? { ...failed, failedMs: run.dueMs, owedMs: run.dueMs } : failed;
}

export function scheduleStatusOf(name: string, { state, control }: ScheduleRecords, nowMs: number): ScheduleStatus {
  const { times, nextMs, skipped, lastRun } = state;
  const { lastSuccessMs, failedMs = null } = outcomesOf(state);
  return {
    name,
    ...(typeof times.cron === "string" ? { cron: times.cron, timeZone: times.timeZone } : { everyMs: times.everyMs }),
    lastRun: lastRun && runOf(lastRun, nowMs),
    nextAt: new Date(nextMs),
    skipped,
    paused: control.paused,
    lastSuccessAt: lastSuccessMs === null ? null : new Date(lastSuccessMs),
    failedTick: failedMs === null ? null : new Date(failedMs),
    pendingTriggers: control.triggers.length,
  };
}

/**
 * Returns the latest runs, newest first. `slots` are the values of the history's keys. Those that are damaged, or are
 * left over from before a reset of the schedule, are ignored.
 */
export function storedRunsOf({ lastRun, runs = 0 }: ScheduleState, slots: readonly string[]): StoredRun[] {
  const earlier = slots
    .flatMap((text) => parseStoredRun(text) ?? [])
    .filter(({ number = 0 }) => number <= runs && number !== lastRun?.number)
    .sort((a, b) => (b.number ?? 0) - (a.number ?? 0));
  return lastRun === null ? [] : [lastRun, ...earlier].slice(0, RUNS_KEPT);
}

export function runOf(run: StoredRun, nowMs: number): ScheduleRun {
  const runState = runStateOf(run);
  const result = runState.type === "running" ? "running" : runState.result;
  return {
    dueAt: new Date(run.dueMs),
    startedAt: new Date(run.startedMs),
    endedAt: typeof run.endedMs === "number" ? new Date(run.endedMs) : null,
    runner: run.runner,
    outcome: result === "interrupted" ? "failed" : result,
    attempt: run.attempt,
    error: run.error ?? null,
    triggered: run.trigger !== undefined,
    interrupted: result === "interrupted",
    isInFuture: run.trigger === undefined && run.dueMs > nowMs + SKEW_MS_MAX,
  };
}
