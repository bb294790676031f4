/**
 * Decides which ticks of a schedule are *owed*, which means that they must run, and counts the others as skipped.
 * Nothing here reads a clock or the store.
 *
 * Invariants:
 * - `nextMs` is later than every completed tick. A wrong clock can change when a tick runs, but cannot make a completed
 *   tick run again.
 * - The ticks from `nextMs` to `decidedMs` will run. Neither a pause nor new times change that.
 */
import { type Timetable, timetableOf } from "../timetable.ts";
import type { Pause, ScheduleState } from "./state.ts";

/** Which missed ticks a schedule runs: the latest one, the latest 1000, or none. */
export type CatchUp = "latest" | "all" | "none";

export const MISSED_TICKS_KEPT: Readonly<Record<CatchUp, number>> = { latest: 1, all: 1000, none: 0 };

/** The largest shift of a tick that two versions of the time zone data can cause. */
const ZONE_SHIFT_MS_MAX = 3_600_000;

export interface TickRules {
  readonly timetable: Timetable;
  readonly catchUp: CatchUp;
  readonly pauses: readonly Pause[];
  readonly nowMs: number;
  /** When the replica started the schedule with `timetable`. */
  readonly startedMs: number;
  /** Undecided ticks before this time count as missed, so `catchUp` applies to them. */
  readonly missedUntilMs: number;
}

export const isTickOwed = ({ nextMs, decidedMs }: ScheduleState): boolean => nextMs <= decidedMs;

export const isTickOf = (timetable: Timetable, ms: number): boolean => timetable.after(ms - 1) === ms;

export const hasTimesOf = ({ times }: ScheduleState, { times: own }: Pick<Timetable, "times">): boolean =>
  times.cron === own.cron && times.timeZone === own.timeZone && times.everyMs === own.everyMs;

/**
 * Advances the state until its next tick is owed or lies in the future. `missed` counts the ticks that were skipped
 * because of `catchUp`, and not those of a pause.
 */
export function decideTicks(stored: ScheduleState, rules: TickRules): { state: ScheduleState; missed: number } {
  const { timetable, catchUp, pauses, nowMs, startedMs, missedUntilMs } = rules;
  const keep = MISSED_TICKS_KEPT[catchUp];
  let state = stored;
  let skippedInPauses = 0;
  while (!isTickOwed(state)) {
    const { nextMs, skipped } = state;
    const times = storedTimetable(state, timetable);
    const pause = pauses.find(({ untilMs }) => untilMs >= nextMs);
    const endMs = pause === undefined ? nowMs : Math.min(nowMs, pause.fromMs - 1);
    if (pause !== undefined && pause.fromMs <= nextMs) {
      state = skipTicks(state, times, pause.untilMs, 0);
      skippedInPauses += state.skipped - skipped;
    } else if (!hasTimesOf(state, timetable)) {
      // The stored timetable differs from this replica's. If several stored ticks were due before this replica started,
      // treat all but the latest as missed. Then switch timetables, and replace the next tick with a new one.
      const earlierMs = times.latest(times.latest(Math.min(endMs, startedMs)) - 1);
      if (earlierMs >= nextMs) state = skipTicks(state, times, earlierMs, Math.max(0, keep - 1));
      else state = { ...state, times: timetable.times, nextMs: replacementOf(state, timetable, startedMs) };
    } else if (nextMs > nowMs) break;
    else if (nextMs >= missedUntilMs) state = { ...state, decidedMs: nextMs };
    else state = skipTicks(state, times, Math.min(endMs, missedUntilMs), keep);
  }
  return { state, missed: state.skipped - stored.skipped - skippedInPauses };
}

/** Returns the tick that follows the completed tick `dueMs`. */
export function followingTick(state: ScheduleState, own: Timetable, dueMs: number): number {
  const timetable = storedTimetable(state, own);
  const nextMs = timetable.after(dueMs);
  // If a replica with other time zone data computed `dueMs`, it may lie just before this replica's version of the same
  // tick. Pass over that tick, so that it does not run twice.
  const mayBeShifted = timetable.times.cron !== undefined && nextMs - dueMs <= ZONE_SHIFT_MS_MAX;
  return mayBeShifted && nearestTick(timetable, dueMs) === nextMs ? timetable.after(nextMs) : nextMs;
}

function storedTimetable(state: ScheduleState, own: Timetable): Timetable {
  try {
    return hasTimesOf(state, own) ? own : timetableOf(state.times);
  } catch {
    // A later version may have stored times that this version cannot read, so use the replica's own.
    return own;
  }
}

/** Skips the ticks up to `untilMs`, except for the last `keep` of them. */
function skipTicks(state: ScheduleState, timetable: Timetable, untilMs: number, keep: number): ScheduleState {
  const excess = 1 + timetable.count(state.nextMs, untilMs) - keep;
  if (excess <= 0) return { ...state, decidedMs: untilMs };
  const nextMs = firstOfLast(timetable, state.nextMs, untilMs, keep);
  return { ...state, nextMs, decidedMs: untilMs, skipped: state.skipped + excess };
}

/**
 * Returns the first of the last `count` ticks up to `untilMs`. It uses bisection, because visiting each tick would
 * block the event loop.
 */
function firstOfLast(timetable: Timetable, fromMs: number, untilMs: number, count: number): number {
  if (count === 0) return timetable.after(untilMs);
  if (count === 1) return timetable.latest(untilMs);
  const middleMs = Math.floor((fromMs + untilMs) / 2);
  const later = timetable.count(middleMs, untilMs);
  if (later < count) return firstOfLast(timetable, fromMs, middleMs, count - later);
  return middleMs <= fromMs ? timetable.after(fromMs) : firstOfLast(timetable, middleMs, untilMs, count);
}

function nearestTick(timetable: Timetable, ms: number): number {
  const laterMs = timetable.after(ms - 1);
  const earlierMs = laterMs === ms ? ms : timetable.latest(ms);
  return ms - earlierMs <= laterMs - ms ? earlierMs : laterMs;
}

/**
 * Returns the tick of the new `timetable` that replaces the stored `nextMs`. It is the earlier of two candidates, both
 * after `decidedMs`:
 * - The new tick that is nearest to `nextMs`.
 * - The first new tick after `startedMs`, so that a more frequent timetable takes effect at once. If this is also the
 *   new tick nearest to the last run's tick, it would repeat that run, so the following tick is the candidate.
 */
function replacementOf({ nextMs, decidedMs, lastRun }: ScheduleState, timetable: Timetable, startedMs: number): number {
  const nearestMs = Math.max(nearestTick(timetable, nextMs), timetable.after(decidedMs));
  const firstMs = timetable.after(Math.max(decidedMs, startedMs));
  const lastTickMs = lastRun?.trigger === undefined ? lastRun?.dueMs : decidedMs;
  const isRepeat = lastTickMs !== undefined && nearestTick(timetable, lastTickMs) === firstMs;
  return Math.min(nearestMs, isRepeat ? timetable.after(firstMs) : firstMs);
}
