/**
 * Decides whether a replica goes last in the order of a schedule's replicas, because its own run has failed or was
 * interrupted. A broken replica thus makes few ticks fail. A failure alone does not show that the replica is broken,
 * since a database may be down for all replicas. So the time in last place is short at first, and grows only if other
 * replicas succeed where this one fails.
 */
import { type Ending, lastRunOf } from "./core.ts";
import type { ScheduleJob } from "./job.ts";
import { outcomesOf, type ScheduleState, SKEW_MS_MAX } from "./state.ts";

const FIRST_INTERVALS = 4;
const GROWTH = 4;
const INTERVALS_MAX = 64;
/**
 * The shortest time in last place. It must exceed the extra wait of `mustAllowForSkew`, or the replica would leave last
 * place before it could notice that no other replica took the run.
 */
const LAST_MS_MIN = 2 * SKEW_MS_MAX;
/** After an extra wait in which no other replica took the run, the replica omits that wait for this long. */
const NO_WAIT_MS = 60_000;

interface OwnFailure {
  /** The due time of the tick or trigger that the failure has left unfinished, or null if there is none. */
  readonly dueMs: number | null;
  /** The time in last place as a number of intervals. `untilMs` is its end, on the monotonic clock. */
  readonly intervals: number;
  readonly untilMs: number;
  /**
   * The time of the schedule's latest success just after the failure. `runs` is the schedule's number of runs at that
   * moment.
   */
  readonly lastSuccessMs: number | null;
  readonly runs: number;
}

export class LastPlace {
  readonly #job: ScheduleJob;
  readonly #intervalMs: number;
  /** The latest failure of this replica, unless it has succeeded since. */
  #failure: OwnFailure | null = null;
  /** When this replica last made the extra wait and then had to begin the run itself, on the monotonic clock. */
  #waitedInVainMs = Number.NEGATIVE_INFINITY;

  constructor(job: ScheduleJob, intervalMs: number) {
    this.#job = job;
    this.#intervalMs = intervalMs;
  }

  /**
   * Whether the replica goes last now. It does so until `untilMs`, and also while the tick that it has failed is
   * unfinished. The delays before retries may last beyond `untilMs`, and a broken replica must not use up all attempts
   * of that tick.
   */
  get applies(): boolean {
    if (this.#failure === null) return false;
    const { deps, record } = this.#job;
    const { dueMs, untilMs } = this.#failure;
    const isUnfinished = dueMs !== null && dueMs === unfinishedDueMs(record.state);
    return isUnfinished || deps.context.clock.nowMs() < untilMs;
  }

  /**
   * Whether the replica must wait an extra `SKEW_MS_MAX`. Without that wait, a replica whose clock is ahead would be
   * first despite its last place.
   *
   * The wait is dropped if the others seem to fail too: the runs since this replica's failure are at least as many as
   * its peers, and the latest run has not succeeded. So while all replicas fail, one of them always begins without that
   * delay.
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
   * Notes that this replica made the extra wait, and that no other replica began the run meanwhile. The others may be
   * busy or dead, or be false matches of the Bloom filter in `peers.ts`. Waiting after each failure would then make a
   * frequent job skip ticks.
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

/**
 * Returns the due time of the tick or trigger that is running or will be repeated, or null. A tick in `heldTick` takes
 * precedence over the triggered runs that have passed it during a pause.
 */
function unfinishedDueMs(state: ScheduleState | null): number | null {
  if (state === null) return null;
  if (state.heldTick) return state.heldTick.dueMs;
  const last = lastRunOf(state);
  return last === null || last.type === "final" ? null : last.run.dueMs;
}
