/**
 * The scheduler as pure functions. They take the records of a schedule, its settings and the time, and return the next
 * records and the next step. `check.ts` performs the steps.
 *
 * `nextStep` decides what a replica does next. `begun` and `ended` return the records after the start and the end of a
 * run.
 */
import { crc32 } from "node:zlib";
import { FAILURES_MAX, pauseMsAfter } from "../job.ts";
import type { Timetable } from "../timetable.ts";
import { type EndedState, endedRun, type RunState, runStateOf } from "./run-state.ts";
import type { ScheduleControl, ScheduleRecords, ScheduleState, StoredRun, TickProgress, Trigger } from "./state.ts";
import { idOfRun, outcomesOf, pausesOf, SKEW_MS_MAX } from "./state.ts";
import { type CatchUp, decideTicks, followingTick, hasTimesOf, isTickOwed, type TickRules } from "./ticks.ts";

export interface ScheduleSettings {
  readonly name: string;
  readonly timetable: Timetable;
  readonly catchUp: CatchUp;
  readonly retries: number;
  readonly retryDelayMs: number | undefined;
  readonly maxStarts: number | undefined;
  readonly timeoutMs: number | undefined;
  readonly jitterMs: number | undefined;
}

export type RecordChange = Partial<ScheduleRecords>;
type NewRun = TickProgress & Pick<StoredRun, "trigger" | "isRerun">;
type Runner = Pick<StoredRun, "runner" | "startedMs" | "token">;

/** What a replica knows besides the records. The times are on its wall clock. */
export interface ReplicaView {
  readonly nowMs: number;
  /** When the replica started the schedule. */
  readonly startedMs: number;
  /** Since when the replica has been connected without a break. */
  readonly connectedMs: number;
  /** When the replica first saw this version of the state. */
  readonly seenMs: number;
  /**
   * True if the replica may skip or move the stored tick without waiting for other replicas to run it. That is so if it
   * is alone, or has not stored its own times yet.
   */
  readonly decidesAtOnce: boolean;
}

/**
 * The kind of a start, which depends on how often its tick has been interrupted. Any interrupted tick may be the one
 * that crashes the process, so `run-slots.ts` uses the kind to keep such ticks from running at the same time.
 */
export type StartKind =
  /** The tick has not been interrupted. */
  | "first"
  | "repeated"
  /**
   * The last start that `maxStarts` allows. One more interruption would make the tick fail, so this start does not run
   * together with other interrupted ticks.
   */
  | "last"
  /**
   * A last start that has delayed a later tick of its schedule for too long. It no longer waits for other interrupted
   * ticks.
   */
  | "overdue";

export interface StartStep {
  readonly type: "start";
  /** The state before the start, after `decideTicks` has skipped the ticks that will not run. */
  readonly state: ScheduleState;
  readonly missed: number;
  readonly run: NewRun;
  readonly kind: StartKind;
  /** When a last start becomes overdue. */
  readonly overdueMs: number;
  /** When the run became due. */
  readonly readyMs: number;
}

export type ScheduleStep =
  | StartStep
  /** A change that begins no work, and so needs no claim. */
  | { readonly type: "update"; readonly change: RecordChange; readonly missed: number }
  /** A run is stored as running. If nobody holds the claim, that run was interrupted. */
  | { readonly type: "running"; readonly run: StoredRun }
  | { readonly type: "sleep"; readonly untilMs: number }
  | { readonly type: "paused" };

/**
 * How a run has ended. "excused" is an interruption by a shutdown or an outage, which does not
 * count towards `maxStarts`.
 */
export interface Ending {
  readonly type: "succeeded" | "failed" | "cancelled" | "interrupted" | "excused";
  readonly error: string | null;
}

interface EndMoment {
  readonly endedMs: number;
  /** A random number in [0, 1). */
  readonly random: number;
}

