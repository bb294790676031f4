/**
 * The scheduler as pure functions: from the records of a schedule, its settings and the time, they give the next records and what to
 * do. `check.ts` performs the steps.
 *
 * A run has three states. It is *running* from its start until its end is recorded. It is then *final*, or *waiting* for another
 * start: after a failure with retries left, or after an interruption. A final run takes its tick or its trigger with it.
 */
import { crc32 } from "node:zlib";
import { FAILURES_MAX, pauseMsAfter } from "../job.ts";
import type { Timetable } from "../timetable.ts";
import type { ScheduleControl, ScheduleRecords, ScheduleState, StoredRun, TickProgress } from "./state.ts";
import { outcomesOf, pausesOf, SKEW_MS_MAX } from "./state.ts";
import { type CatchUp, decideTicks, followingTick, hasTimesOf, isTickOwed } from "./ticks.ts";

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
type Runner = Pick<StoredRun, "runner" | "startedMs" | "token">;

/** What a replica knows besides the records. The times are on its wall clock. */
export interface ReplicaView {
  readonly nowMs: number;
  /** When the replica started the schedule. */
  readonly startedMs: number;
  /** Since when it has been connected without a break. */
  readonly connectedMs: number;
  /** When it first saw this version of the state. */
  readonly seenMs: number;
  /** True if it need not leave time for other replicas: it is alone, or has yet to store its new times. */
  readonly decidesAtOnce: boolean;
}

/** Whether a tick has been interrupted before, and if so, whether this is its last permitted start and must run apart. */
export type StartKind = "first" | "repeated" | "last";

export interface StartStep {
  readonly type: "start";
  /** The state before the start, with its ticks decided. */
  readonly state: ScheduleState;
  readonly missed: number;
  readonly run: TickProgress & Pick<StoredRun, "trigger" | "isRerun">;
  readonly kind: StartKind;
  /** When the run became due. */
  readonly readyMs: number;
}

export type ScheduleStep =
  | StartStep
  /** A change that begins no work, and so needs no claim. */
  | { readonly type: "update"; readonly change: RecordChange; readonly missed: number }
  /** The run was interrupted if its claim is free. */
  | { readonly type: "running"; readonly run: StoredRun }
  | { readonly type: "sleep"; readonly untilMs: number }
  | { readonly type: "paused" };

/** How a run has ended. "excused" is an interruption by a shutdown or an outage, which does not count towards `maxStarts`. */
export interface Ending {
  readonly type: "succeeded" | "failed" | "cancelled" | "interrupted" | "excused";
  readonly error: string | null;
}

export const CANCELLED = { type: "cancelled", error: "the run was cancelled" } as const;
export const SHUT_DOWN = { type: "excused", error: "the run was interrupted by a shutdown" } as const;
export const OUTAGE = { type: "excused", error: "the run was interrupted by an outage of the cluster" } as const;
const GONE = "its runner died, was cut off, or blocked its event loop for longer than ttlMs";
export const RUNNER_GONE = { type: "interrupted", error: `the run was interrupted: ${GONE}` } as const;

/** A deployment that kills its processes looks like a series of crashes. */
const STARTS_BY_DEFAULT = 10;
/** Runs that are due together begin within this time: those of a burst, and those that a crash has interrupted. */
const SPREAD_MS = 20_000;

/** Returns this schedule's part of `jitterMs`, which is the same on every replica. */
export const jitterOf = ({ name, jitterMs = 0 }: ScheduleSettings): number =>
  Math.floor((crc32(name) / 2 ** 32) * jitterMs);

export function newScheduleState({ timetable, jitterMs, timeoutMs }: ScheduleSettings, nowMs: number): ScheduleState {
  const nextMs = timetable.after(nowMs);
  return { times: timetable.times, nextMs, decidedMs: nowMs, skipped: 0, lastRun: null, jitterMs, timeoutMs };
}

/** Returns the last run if it is running or waiting. A run of 0.4.0 has no `isFinal`. */
export function unfinishedRun({ state: { lastRun, nextMs }, control }: ScheduleRecords): StoredRun | null {
  if (lastRun === null || lastRun.isFinal) return null;
  const isOwed = lastRun.trigger === undefined ? lastRun.dueMs === nextMs : lastRun.trigger === control.triggers[0]?.id;
  return isOwed ? lastRun : null;
}

