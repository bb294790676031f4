/**
 * Decides whether a replica goes last at a schedule, because its own run has failed or was interrupted. A broken replica thus costs few
 * ticks. A failure alone does not show that the replica is broken, since its database may be down for everybody. So the time in last
 * place is short at first, and grows only if other replicas succeed where this one fails.
 */
import { type Ending, lastRunOf } from "./core.ts";
import type { ScheduleJob } from "./job.ts";
import { outcomesOf, type ScheduleState, SKEW_MS_MAX } from "./state.ts";

const FIRST_INTERVALS = 4;
const GROWTH = 4;
const INTERVALS_MAX = 64;
/** The time in last place outlasts the wait for skew. Otherwise the replica would never notice that it has waited in vain. */
const LAST_MS_MIN = 2 * SKEW_MS_MAX;
/** A replica that has waited for the others in vain does not wait again for this long. */
const NO_WAIT_MS = 60_000;

interface OwnFailure {
  /** Identifies the tick or trigger that the failure has left unfinished, if there is one. */
  readonly dueMs: number | null;
  /** For how many intervals the replica goes last, and until when on its monotonic clock. */
  readonly intervals: number;
  readonly untilMs: number;
  /** The schedule's latest success and its number of runs, just after the failure. */
  readonly lastSuccessMs: number | null;
  readonly runs: number;
}

export class LastPlace {
  readonly #job: ScheduleJob;
  readonly #intervalMs: number;
  /** The latest failure of this replica, unless it has succeeded since. */
  #failure: OwnFailure | null = null;
  /** When the others last left a run to this replica although it had waited for them, on its monotonic clock. */
  #waitedInVainMs = Number.NEGATIVE_INFINITY;

  constructor(job: ScheduleJob, intervalMs: number) {
    this.#job = job;
    this.#intervalMs = intervalMs;
  }

  /** The pauses before retries may outlast the time in last place, and a broken replica must not use up the attempts of its tick. */
  get applies(): boolean {
    if (this.#failure === null) return false;
    const { deps, record } = this.#job;
    const { dueMs, untilMs } = this.#failure;
    const isUnfinished = dueMs !== null && dueMs === unfinishedDueMs(record.state);
    return isUnfinished || deps.context.clock.nowMs() < untilMs;
  }

  /**
   * Whether the replica must also allow for its clock being ahead, which would otherwise make it first. It need not once the others have
   * had a run each and the latest has failed too. While all replicas fail, one of them therefore always begins without that delay.
   */
  get mustAllowForSkew(): boolean {
    const { deps, dispatcher, record, settings } = this.#job;
    if (!this.applies || this.#failure === null || record.state === null) return false;
    if (deps.context.clock.nowMs() < this.#waitedInVainMs + NO_WAIT_MS) return false;
    const peers = dispatcher.peers.of(settings.name).length;
    if (peers === 0) return false;
    const last = lastRunOf(record.state);
    const hasSucceeded = last?.type === "final" && last.result === "succeeded";
    const runsOfOthers = (record.state.runs ?? 0) - this.#failure.runs;
    return hasSucceeded || runsOfOthers < peers;
  }

  /**
   * Is called when this replica has allowed for skew, and no other has begun the run. The others may be busy or dead, or be a false match
   * of `peers.ts`. A wait after each failure would then make a frequent job skip ticks.
   */
  noteVainWait(): void {
    this.#waitedInVainMs = this.#job.deps.context.clock.nowMs();
  }

  /** Is called when the end of one of this replica's runs has been stored. */
  noteRun({ type }: Ending): void {
    if (type === "succeeded") this.#failure = null;
    else if (type !== "cancelled") this.#noteFailure();
  }

  #noteFailure(): void {
    const { deps, record } = this.#job;
    const lastSuccessMs = record.state && outcomesOf(record.state).lastSuccessMs;
    const intervals = this.#intervalsAfterFailure(lastSuccessMs);
    const untilMs = deps.context.clock.nowMs() + Math.max(LAST_MS_MIN, intervals * this.#intervalMs);
    const dueMs = unfinishedDueMs(record.state);
    this.#failure = { dueMs, intervals, untilMs, lastSuccessMs, runs: record.state?.runs ?? 0 };
  }

  #intervalsAfterFailure(lastSuccessMs: number | null): number {
    const earlier = this.#failure;
    if (earlier === null) return FIRST_INTERVALS;
    const hasOtherSucceeded = lastSuccessMs !== earlier.lastSuccessMs;
    return hasOtherSucceeded ? Math.min(INTERVALS_MAX, GROWTH * earlier.intervals) : earlier.intervals;
  }
}

/** Returns the due time of the tick or trigger that is running or will be repeated. In a pause, a tick is held while triggers run. */
function unfinishedDueMs(state: ScheduleState | null): number | null {
  if (state === null) return null;
  if (state.heldTick) return state.heldTick.dueMs;
  const last = lastRunOf(state);
  return last === null || last.type === "final" ? null : last.run.dueMs;
}
