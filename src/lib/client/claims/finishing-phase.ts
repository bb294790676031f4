/**
 * The first phase of `close`, in which the running ticks and `once` calls finish.
 *
 * Such work counts as complete when it returns. If `close` ended a watch or refused a lock meanwhile, the work could
 * return without having done its task, and nobody can tell in general what a piece of work waits for. So the client
 * works as usual in this phase, except that it begins no tick, and takes no election and no shard.
 *
 * Invariant: the second phase aborts all work that is left, and no tick or `once` that returns in it is complete.
 *
 * Work that has outlasted its `drainMs` holds the phase no longer, but is not aborted before the phase ends. Other work
 * may use its signal, and would take that abort for a reason to return.
 */
import type { Clock, Timer } from "../../raft/ports/clock.ts";
import type { RunningWork, WorkRunner } from "./work.ts";

export class FinishingPhase {
  readonly #clock: Clock;
  readonly #beginSecondPhase: () => void;
  /** The work that holds the phase, with the timer of its `drainMs`. Work that begins in the phase is not added. */
  readonly #awaited = new Map<RunningWork<unknown>, Timer>();
  readonly #overdue: RunningWork<unknown>[] = [];

  constructor(clock: Clock, beginSecondPhase: () => void) {
    this.#clock = clock;
    this.#beginSecondPhase = beginSecondPhase;
  }

  /** The phase ends within this call if no work is left to finish. */
  begin({ running, closingDrainMs }: WorkRunner): void {
    for (const work of running) {
      if (!work.isLeftToFinish) continue;
      this.#await(work, closingDrainMs ?? work.drainMs);
      void work.drained.then(() => this.#stopAwaiting(work));
    }
    if (this.#awaited.size === 0) this.end();
  }

  /** Waits for at most `drainMs` from now, instead of any earlier limit. */
  limit(drainMs: number): void {
    for (const work of this.#awaited.keys()) this.#await(work, drainMs);
  }

  /** Begins the second phase. Overdue work has had its time, so that phase does not wait for it again. */
  end(): void {
    for (const timer of this.#awaited.values()) timer.cancel();
    this.#awaited.clear();
    this.#beginSecondPhase();
    for (const work of this.#overdue.splice(0)) work.endDrain();
  }

  #await(work: RunningWork<unknown>, drainMs: number): void {
    const onOverdue = (): void => {
      this.#overdue.push(work);
      work.onYield();
      this.#stopAwaiting(work);
    };
    this.#awaited.get(work)?.cancel();
    this.#awaited.set(work, this.#clock.at(this.#clock.nowMs() + drainMs, onOverdue));
  }

  #stopAwaiting(work: RunningWork<unknown>): void {
    this.#awaited.get(work)?.cancel();
    if (this.#awaited.delete(work) && this.#awaited.size === 0) this.end();
  }
}