export function nextStep(records: ScheduleRecords, settings: ScheduleSettings, view: ReplicaView): ScheduleStep {
  const { state: stored, control } = records;
  const { lastRun } = stored;
  if (lastRun?.outcome === "running" && !lastRun.isInterrupted) return { type: "running", run: lastRun };
  const change = requestedChange(records, settings.timetable, view.nowMs);
  if (change !== null) return { type: "update", change, missed: 0 };

  const { timetable, catchUp } = settings;
  const jitterMs = jitterOf(settings);
  const [nowMs, startedMs] = [view.nowMs - jitterMs, view.startedMs - jitterMs];
  const lastTickEndedMs = lastRun?.trigger === undefined ? (lastRun?.endedMs ?? 0) : 0;
  const missedUntilMs = Math.max(view.startedMs, view.connectedMs, lastTickEndedMs) - jitterMs;
  const rules = { timetable, catchUp, pauses: pausesOf(control), nowMs, startedMs, missedUntilMs };
  const { state, missed } = control.paused ? { state: stored, missed: 0 } : decideTicks(stored, rules);

  const start = nextStart({ state, control }, settings, view);
  if (start !== null) return start.type === "start" ? { ...start, missed } : start;
  if (control.paused) return { type: "paused" };
  // A stored tick may lie too far ahead, until somebody resets the schedule.
  const wakeMs = Math.min(state.nextMs, timetable.after(nowMs));
  if (state === stored) return { type: "sleep", untilMs: wakeMs + jitterMs };
  // Another replica may still run the stored tick, because it has not missed that tick, or because it has the stored times.
  const mayStillRun = (missed > 0 || !hasTimesOf(stored, timetable)) && nowMs < stored.nextMs + SPREAD_MS;
  if (view.decidesAtOnce || !mayStillRun) return { type: "update", change: { state }, missed };
  return { type: "sleep", untilMs: Math.min(wakeMs, stored.nextMs + SPREAD_MS) + jitterMs };
}

/** Returns what the operator's requests change while nothing runs. */
function requestedChange(records: ScheduleRecords, timetable: Timetable, nowMs: number): RecordChange | null {
  const { state, control } = records;
  const [waiting, { lastRun }] = [unfinishedRun(records), state];
  if (waiting?.token === control.cancel)
    return withFinalRun(records, timetable, { ...waiting, outcome: "failed", isFinal: true, notBeforeMs: undefined });
  // Under a low limit of operations, a final run and the removal of its trigger are separate writes.
  if (lastRun?.isFinal && control.triggers.some(({ id }) => id === lastRun.trigger))
    return { control: withoutTrigger(control, lastRun) };
  // An operator whose clock is ahead must not make ticks after the pause count as skipped.
  const { pausedMs, resumedMs } = control;
  if (resumedMs === null || resumedMs < Math.max(state.nextMs, nowMs + SKEW_MS_MAX)) return null;
  return { control: { ...control, resumedMs: nowMs, pausedMs: pausedMs && pausedMs + nowMs - resumedMs } };
}

/** A waiting run goes first. Otherwise ticks and triggers alternate. */
function nextStart(records: ScheduleRecords, settings: ScheduleSettings, view: ReplicaView): ScheduleStep | null {
  const { state, control } = records;
  const waiting = unfinishedRun(records);
  const isTickDue = !control.paused && isTickOwed(state);
  const wasTriggered = state.lastRun?.trigger !== undefined;
  const prefersTick = waiting === null ? wasTriggered : !wasTriggered;
  const trigger = isTickDue && prefersTick ? undefined : control.triggers[0];
  if (trigger === undefined && !isTickDue) return null;

  const dueMs = trigger?.dueMs ?? state.nextMs;
  const earlier = waiting?.trigger === trigger?.id ? waiting : null;
  const held = trigger === undefined && state.heldTick?.dueMs === dueMs ? state.heldTick : { dueMs, attempt: 1 };
  const progress: TickProgress = earlier === null ? held : progressAfter(earlier);
  // The wait was stored by another clock, so its length limits it too.
  const { notBeforeMs = 0, endedMs } = earlier ?? {};
  const waitEndsMs = Math.min(notBeforeMs, view.seenMs + notBeforeMs - (endedMs ?? 0));
  if (waitEndsMs > view.nowMs) return { type: "sleep", untilMs: waitEndsMs };

  const isRerun = trigger?.dueMs !== trigger?.askedMs || undefined;
  const run = { ...progress, trigger: trigger?.id, isRerun };
  // A last start may wait for as long as other jobs run, so it gives that up once it has held a later tick up for a while.
  const waitsUntilMs = (): number => Math.max(view.seenMs, settings.timetable.after(state.nextMs)) + SPREAD_MS;
  const isLast = (): boolean => isLastStart(state, settings, run, view.nowMs) && view.nowMs <= waitsUntilMs();
  const kind = !run.interruptions ? "first" : isLast() ? "last" : "repeated";
  const readyMs = Math.max(waitEndsMs, trigger === undefined ? dueMs + jitterOf(settings) : 0);
  return { type: "start", state, missed: 0, run, kind, readyMs };
}