export const CANCELLED = { type: "cancelled", error: "the run was cancelled" } as const;
export const SHUT_DOWN = { type: "excused", error: "the run was interrupted by a shutdown" } as const;
export const OUTAGE = { type: "excused", error: "the run was interrupted by an outage of the cluster" } as const;
const GONE = "its runner died, was cut off, blocked its event loop for longer than ttlMs, or had its clock set ahead";
export const RUNNER_GONE = { type: "interrupted", error: `the run was interrupted: ${GONE}` } as const;

/**
 * The default of `maxStarts`. It is generous, because a deployment that kills its processes looks like a series of
 * crashes.
 */
const STARTS_BY_DEFAULT = 10;
/**
 * The time within which runs that are due together are expected to begin. This applies to a burst of ticks, and to the
 * ticks that one crash has interrupted.
 */
const SPREAD_MS = 20_000;
const PATIENCE_MS_MIN = 15_000;
const PATIENCE_MS_MAX = 60_000;

/**
 * Returns a schedule's patience: how long it waits for the interrupted ticks of other schedules. This is the interval
 * after `tickMs`, within bounds. A frequent job needs a short wait, or it would skip many ticks. But the longer a
 * crashing job waits, the more of the other jobs in its process finish before the next crash.
 */
export function patienceMsOf(timetable: Timetable, tickMs: number): number {
  const intervalMs = timetable.after(tickMs) - tickMs;
  return Math.min(Math.max(intervalMs, PATIENCE_MS_MIN), PATIENCE_MS_MAX);
}

/**
 * Returns the delay of this schedule's ticks: a fraction of `jitterMs`. The fraction is computed from the schedule's
 * name, so all replicas agree on it.
 */
export const jitterOf = ({ name, jitterMs = 0 }: ScheduleSettings): number =>
  Math.floor((crc32(name) / 2 ** 32) * jitterMs);

export function newScheduleState({ timetable, jitterMs, timeoutMs }: ScheduleSettings, nowMs: number): ScheduleState {
  const nextMs = timetable.after(nowMs);
  return { times: timetable.times, nextMs, decidedMs: nowMs, skipped: 0, lastRun: null, jitterMs, timeoutMs };
}

/** The last run of a schedule, with its state decoded. */
type LastRun = RunState & { readonly run: StoredRun };
type WaitingRun = Extract<LastRun, { readonly type: "waiting" }>;

export const lastRunOf = ({ lastRun, nextMs }: ScheduleState): LastRun | null =>
  lastRun && { ...runStateOf(lastRun, nextMs), run: lastRun };

/** Returns the last run if it is running or waiting, and belongs to the next tick or to the first open trigger. */
export function unfinishedRun({ state, control }: ScheduleRecords): LastRun | null {
  const last = lastRunOf(state);
  if (last === null || last.type === "final") return null;
  const { trigger, dueMs } = last.run;
  const isOwed = trigger === undefined ? dueMs === state.nextMs : trigger === control.triggers[0]?.id;
  return isOwed ? last : null;
}

function waitingRun(records: ScheduleRecords): WaitingRun | null {
  const unfinished = unfinishedRun(records);
  return unfinished?.type === "waiting" ? unfinished : null;
}

