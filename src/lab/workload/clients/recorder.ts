/**
 * Stamps the events of clients with the time, and passes them to the coordination checkers.
 *
 * A busy thread may read a successor's grant before it runs the overdue timer that tells the former holder of its loss.
 * That is no fault of the cluster. So news that could prove a holder wrong is stamped by a timer of its own, which
 * fires after all timers that were due when the news arrived.
 */

import type { WatchBatch } from "../../../lib/client/watch/watch.ts";
import type { Clock } from "../../../lib/platform/clock.ts";
import { CoordinationCheckers, type CoordinationViolation } from "../../checkers/coordination/coordination-checkers.ts";
import type { CoordinationEvent, SeenChange } from "../../checkers/coordination/events.ts";

type Unstamped<Event> = Event extends CoordinationEvent ? Omit<Event, "atMs"> : never;
export type ClientEvent = Unstamped<CoordinationEvent>;

/** What the clients did and saw. */
export interface CoordinationCounts {
  /** Grants of locks, semaphores and elections. */
  grants: number;
  /** Writes under a claim that took effect. */
  fencedWrites: number;
  /** Writes under a claim that were refused with LOCK_LOST. */
  refusedWrites: number;
  /** Changes that watches delivered, summed over all watchers. */
  changes: number;
  /** Those of the changes that were the end of a TTL or of a lease. */
  expiries: number;
}

export const noCounts = (): CoordinationCounts => ({
  grants: 0,
  fencedWrites: 0,
  refusedWrites: 0,
  changes: 0,
  expiries: 0,
});

const NEWS: ReadonlySet<ClientEvent["type"]> = new Set(["granted", "revoked", "reset", "changes"]);

/** Too short to matter for any TTL, and long enough to change a time of 500 hours. */
const INSTANT_MS = 1e-6;

export class Recorder {
  readonly clock: Clock;
  readonly #originMs: number;
  readonly #counts: CoordinationCounts;
  readonly #checkers = new CoordinationCheckers();
  /** The news that waits for its stamp, in the order of arrival. */
  readonly #unstamped: ClientEvent[] = [];
  /** The queues that were seen, until it is known which of their claims have kept their places. */
  #queues: { readonly atMs: number; readonly claims: readonly string[] }[] = [];
  readonly #keptPlace = new Set<string>();
  /** No event gets an earlier stamp than this. */
  #earliestMs = Number.NEGATIVE_INFINITY;

  /** Times count from `originMs` on `clock`. The events are added to `counts`. */
  constructor(clock: Clock, originMs: number, counts: CoordinationCounts = noCounts()) {
    this.clock = clock;
    this.#originMs = originMs;
    this.#counts = counts;
  }

  /** Whether some news still waits for its stamp, so that `violations` does not see it yet. */
  get isBehind(): boolean {
    return this.#unstamped.length > 0;
  }

  record(event: ClientEvent): void {
    this.#count(event);
    if (!NEWS.has(event.type)) return this.#stamp(event);
    this.#unstamped.push(event);
    this.clock.at(this.clock.nowMs(), () => this.#stampNews(1));
  }

  /** These claims wait in this order. A claim counts only if `keptPlace` is later called for it. */
  sawQueue(claims: readonly string[]): void {
    if (claims.length > 0) this.#queues.push({ atMs: this.#nowMs(), claims });
  }

  keptPlace(claim: string): void {
    this.#keptPlace.add(claim);
  }

  /**
   * Stamps all further events later than those so far, even if virtual time stands still. Otherwise two claims that
   * overlap now would no longer do so once one of them has ended in the same instant.
   */
  endInstant(): void {
    this.#earliestMs = this.#nowMs() + INSTANT_MS;
  }

  /** The number of events that have been stamped. */
  get eventCount(): number {
    return this.#checkers.eventCount;
  }

  /** Checks the first `eventCount` events, except for the order of grants. */
  violations(eventCount: number = this.eventCount): CoordinationViolation[] {
    return this.#checkers.violations(eventCount);
  }

  /** Checks everything. All clients must have ended. */
  finish(): CoordinationViolation[] {
    this.#stampNews(this.#unstamped.length);
    for (const { atMs, claims } of this.#queues)
      this.#checkers.record({ type: "queue", atMs, claims: claims.filter((claim) => this.#keptPlace.has(claim)) });
    this.#queues = [];
    return this.violations();
  }

  #stampNews(count: number): void {
    for (const event of this.#unstamped.splice(0, count)) this.#stamp(event);
  }

  #stamp(event: ClientEvent): void {
    this.#checkers.record({ ...event, atMs: this.#nowMs() });
  }

  #nowMs(): number {
    return Math.max(this.clock.nowMs() - this.#originMs, this.#earliestMs);
  }

  #count(event: ClientEvent): void {
    const counts = this.#counts;
    if (event.type === "granted") counts.grants += 1;
    else if (event.type === "fenced-write") counts.fencedWrites += 1;
    else if (event.type === "revoked") counts.refusedWrites += 1;
    else if (event.type === "changes") {
      counts.changes += event.changes.length;
      counts.expiries += event.changes.filter(({ isExpired }) => isExpired).length;
    }
  }
}

export function changesOf(batch: WatchBatch): SeenChange[] {
  if (batch.type === "reset")
    return batch.entries.map((entry) => ({ key: entry.key, revision: entry.revision, value: entry.string() }));
  return batch.changes.map((change) => {
    const { key, revision } = change;
    if (change.type === "put") return { key, revision, value: change.string() };
    return { key, revision, value: null, isExpired: change.cause === "expired" };
  });
}
