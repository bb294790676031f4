/**
 * Orders jobs so that namespaces get equal shares of the cost, and the clients of a namespace get equal parts of its share. A namespace
 * therefore gains nothing by having many clients.
 *
 * Each job has a ticket in a fair queue of namespaces. A ticket runs whichever job of its namespace is next.
 */
import type { ClientAccount } from "./client-accounts.ts";
import { FairQueue, type Job } from "./fair-queue.ts";

interface Ticket extends Job {
  readonly namespace: string;
}

export class NamespaceQueue<Queued extends Job & { readonly client: ClientAccount }> {
  readonly #tickets: FairQueue<Ticket>;
  /** Holds only the namespaces that have jobs. */
  readonly #jobs = new Map<string, FairQueue<Queued>>();
  readonly #chargedCostMax: number;

  /** No job counts for more than `chargedCostMax`, among namespaces and among clients. */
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

  /** Works like `FairQueue.runNext`. `run` does not get the jobs of its own namespace from the queue. */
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