export function nextStep(records: ScheduleRecords, settings: ScheduleSettings, view: ReplicaView): ScheduleStep {
  const { state: stored, control } = records;
  const last = lastRunOf(stored);
  if (last?.type === "running") return { type: "running", run: last.run };
  const change = requestedChange(records, settings.timetable, view.nowMs);
  if (change !== null) return { type: "update", change, missed: 0 };

  const rules = tickRulesOf(records, settings, view);
  const { state, missed } = control.paused ? { state: stored, missed: 0 } : decideTicks(stored, rules);
  const start = nextStart({ state, control }, settings, view);
  if (start !== null) return start.type === "start" ? { ...start, missed } : start;
  if (control.paused) return { type: "paused" };

  // Nothing is due. Wake at the stored tick, or at the next tick of the timetable if that comes sooner. The stored tick
  // may wrongly lie far ahead, and somebody may reset the schedule meanwhile.
  const { timetable, nowMs } = rules;
  const jitterMs = jitterOf(settings);
  const wakeMs = Math.min(state.nextMs, timetable.after(nowMs));
  if (state === stored) return { type: "sleep", untilMs: wakeMs + jitterMs };
  // This replica would skip or move the stored tick. Another replica may still run that tick, if that replica has not
  // missed it or still uses the stored times. So leave the state alone until `SPREAD_MS` after the tick.
  const mayStillRun = (missed > 0 || !hasTimesOf(stored, timetable)) && nowMs < stored.nextMs + SPREAD_MS;
  if (view.decidesAtOnce || !mayStillRun) return { type: "update", change: { state }, missed };
  return { type: "sleep", untilMs: Math.min(wakeMs, stored.nextMs + SPREAD_MS) + jitterMs };
}

/** Returns the input of `decideTicks`. Jitter delays all ticks equally, so it is subtracted from the times. */
function tickRulesOf({ state, control }: ScheduleRecords, settings: ScheduleSettings, view: ReplicaView): TickRules {
  const jitterMs = jitterOf(settings);
  const lastTickEndedMs = state.lastRun?.trigger === undefined ? (state.lastRun?.endedMs ?? 0) : 0;
  return {
    timetable: settings.timetable,
    catchUp: settings.catchUp,
    pauses: pausesOf(control),
    nowMs: view.nowMs - jitterMs,
    startedMs: view.startedMs - jitterMs,
    missedUntilMs: Math.max(view.startedMs, view.connectedMs, lastTickEndedMs) - jitterMs,
  };
}

/** Returns the change that a cancellation, a finished trigger or a resume requires while nothing runs, or null. */
function requestedChange(records: ScheduleRecords, timetable: Timetable, nowMs: number): RecordChange | null {
  const { state, control } = records;
  const waiting = waitingRun(records);
  if (waiting !== null && idOfRun(waiting.run) === control.cancel) {
    const { run, result } = waiting;
    return withFinalRun(records, timetable, endedRun(run, { type: "final", result }, run.number));
  }
  // Remove a trigger whose run is final. If `transactionOperations` is low, the run and the removal are separate
  // writes, and the second may be missing.
  const last = lastRunOf(state);
  if (last?.type === "final" && control.triggers.some(({ id }) => id === last.run.trigger))
    return { control: withoutTrigger(control, last.run) };
  // If the pause ends in the future, the operator's clock was ahead. Move the pause back so that it ends now. Otherwise
  // ticks that fall due after the resume would be skipped.
  const { pausedMs, resumedMs } = control;
  if (resumedMs === null || resumedMs < Math.max(state.nextMs, nowMs + SKEW_MS_MAX)) return null;
  return { control: { ...control, resumedMs: nowMs, pausedMs: pausedMs && pausedMs + nowMs - resumedMs } };
}

/** Returns the next start, or a sleep until it may begin. Returns null if no tick is due and no trigger waits. */
function nextStart(records: ScheduleRecords, settings: ScheduleSettings, view: ReplicaView): ScheduleStep | null {
  const { state } = records;
  const next = nextToRun(records);
  if (next === null) return null;
  const trigger = next === "tick" ? undefined : next;
  const dueMs = trigger?.dueMs ?? state.nextMs;

  const waiting = waitingRun(records);
  const earlier = waiting?.run.trigger === trigger?.id ? waiting : null;
  const waitEndsMs = earlier === null ? 0 : endOfWait(earlier, view.seenMs);
  if (waitEndsMs > view.nowMs) return { type: "sleep", untilMs: waitEndsMs };

  const held = next === "tick" && state.heldTick?.dueMs === dueMs ? state.heldTick : { dueMs, attempt: 1 };
  const progress: TickProgress = earlier === null ? held : progressAfter(earlier);
  const isRerun = trigger?.dueMs !== trigger?.askedMs || undefined;
  const run = { ...progress, trigger: trigger?.id, isRerun };
  const readyMs = Math.max(waitEndsMs, next === "tick" ? dueMs + jitterOf(settings) : 0);
  return { type: "start", state, missed: 0, run, readyMs, ...startKindOf(records, settings, run, view) };
}

