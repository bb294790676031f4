/** Reads one schedule from a node's own store. */
import { runStateOf } from "../../client/jobs/schedules/run-state.ts";
import {
  CONTROLS_PREFIX,
  outcomesOf,
  parseScheduleControl,
  parseScheduleState,
  RUNS_KEPT,
  runOf,
  runsPrefixOf,
  SCHEDULES_PREFIX,
  type ScheduleState,
  storedRunsOf,
} from "../../client/jobs/schedules/state.ts";
import type { Namespace } from "../../store/namespaces.ts";
import type { StoreState } from "../../store/state.ts";
import { NAME_LENGTH_MAX } from "../application/findings.ts";
import { holderOf, type Reading, readText, shortText } from "./reading.ts";
import type { ScheduleDetail, ScheduleReport } from "./report.ts";

/**
 * The longest stored run that is read from a history. A longer value is ignored, because all values of a history are
 * parsed in one step. No replica writes a longer one.
 */
const RUN_LENGTH_MAX = 8192;

/** Returns the report of the schedule `name`, or null if it has been removed meanwhile. */
export function* readSchedule(
  { name: namespace, state: store }: Namespace,
  name: string,
  nowMs: number,
): Reading<ScheduleReport | null> {
  const isHeld = holderOf(store, SCHEDULES_PREFIX + name) !== null;
  const text = yield* readText(store, SCHEDULES_PREFIX + name);
  if (text === undefined) return null;
  const state = parseScheduleState(text);
  const control = parseScheduleControl(yield* readText(store, CONTROLS_PREFIX + name));
  if (state === null || control === null)
    return { namespace, name, hasFailed: true, isPaused: false, overdueMs: 0, lastSuccessMs: null };
  const { lastOutcome, lastSuccessMs, failures, failedMs } = outcomesOf(state);
  const { paused: isPaused, resumedMs, triggers } = control;
  const tickMs = isPaused ? nowMs : Math.max(state.nextMs + (state.jitterMs ?? 0), resumedMs ?? 0);
  const dueMs = Math.min(tickMs, triggers[0]?.askedMs ?? nowMs);
  const overdueMs = Math.max(0, nowMs - Math.max(dueMs, excusedUntilMs(state, isHeld)));
  return {
    namespace,
    name,
    hasFailed: lastOutcome === "failed",
    isPaused,
    overdueMs,
    lastSuccessMs,
    failures: failures ?? 0,
    failedMs: failedMs ?? undefined,
    ...futureRunOf(state, nowMs),
  };
}

function futureRunOf({ lastRun }: ScheduleState, nowMs: number): Pick<ScheduleReport, "futureRun"> {
  if (lastRun === null || !runOf(lastRun, nowMs).isInFuture) return {};
  const { runner, dueMs } = lastRun;
  return { futureRun: { runner: shortText(runner, NAME_LENGTH_MAX), dueMs, aheadMs: dueMs - nowMs } };
}

/**
 * Returns the time until which the schedule does not count as overdue, or 0. A wait for a retry is excused until it
 * ends. A run whose replica still holds the claim is excused until the following tick is due.
 */
function excusedUntilMs({ lastRun, nextMs }: ScheduleState, isHeld: boolean): number {
  if (lastRun === null) return 0;
  const runState = runStateOf(lastRun, nextMs);
  if (runState.type === "final") return 0;
  const isUnderWay = runState.type === "running" || runState.result === "interrupted";
  if (isUnderWay && isHeld) return lastRun.followingMs ?? 0;
  return runState.type === "waiting" ? runState.untilMs : 0;
}

/** Returns the times and the runs of the schedule `name`, or null if a record is damaged. */
export function* readScheduleDetail(store: StoreState, name: string, nowMs: number): Reading<ScheduleDetail | null> {
  const state = parseScheduleState((yield* readText(store, SCHEDULES_PREFIX + name)) ?? "");
  if (state === null || parseScheduleControl(yield* readText(store, CONTROLS_PREFIX + name)) === null) return null;
  const slots: string[] = [];
  for (let slot = 0; slot < RUNS_KEPT; slot += 1) {
    const text = yield* readText(store, runsPrefixOf(name) + slot);
    if (text !== undefined && text.length <= RUN_LENGTH_MAX) slots.push(text);
  }
  const history = storedRunsOf(state, slots).map((run) => runOf(run, nowMs));
  const { cron, timeZone = "", everyMs } = state.times;
  const error = history.find(({ outcome }) => outcome === "failed")?.error ?? null;
  return {
    times: everyMs ?? shortText(`${cron} ${timeZone}`, 100),
    timeZone: shortText(timeZone || "UTC", 64),
    nextMs: state.nextMs,
    error: error && shortText(error, 500),
    runs: history.map(({ dueAt, startedAt, endedAt, outcome, runner, error }) => ({
      dueMs: dueAt.getTime(),
      startedMs: startedAt.getTime(),
      endedMs: endedAt?.getTime() ?? null,
      outcome,
      runner: shortText(runner, 40),
      error: error && shortText(error, 80),
    })),
  };
}
