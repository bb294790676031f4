/**
 * The work that applied entries have left for later turns of the event loop. One entry can end a lease with thousands
 * of keys and claims. Removing them all in one turn would delay the heartbeats for so long that the leader would lose
 * its own lease.
 *
 * Invariant: the state is the same as if the work had been done at once. The entry's result does not depend on the
 * work. While a namespace has work left, nothing else changes it, and only the ids and versions of its leases may be
 * read.
 */

/** Work that yields after each key, claim or lock. */
export type Steps<Result = void> = Generator<void, Result, void>;

export const SLICE_STEPS = 64;

/** Runs one slice of `steps`, and returns whether the work is done. */
function advance(steps: Steps): boolean {
  for (let count = 0; count < SLICE_STEPS; count += 1) if (steps.next().done) return true;
  return false;
}

function runToEnd(steps: Steps): void {
  while (!advance(steps));
}

export class Backlog {
  /** While this is false, all work is done at once. */
  mayDefer = false;
  readonly #jobs: { readonly owner: object; readonly steps: Steps }[] = [];

  get isEmpty(): boolean {
    return this.#jobs.length === 0;
  }

  has(owner: object): boolean {
    return !this.isEmpty && this.#jobs.some((job) => job.owner === owner);
  }

  /**
   * Runs `steps` to the end, unless `mayDefer` is set. In that case it runs the first slice at once, and queues the
   * rest. If `owner` has earlier work left, the first slice is queued too.
   */
  add(owner: object, steps: Steps): void {
    if (!this.mayDefer) runToEnd(steps);
    else if (this.has(owner) || !advance(steps)) this.#jobs.push({ owner, steps });
  }

  runSlice(): void {
    const [job] = this.#jobs;
    if (job !== undefined && advance(job.steps)) this.#jobs.shift();
  }

  /** Drops all remaining work. Call this only when the state that it belongs to is dropped too. */
  clear(): void {
    this.#jobs.length = 0;
  }

  finish(): void {
    while (!this.isEmpty) this.runSlice();
  }
}
