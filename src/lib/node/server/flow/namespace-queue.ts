/**
 * Orders jobs so that namespaces get equal shares of the cost, and the clients of a namespace get equal parts of its
 * share. A namespace therefore gains nothing by having many clients.
 *
 * There are two levels of fair queues. Each job waits in its namespace's queue, and adds a ticket to the queue of
 * namespaces. When a ticket comes up, the next job of that namespace runs, which need not be the job that added the
 * ticket.
 */
import type { ClientAccount } from "./client-accounts.ts";
import { FairQueue, type Job } from "./fair-queue.ts";

interface Ticket extends Job {
  readonly namespace: string;
}

export class NamespaceQueue<Queued extends Job & { readonly client: ClientAccount }> {
  readonly #tickets: FairQueue<Ticket>;
  /** The queue of each namespace that has jobs. */
  readonly #jobs = new Map<string, FairQueue<Queued>>();
  readonly #chargedCostMax: number;

  /** A job is charged at most `chargedCostMax`, on both levels. */
  constructor(chargedCostMax = Number.POSITIVE_INFINITY) {
    this.#chargedCostMax = chargedCostMax;
    this.#tickets = new FairQueue(chargedCostMax);
  }

  /** The number of jobs. */
  get size(): number {
    return this.#tickets.size;
  }

  hasJobsOutside(namespace: string): boolean {
    return this.#jobs.size > (this.#jobs.has(namespace) ? 1 : 0);
  }

  push(job: Queued): void {
    const { id, namespace } = job.client;
    const jobs = this.#jobs.get(namespace) ?? new FairQueue<Queued>(this.#chargedCostMax);
    this.#jobs.set(namespace, jobs);
    jobs.push(id, job);
    this.#tickets.push(namespace, { namespace, expectedCost: job.expectedCost });
  }

  /** The oldest job of each client that has one. */
  get firstJobs(): Queued[] {
    return [...this.#jobs.values()].flatMap((jobs) => jobs.firstJobs);
  }

  /** Removes and returns all jobs of a client. */
  remove({ id, namespace }: ClientAccount): Queued[] {
    const jobs = this.#jobs.get(namespace);
    const removed = jobs?.remove(id) ?? [];
    this.#tickets.remove(namespace, removed.length);
    if (jobs?.size === 0) this.#jobs.delete(namespace);
    return removed;
  }

  /** Works like `FairQueue.runNext`. A nested call from `run` skips the namespace whose job is running. */
  runNext(run: (job: Queued) => number): boolean {
    return this.#tickets.runNext(({ namespace }) => {
      const jobs = this.#jobs.get(namespace);
      let cost = 0;
      jobs?.runNext((job) => {
        cost = run(job);
        return cost;
      });
      if (jobs?.size === 0) this.#jobs.delete(namespace);
      return cost;
    });
  }
}
