/** Checks the promises of schedules and shards, from what their work and an observer of the store have seen. */
import type { ReportViolation } from "./server-view.ts";

export interface TickAttempt {
  readonly dueMs: number;
  readonly runner: string;
  readonly token: number;
  /** The work has returned, or has thrown for the last time that `retries` allows. */
  isFinished: boolean;
}

/** The store has recorded at `revision` that `runner` completed a tick. */
export interface TickCompletion {
  readonly dueMs: number;
  readonly runner: string;
  readonly revision: number;
}

/** Tokens and revisions are both indexes of the log, so they order attempts and completions without a clock. */
export function checkTicksRunOnce(
  attempts: readonly TickAttempt[],
  completions: readonly TickCompletion[],
  report: ReportViolation,
): void {
  const ordered = attempts.toSorted((a, b) => a.token - b.token);
  for (const [at, { dueMs, runner }] of ordered.entries())
    if (dueMs < (ordered[at - 1]?.dueMs ?? dueMs)) return report(`${runner} ran the tick ${dueMs} after a later one`);
  for (const { dueMs, runner, revision } of completions) {
    const last = ordered.findLast((attempt) => attempt.dueMs === dueMs);
    if (last !== undefined && (last.runner !== runner || last.token > revision))
      return report(`${last.runner} ran the tick ${dueMs} again, which ${runner} completed at revision ${revision}`);
  }
}

/** Every tick from the first attempt up to the last one must have been finished. */
export function checkNoTickMissing(attempts: readonly TickAttempt[], everyMs: number, report: ReportViolation): void {
  const times = attempts.map(({ dueMs }) => dueMs);
  const finished = new Set(attempts.filter(({ isFinished }) => isFinished).map(({ dueMs }) => dueMs));
  for (let dueMs = Math.min(...times); dueMs < Math.max(...times); dueMs += everyMs)
    if (!finished.has(dueMs)) return report(`nobody has finished the tick ${dueMs}`);
}

/** Work that runs for a shard or a schedule. */
export interface JobWork {
  readonly subject: string;
  readonly replica: string;
  /** Whether its process lives, and may still rely on its claim. */
  isValid(): boolean;
}

export class JobOwners {
  readonly #running = new Set<JobWork>();
  readonly #report: ReportViolation;

  /** `report` learns of two valid owners of one subject. */
  constructor(report: ReportViolation) {
    this.#report = report;
  }

  /** Returns the function that records the end of the work. */
  begin(work: JobWork): () => void {
    const other = this.#ownerOf(work.subject);
    if (other !== undefined && work.isValid()) this.#report(`${work.replica} and ${other} both own ${work.subject}`);
    this.#running.add(work);
    return () => this.#running.delete(work);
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