const progressAfter = ({ dueMs, attempt, outcome, interruptions }: StoredRun): TickProgress => ({
  dueMs,
  attempt: outcome === "failed" ? attempt + 1 : attempt,
  interruptions,
});

/** By default a tick is given up sooner if a later one is due that can stand in for it. */
function isLastStart(state: ScheduleState, settings: ScheduleSettings, run: StartStep["run"], atMs: number): boolean {
  const { timetable, catchUp, maxStarts } = settings;
  const isOutdated = run.trigger === undefined && catchUp !== "all" && timetable.after(state.nextMs) <= atMs;
  return (run.interruptions ?? 0) + 1 >= (maxStarts ?? (isOutdated ? FAILURES_MAX : STARTS_BY_DEFAULT));
}

export function begun({ state, run }: StartStep, settings: ScheduleSettings, by: Runner): ScheduleState {
  const { timetable, jitterMs, timeoutMs } = settings;
  const followingMs = timetable.after(by.startedMs);
  const lastRun: StoredRun = { ...run, ...by, followingMs, endedMs: null, outcome: "running", error: null };
  // In a pause, a trigger passes a tick that is waiting.
  const passed = state.lastRun?.dueMs === state.nextMs && state.lastRun.trigger === undefined ? state.lastRun : null;
  const heldTick = run.trigger === undefined ? undefined : passed === null ? state.heldTick : progressAfter(passed);
  return { ...state, ...outcomesOf(state), lastRun, heldTick, jitterMs, timeoutMs };
}

/** Ends the running run. `random` is a number in [0, 1). */
export function ended(
  { state, control }: ScheduleRecords,
  settings: ScheduleSettings,
  { type, error }: Ending,
  { endedMs, random }: { readonly endedMs: number; readonly random: number },
): RecordChange {
  const run = state.lastRun;
  if (run === null) return {};
  const interruptions = (run.interruptions ?? 0) + (type === "interrupted" ? 1 : 0);
  const isInterrupted = type === "interrupted" || type === "excused";
  const isFinal = {
    succeeded: true,
    cancelled: true,
    failed: run.attempt > settings.retries,
    interrupted: isLastStart(state, settings, run, run.startedMs),
    excused: false,
  }[type];
  const outcome = type === "succeeded" ? type : isInterrupted && !isFinal ? "running" : "failed";
  const runs = (state.runs ?? 0) + 1;
  const lastRun: StoredRun = { ...run, endedMs, outcome, error, interruptions, isInterrupted, isFinal, number: runs };
  if (isFinal) return withFinalRun({ state: { ...state, runs }, control }, settings.timetable, lastRun);
  // A random wait parts a job that crashes its process from the jobs that it has interrupted.
  const spreadMs = interruptions > 1 ? Math.min(SPREAD_MS, settings.timetable.after(endedMs) - endedMs) : 0;
  const waitMs = type === "failed" ? pauseMsAfter(run.attempt, settings.retryDelayMs) : Math.floor(spreadMs * random);
  return { state: { ...state, runs, lastRun: { ...lastRun, notBeforeMs: endedMs + waitMs } } };
}

function withFinalRun({ state, control }: ScheduleRecords, timetable: Timetable, lastRun: StoredRun): RecordChange {
  if (lastRun.trigger !== undefined) return { state: { ...state, lastRun }, control: withoutTrigger(control, lastRun) };
  const nextMs = Math.max(state.nextMs, followingTick(state, timetable, lastRun.dueMs));
  return { state: { ...state, lastRun, nextMs } };
}

const withoutTrigger = (control: ScheduleControl, run: StoredRun): ScheduleControl => ({
  ...control,
  triggers: control.triggers.filter(({ id }) => id !== run.trigger),
});