/**
 * Chooses between the next tick and the first trigger. If both are due, the one whose run waits to be repeated goes
 * first. Otherwise ticks and triggers alternate.
 */
function nextToRun(records: ScheduleRecords): "tick" | Trigger | null {
  const { state, control } = records;
  const [trigger] = control.triggers;
  if (control.paused || !isTickOwed(state)) return trigger ?? null;
  if (trigger === undefined) return "tick";
  const wasTriggered = state.lastRun?.trigger !== undefined;
  if (waitingRun(records) !== null) return wasTriggered ? trigger : "tick";
  return wasTriggered ? "tick" : trigger;
}

/**
 * Returns when a waiting run may be repeated. `untilMs` comes from another replica's clock, which may be ahead. So the
 * wait is also counted from `seenMs`, when this replica first saw the waiting run, and the earlier end applies.
 */
function endOfWait({ untilMs, run }: WaitingRun, seenMs: number): number {
  const lengthMs = untilMs - (run.endedMs ?? 0);
  return Math.min(untilMs, seenMs + lengthMs);
}

/**
 * Returns the counters for the run that repeats a waiting run. A failure uses up an attempt, and an interruption does
 * not.
 */
const progressAfter = ({ run, result }: WaitingRun): TickProgress => ({
  dueMs: run.dueMs,
  attempt: result === "failed" ? run.attempt + 1 : run.attempt,
  interruptions: run.interruptions,
});

function startKindOf(
  records: ScheduleRecords,
  settings: ScheduleSettings,
  run: NewRun,
  { nowMs, seenMs }: ReplicaView,
): Pick<StartStep, "kind" | "overdueMs"> {
  const { state } = records;
  const { timetable } = settings;
  const never = Number.POSITIVE_INFINITY;
  if (!run.interruptions) return { kind: "first", overdueMs: never };
  if (!isLastStart(state, settings, run, nowMs)) return { kind: "repeated", overdueMs: never };
  const laterTickMs = tickHeldUpBy(run, records, timetable, seenMs) + jitterOf(settings);
  const overdueMs = Math.max(seenMs, laterTickMs) + patienceMsOf(timetable, state.nextMs);
  return { kind: nowMs < overdueMs ? "last" : "overdue", overdueMs };
}

/**
 * Returns the first tick that `run` delays by waiting. Ticks that a pause has skipped do not count. During a pause,
 * returns the next tick of the timetable although it will not run, so that the wait still has a limit.
 */
function tickHeldUpBy(run: NewRun, { state, control }: ScheduleRecords, timetable: Timetable, seenMs: number): number {
  const ownUntilMs = run.trigger === undefined ? state.nextMs : state.nextMs - 1;
  if (control.paused) return timetable.after(Math.max(ownUntilMs, seenMs));
  let tickMs = timetable.after(ownUntilMs);
  for (const { fromMs, untilMs } of pausesOf(control))
    if (fromMs <= tickMs && tickMs <= untilMs) tickMs = timetable.after(untilMs);
  return tickMs;
}

/**
 * Whether one more interruption would make the tick of `run` fail. Unless `maxStarts` is given, a tick gets fewer
 * starts once a later tick is due that can replace it.
 */
function isLastStart(state: ScheduleState, settings: ScheduleSettings, run: NewRun, atMs: number): boolean {
  const { timetable, catchUp, maxStarts } = settings;
  const isOutdated = run.trigger === undefined && catchUp !== "all" && timetable.after(state.nextMs) <= atMs;
  const startsByDefault = isOutdated ? FAILURES_MAX : STARTS_BY_DEFAULT;
  return (run.interruptions ?? 0) + 1 >= (maxStarts ?? startsByDefault);
}

