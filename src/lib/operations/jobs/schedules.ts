/** Reads one schedule from a node's own store. */
import { runStateOf } from "../../client/jobs/schedules/run-state.ts";
import {
  CONTROLS_PREFIX,
  outcomesOf,
  parseScheduleControl,
  parseScheduleState,
  parseStoredRun,
  RUNS_KEPT,
  runOf,
  runsPrefixOf,
  SCHEDULES_PREFIX,
  type ScheduleState,
  type StoredRun,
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
/** How many runs in a row must outlast the interval. A single run may only have waited for an outage to end. */
const OVERRUNS_MIN = 2;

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
    ...(isPaused ? {} : yield* readOverrun(store, name, state)),
  };
}

function futureRunOf({ lastRun }: ScheduleState, nowMs: number): Pick<ScheduleReport, "futureRun"> {
  if (lastRun === null || !runOf(lastRun, nowMs).isInFuture) return {};
  const { runner, dueMs } = lastRun;
  return { futureRun: { runner: shortText(runner, NAME_LENGTH_MAX), dueMs, aheadMs: dueMs - nowMs } };
}

/**
 * Finds out whether the latest runs have outlasted the interval. Only the run that ended a tick counts, and not if it
 * was interrupted, because the end of such a run may have been noted long after its runner had died.
 */
function* readOverrun(store: StoreState, name: string, state: ScheduleState): Reading<Pick<ScheduleReport, "overrun">> {
  const { lastRun, runs = 0, skipped, times } = state;
  const lengthsMs: number[] = [];
  let laterTickMs = state.nextMs;
  for (let number = runs; number > Math.max(0, runs - RUNS_KEPT); number -= 1) {
    const run = lastRun?.number === number ? lastRun : parseStoredRun(yield* readSlot(store, name, number % RUNS_KEPT));
    if (run?.number !== number) break;
    if (run.trigger !== undefined) continue;
    const runState = runStateOf(run);
    if (runState.type === "final" && runState.result !== "interrupted") {
      const lengthMs = (run.endedMs ?? run.startedMs) - run.startedMs;
      if (lengthMs <= (times.everyMs ?? intervalBoundMs(run, laterTickMs))) break;
      // The interval of a run may be that of times which have been replaced since. The next tick follows today's.
      if (lengthsMs.length === 0 && state.nextMs - (run.startedMs + lengthMs) >= lengthMs) break;
      lengthsMs.push(lengthMs);
    }
    const [runMs = 0] = lengthsMs;
    if (lengthsMs.length === OVERRUNS_MIN) return { overrun: { runMs, skipped } };
    laterTickMs = run.dueMs;
  }
  return {};
}

/**
 * Returns the time from the tick of `run` to the first later tick that the records show, which is never less than the
 * interval. The cron expression is not evaluated here, because a client could make that slow in the Raft thread.
 */
function intervalBoundMs({ dueMs, followingMs = dueMs }: StoredRun, laterTickMs: number): number {
  return Math.min(...[followingMs, laterTickMs].filter((tickMs) => tickMs > dueMs)) - dueMs;
}

/** Returns a value of the history, or an empty text if it is absent or too long. */
function* readSlot(store: StoreState, name: string, slot: number): Reading<string> {
  const text = (yield* readText(store, runsPrefixOf(name) + slot)) ?? "";
  return text.length <= RUN_LENGTH_MAX ? text : "";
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
  for (let slot = 0; slot < RUNS_KEPT; slot += 1) slots.push(yield* readSlot(store, name, slot));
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
