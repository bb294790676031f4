/** Checks the promises of schedules and shards, from what their work and an observer of the store have seen. */
import { NO_CONTROL, type ScheduleControl, type StoredRun } from "../../lib/client/jobs/schedules/state.ts";
import type { ReportViolation } from "./server-view.ts";

export interface TickAttempt {
  readonly dueMs: number;
  readonly runner: string;
  readonly token: number;
  readonly triggered: boolean;
  /** The work has done all that it should, and has returned. */
  isFinished: boolean;
}

/**
 * Tokens are indexes of the log, so they order the runs without a clock. Each trigger must have a `dueMs` of its own.
 */
export class ScheduleChecker {
  readonly attempts: TickAttempt[] = [];
  /** The `dueMs` of each trigger that was confirmed. */
  readonly triggers: number[] = [];
  /** The runs that the store has recorded as final, by their tokens. */
  readonly #completions = new Map<number, StoredRun>();
  readonly #report: (checker: string, what: string) => void;
  #control = NO_CONTROL;
  /**
   * During a pause, a new run that began at this revision or later has begun in the pause. After a reset, it can be
   * the revision of a trigger or a cancellation that followed the pause.
   */
  #pauseRevision = 0;
  #lastRun: StoredRun | null = null;

  constructor(report: (checker: string, what: string) => void) {
    this.#report = report;
  }

  /**
   * This and `sawRun` receive the changes of the store in their order. A reset of the watch skips changes, and gives
   * the latest control and then the latest run, whichever is older.
   */
  sawControl(control: ScheduleControl, revision: number): void {
    // If this pause was seen before, every run that has not been seen yet is newer than it.
    const isKnownPause = this.#control.paused && this.#control.pausedMs === control.pausedMs;
    this.#pauseRevision = isKnownPause ? 0 : revision;
    this.#control = control;
  }

  sawRun(run: StoredRun, revision: number): void {
    const earlier = this.#lastRun;
    const { paused, cancel } = this.#control;
    this.#lastRun = run;
    this.sawInHistory(run);
    if (earlier === null || run.token === earlier.token) return;
    // Nothing writes the state between the start and the end of a run. If a reset has skipped the start of a run that
    // has ended, only its claim can be dated, so a start between the pause and that end goes unnoticed.
    const startRevision = run.endedMs === null ? revision : (run.token ?? 0);
    if (paused && startRevision >= this.#pauseRevision && run.trigger === undefined)
      this.#report("pause", `${run.runner} began the tick ${run.dueMs} in a pause`);
    if (earlier.token === cancel && earlier.dueMs === run.dueMs)
      this.#report("cancel", `${run.runner} repeated the cancelled tick ${run.dueMs}`);
  }

  sawInHistory(run: StoredRun): void {
    if (run.isFinal) this.#completions.set(run.token ?? 0, run);
  }

  hasSucceededAfter(ms: number): boolean {
    return [...this.#completions.values()].some(({ dueMs, outcome }) => dueMs > ms && outcome === "succeeded");
  }

  get hasOpenTriggers(): boolean {
    return this.#control.triggers.length > 0;
  }

  /** `everyMs` is given if no tick may be skipped. A tick that is not done must at least be recorded as failed. */
  check(everyMs: number | null): void {
    const ordered = this.attempts.toSorted((a, b) => a.token - b.token);
    const ticks = ordered.filter(({ triggered }) => !triggered).map(({ dueMs }) => dueMs);
    const late = ticks.find((dueMs, at) => dueMs < (ticks[at - 1] ?? dueMs));
    if (late !== undefined) this.#report("ticks run once", `the tick ${late} ran after a later one`);
    for (const [token, { dueMs, runner, outcome }] of this.#completions) {
      const last = ordered.findLast((attempt) => attempt.dueMs === dueMs);
      if (last !== undefined && last.token > token)
        this.#report("ticks run once", `${last.runner} ran the tick ${dueMs} again, which ${runner} had completed`);
      else if (outcome === "succeeded" && !(last?.token === token && last.isFinished))
        this.#report("no missing tick", `${runner} recorded the unfinished tick ${dueMs} as a success`);
    }
    const completed = new Set([...this.#completions.values()].map(({ dueMs }) => dueMs));
    for (const dueMs of this.triggers)
      if (!completed.has(dueMs)) this.#report("no lost trigger", `nobody has completed the trigger ${dueMs}`);
    if (everyMs === null) return;
    for (let dueMs = Math.min(...ticks); dueMs < Math.max(...completed); dueMs += everyMs)
      if (!completed.has(dueMs)) return this.#report("no missing tick", `nobody has completed the tick ${dueMs}`);
  }
}

/** Work that runs for a shard or a schedule. */
export interface JobWork {
  readonly subject: string;
  readonly replica: string;
  /** The count of the shards, if the subject is one of a count. */
  readonly count?: number | undefined;
  /** Whether its process lives, and may still rely on its claim. */
  isValid(): boolean;
}

const haveTwoCounts = (a: JobWork, b: JobWork): boolean =>
  a.count !== undefined && b.count !== undefined && a.count !== b.count;

const described = ({ replica, subject, count }: JobWork): string => `${replica} owns ${subject} of ${count}`;

export class JobOwners {
  readonly #running = new Set<JobWork>();
  readonly #report: ReportViolation;

  /** `report` learns of two valid owners of one subject, and of valid owners of shards of two counts. */
  constructor(report: ReportViolation) {
    this.#report = report;
  }

  /** Returns the function that records the end of the work. */
  begin(work: JobWork): () => void {
    const other = this.#ownerOf(work.subject);
    if (other !== undefined && work.isValid()) this.#report(`${work.replica} and ${other} both own ${work.subject}`);
    const rival = [...this.#running].find((each) => haveTwoCounts(each, work) && each.isValid());
    if (rival !== undefined && work.isValid()) this.#report(`${described(work)} while ${described(rival)}`);
    this.#running.add(work);
    return () => this.#running.delete(work);
  }

  areAllOwnedBy(shards: readonly string[], replicas: readonly string[]): boolean {
    return shards.every((shard) => replicas.includes(this.#ownerOf(shard) ?? ""));
  }

  /** Returns null if all shards are owned, and the shares of the replicas differ by at most one. */
  unevenness(shards: readonly string[], replicas: readonly string[]): string | null {
    const owners = shards.map((shard) => this.#ownerOf(shard));
    if (owners.includes(undefined)) return `${shards[owners.indexOf(undefined)]} has no owner`;
    const shares = replicas.map((replica) => owners.filter((owner) => owner === replica).length);
    return Math.max(...shares) - Math.min(...shares) > 1 ? `the shares are ${shares.join(", ")}` : null;
  }

  #ownerOf(subject: string): string | undefined {
    return [...this.#running].find((work) => work.subject === subject && work.isValid())?.replica;
  }
}