export function begun({ state, run }: StartStep, settings: ScheduleSettings, by: Runner): ScheduleState {
  const { timetable, jitterMs, timeoutMs } = settings;
  const followingMs = timetable.after(by.startedMs);
  const lastRun: StoredRun = { ...run, ...by, followingMs, endedMs: null, outcome: "running", error: null };
  const heldTick = run.trigger === undefined ? undefined : heldTickOf(state);
  return { ...state, ...outcomesOf(state), lastRun, heldTick, jitterMs, timeoutMs };
}

/**
 * Returns the `heldTick` to store when a triggered run begins. During a pause, that run may overwrite the `lastRun` of
 * a tick that waits to be repeated, and the tick's counters must survive.
 */
function heldTickOf(state: ScheduleState): TickProgress | undefined {
  const last = lastRunOf(state);
  const isTickWaiting = last?.type === "waiting" && last.run.trigger === undefined && last.run.dueMs === state.nextMs;
  return isTickWaiting ? progressAfter(last) : state.heldTick;
}

/** Returns the change that ends the run in `state.lastRun`. */
export function ended(
  { state, control }: ScheduleRecords,
  settings: ScheduleSettings,
  { type, error }: Ending,
  moment: EndMoment,
): RecordChange {
  const run = state.lastRun;
  if (run === null) return {};
  const runs = (state.runs ?? 0) + 1;
  const interruptions = (run.interruptions ?? 0) + (type === "interrupted" ? 1 : 0);
  const runState = stateAfter(type, { state, settings, run, interruptions }, moment);
  const lastRun = endedRun({ ...run, endedMs: moment.endedMs, error, interruptions }, runState, runs);
  if (runState.type === "waiting") return { state: { ...state, runs, lastRun } };
  return withFinalRun({ state: { ...state, runs }, control }, settings.timetable, lastRun);
}

interface EndingRun {
  readonly state: ScheduleState;
  readonly settings: ScheduleSettings;
  readonly run: StoredRun;
  /** The interruptions of the tick, including this ending. */
  readonly interruptions: number;
}

function stateAfter(type: Ending["type"], ending: EndingRun, { endedMs, random }: EndMoment): EndedState {
  const { state, settings, run, interruptions } = ending;
  if (type === "succeeded") return { type: "final", result: "succeeded" };
  if (type === "cancelled") return { type: "final", result: "failed" };
  if (type === "failed") {
    if (run.attempt > settings.retries) return { type: "final", result: "failed" };
    return { type: "waiting", result: "failed", untilMs: endedMs + pauseMsAfter(run.attempt, settings.retryDelayMs) };
  }
  if (type === "interrupted" && isLastStart(state, settings, run, run.startedMs))
    return { type: "final", result: "interrupted" };
  // From the second interruption on, wait for a random time. This separates a job that crashes its process from the
  // other jobs that the crash has interrupted.
  const spreadMs = interruptions > 1 ? Math.min(SPREAD_MS, settings.timetable.after(endedMs) - endedMs) : 0;
  return { type: "waiting", result: "interrupted", untilMs: endedMs + Math.floor(spreadMs * random) };
}

/**
 * Returns the change that stores a final run. It also removes the run's trigger, or advances `nextMs` past its tick.
 */
function withFinalRun({ state, control }: ScheduleRecords, timetable: Timetable, lastRun: StoredRun): RecordChange {
  if (lastRun.trigger !== undefined) return { state: { ...state, lastRun }, control: withoutTrigger(control, lastRun) };
  const nextMs = Math.max(state.nextMs, followingTick(state, timetable, lastRun.dueMs));
  return { state: { ...state, lastRun, nextMs } };
}

const withoutTrigger = (control: ScheduleControl, run: StoredRun): ScheduleControl => ({
  ...control,
  triggers: control.triggers.filter(({ id }) => id !== run.trigger),
});
