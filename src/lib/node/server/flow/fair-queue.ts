/**
 * Orders the jobs of many clients so that each client gets an equal share of the cost (start-time fair queueing).
 *
 * The queue keeps a virtual time, which is measured in cost. A client's next job starts, in virtual time, when its
 * previous job has finished, but not before the current virtual time. The job that is expected to finish first runs
 * next. So a client that has used little goes ahead of one that has used much, and a client cannot save up a share by
 * being idle.
 *
 * Invariant: the jobs of one client keep their order.
 */
import { Fifo } from "../../../platform/fifo.ts";

export interface Job {
  /** What the job will cost, or 0 if that is not known. */
  readonly expectedCost: number;
}

interface Flow<Queued> {
  readonly jobs: Fifo<Queued>;
  /** The virtual time at which the next job starts. */
  start: number;
  /** The virtual time at which the next job is expected to finish. It orders the heap. */
  finish: number;
  /** Breaks ties: of two flows with the same `finish`, the one that entered the heap first goes first. */
  arrival: number;
}

const SWEEP_FLOWS_MIN = 64;

const precedes = <Queued>(a: Flow<Queued>, b: Flow<Queued>): boolean =>
  a.finish < b.finish || (a.finish === b.finish && a.arrival < b.arrival);

export class FairQueue<Queued extends Job> {
  readonly #flows = new Map<string, Flow<Queued>>();
  /** A binary heap of the flows that have jobs. It may also hold flows that `remove` has emptied. */
  readonly #heap: Flow<Queued>[] = [];
  readonly #chargedCostMax: number;
  #now = 0;
  #arrivals = 0;
  #size = 0;
  #sweepAtFlows = SWEEP_FLOWS_MIN;

  /**
   * A job is charged at most `chargedCostMax`. This limits how many jobs of other clients a large job must wait for.
   */
  constructor(chargedCostMax = Number.POSITIVE_INFINITY) {
    this.#chargedCostMax = chargedCostMax;
  }

  /** The number of jobs. */
  get size(): number {
    return this.#size;
  }

  push(client: string, job: Queued): void {
    const flow = this.#flows.get(client) ?? this.#newFlow(client);
    flow.jobs.push(job);
    this.#size += 1;
    if (flow.jobs.size === 1) this.#enter(flow);
  }

  /**
   * Removes the next job and passes it to `run`, which returns what the job has cost. Returns false if the queue is
   * empty. `run` may use the queue, but a nested `runNext` skips the client whose job is running.
   */
  runNext(run: (job: Queued) => number): boolean {
    let flow = this.#takeFirstFlow();
    while (flow?.jobs.size === 0) flow = this.#takeFirstFlow();
    const job = flow?.jobs.first;
    if (flow === undefined || job === undefined) return false;
    this.#now = Math.max(this.#now, flow.start);
    try {
      flow.start += Math.min(run(job), this.#chargedCostMax);
    } finally {
      flow.jobs.shift();
      this.#size -= 1;
      if (flow.jobs.size > 0) this.#enter(flow);
      else if (this.#size === 0) this.#flows.clear();
    }
    return true;
  }

  /** The oldest job of each client that has one. */
  get firstJobs(): Queued[] {
    return this.#heap.flatMap(({ jobs }) => jobs.first ?? []);
  }

  /**
   * Removes and returns the oldest `count` jobs of a client, without charging for them. Do not call this from `run`.
   */
  remove(client: string, count = Number.POSITIVE_INFINITY): Queued[] {
    const flow = this.#flows.get(client);
    const removed: Queued[] = [];
    for (let job = flow?.jobs.first; job !== undefined && removed.length < count; job = flow?.jobs.first) {
      removed.push(job);
      flow?.jobs.shift();
    }
    this.#size -= removed.length;
    // The empty flow stays in the heap until it reaches the top. The client's next job gets a new flow.
    if (flow?.jobs.size === 0) this.#flows.delete(client);
    return removed;
  }

  /**
   * Creates the flow of a client. Whenever the number of flows has doubled, it first deletes the idle flows whose
   * `start` is not in the future, because a new flow would behave the same.
   */
  #newFlow(client: string): Flow<Queued> {
    if (this.#flows.size >= this.#sweepAtFlows) {
      for (const [name, { jobs, start }] of this.#flows)
        if (jobs.size === 0 && start <= this.#now) this.#flows.delete(name);
      this.#sweepAtFlows = Math.max(SWEEP_FLOWS_MIN, 2 * this.#flows.size);
    }
    const flow = { jobs: new Fifo<Queued>(), start: 0, finish: 0, arrival: 0 };
    this.#flows.set(client, flow);
    return flow;
  }

  #enter(flow: Flow<Queued>): void {
    flow.start = Math.max(flow.start, this.#now);
    flow.finish = flow.start + Math.min(flow.jobs.first?.expectedCost ?? 0, this.#chargedCostMax);
    flow.arrival = this.#arrivals++;
    const heap = this.#heap;
    let at = heap.length;
    for (
      let parent = heap[(at - 1) >> 1];
      parent !== undefined && precedes(flow, parent);
      parent = heap[(at - 1) >> 1]
    ) {
      heap[at] = parent;
      at = (at - 1) >> 1;
    }
    heap[at] = flow;
  }

  #takeFirstFlow(): Flow<Queued> | undefined {
    const heap = this.#heap;
    const [first] = heap;
    const last = heap.pop();
    if (last === undefined || last === first) return first;
    let at = 0;
    for (;;) {
      const left = heap[2 * at + 1];
      const right = heap[2 * at + 2];
      const child = left !== undefined && right !== undefined && precedes(right, left) ? right : left;
      if (child === undefined || !precedes(child, last)) break;
      heap[at] = child;
      at = 2 * at + (child === left ? 1 : 2);
    }
    heap[at] = last;
    return first;
  }
}
