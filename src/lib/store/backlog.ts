/**
 * The work that applied entries have left for later turns of the event loop. One entry can end a lease with thousands of keys and
 * claims, and doing that in one turn would cost the leader its own lease.
 *
 * Invariant: the state is the same as if the work had been done at once. The entry's result does not depend on the work, and a
 * namespace is neither changed nor read while it has work left.
 */

/** Work that yields after each key, claim or lock. */
export type Steps<Result = void> = Generator<void, Result, void>;

export const SLICE_STEPS = 64;

/** Returns whether the work is done. */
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

  /** Runs the first slice at once, unless earlier work of `owner` is left. */
  add(owner: object, steps: Steps): void {
    if (!this.mayDefer) runToEnd(steps);
    else if (this.has(owner) || !advance(steps)) this.#jobs.push({ owner, steps });
  }

  runSlice(): void {
    const [job] = this.#jobs;
    if (job !== undefined && advance(job.steps)) this.#jobs.shift();
  }

  /** Drops the work, because its state is dropped. */
  clear(): void {
    this.#jobs.length = 0;
  }

  finish(): void {
    while (!this.isEmpty) this.runSlice();
  }
}
