/**
 * Holds the reads that leave the fair queue while their namespace has a backlog (`store/backlog.ts`). When the backlog
 * is done, they are queued again in the order in which they came.
 *
 * A mass expiry is a series of entries that each leave a backlog. The leader logs the next one only when these reads
 * have been served, or after `READS_FIRST_MS`, so neither keeps the other waiting.
 */

import { type Enqueue, failureResponse, NOT_LEADER, type Respond } from "../../../service/ports/client-listener.ts";
import { FairBudget } from "../../../service/requests/fair-budget.ts";
import type { Namespace } from "../../../store/namespaces.ts";

/** The namespaces share this limit. */
export const DEFERRED_READS_MAX = 32_768;

export const READS_FIRST_MS = 100;

const TOO_MANY = failureResponse("OVERLOADED", "too many reads wait for a large change to end: try again later");

export interface DeferrableRead {
  readonly serve: () => void;
  readonly refuse: Respond;
  readonly enqueue: Enqueue;
  readonly expectedBytes?: number | undefined;
}

interface Deferred {
  readonly read: DeferrableRead;
  readonly sinceMs: number;
}

export class DeferredReads {
  readonly #nowMs: () => number;
  readonly #deferred = new Map<Namespace, Deferred[]>();
  readonly #budget = new FairBudget(DEFERRED_READS_MAX);
  /** The reads that were resumed last, and still wait in the fair queue. */
  readonly #resumed = new WeakMap<Namespace, { count: number; readonly untilMs: number }>();

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /** How long the first read of any namespace has been deferred, or 0. */
  get waitMs(): number {
    const nowMs = this.#nowMs();
    return Math.max(0, ...Array.from(this.#deferred.values(), ([first]) => nowMs - (first?.sinceMs ?? nowMs)));
  }

  /** Call this when the read leaves the fair queue. */
  serveOrDefer(namespace: Namespace, read: DeferrableRead, sinceMs?: number): void {
    if (!namespace.state.isBusy) return read.serve();
    if (this.#budget.isUsedUp(namespace.name)) return read.refuse(TOO_MANY);
    this.#budget.add(namespace.name, 1);
    const reads = this.#deferred.get(namespace) ?? [];
    reads.push({ read, sinceMs: sinceMs ?? this.#nowMs() });
    this.#deferred.set(namespace, reads);
  }

  /** Returns the time before which the leader should log no command of its own for the namespace. */
  readsFirstUntilMs(namespace: Namespace): number {
    const resumed = this.#resumed.get(namespace);
    return resumed !== undefined && resumed.count > 0 ? resumed.untilMs : 0;
  }

  /** A node that does not lead refuses the reads, because it may stop or load a snapshot before the backlog is done. */
  poll(isLeading: boolean): void {
    for (const [namespace, reads] of this.#deferred) {
      if (isLeading && namespace.state.isBusy) continue;
      this.#deferred.delete(namespace);
      this.#budget.add(namespace.name, -reads.length);
      if (isLeading) this.#resume(namespace, reads);
      else for (const { read } of reads) read.refuse(NOT_LEADER);
    }
  }

  #resume(namespace: Namespace, reads: readonly Deferred[]): void {
    const resumed = { count: reads.length, untilMs: this.#nowMs() + READS_FIRST_MS };
    this.#resumed.set(namespace, resumed);
    for (const { read, sinceMs } of reads) {
      const serve = (): void => {
        resumed.count -= 1;
        this.serveOrDefer(namespace, read, sinceMs);
      };
      read.enqueue(serve, read.refuse, read.expectedBytes);
    }
  }
}
