/** What the nodes know about the trouble of the applications that use a cluster. Only the operator can ask for it. */
import type { EntryAge } from "../../store/entry-age.ts";

/** The most findings of one kind that are listed. */
export const LISTED_FINDINGS_MAX = 5;
/** Clients choose the names of their locks and schedules, and their own. A finding shortens them to this length. */
export const NAME_LENGTH_MAX = 200;

/** The findings of one kind. `items` has up to five of them, and `count` includes those that are left out. */
export interface FindingList<Item> {
  readonly count: number;
  readonly items: readonly Item[];
}

/** A limit of a namespace, of which 90% or more is in use. */
export interface ReachedLimit {
  readonly namespace: string;
  readonly limit: "leases" | "holders" | "waiters" | "watchers" | "ephemeralKeys";
  /** `ephemeralKeys` limits each client, so for that limit this is the highest use of one client. */
  readonly used: number;
  readonly allowed: number;
  /**
   * The name of the client that uses most. Watches carry no name, so a client that has no lease is given by the prefix
   * of its reply subjects.
   */
  readonly client: string;
  readonly usedByClient: number;
  /** For `watchers`: one of this client's newer keys, prefixes or elections, of the kind that it watches most. */
  readonly watched?: string;
}

/** A lock or a `once` that has a waiter, and whose oldest request or newest grant is more than 10 s old. */
export interface LongWait {
  readonly namespace: string;
  readonly name: string;
  readonly kind: "lock" | "once";
  readonly waiters: number;
  /** The age of the first waiter's request. */
  readonly wait: EntryAge;
  readonly holders: number;
  /** The holder with the oldest grant, and that grant's age. Null while a restored cluster grants nothing. */
  readonly holder: (EntryAge & { readonly client: string }) | null;
}

/** A lease that has expired in the last ten minutes, while its client held a claim or had ephemeral keys. */
export interface ExpiredLease {
  readonly namespace: string;
  readonly client: string;
  readonly ttlMs: number;
  readonly agoMs: number;
  /** The number of locks, elections and `once` names that the client held. `names` has the first three. */
  readonly held: number;
  readonly names: readonly string[];
  readonly ephemeralKeys: number;
}

/** A schedule that is paused. */
export interface PausedSchedule {
  readonly namespace: string;
  readonly name: string;
}

/** A schedule whose last run was for a tick that has not come yet. No tick up to that one will run. */
export interface FutureRun {
  readonly namespace: string;
  readonly name: string;
  /** The name of the client that ran it. */
  readonly runner: string;
  readonly dueMs: number;
  /** How far `dueMs` is ahead of the clock of the node that was asked. */
  readonly aheadMs: number;
}

/** A schedule whose last two runs each took longer than its interval. */
export interface ScheduleOverrun {
  readonly namespace: string;
  readonly name: string;
  /** How long the later of the two runs took, on the clock of its runner. */
  readonly runMs: number;
  /** The ticks skipped since the schedule was created, including those of pauses and outages. */
  readonly skipped: number;
}

/** The findings about the clients of all namespaces. A kind without findings is absent. */
export interface ClientFindings {
  /** The fullest come first. */
  readonly limits?: FindingList<ReachedLimit>;
  /** The longest come first. */
  readonly longWaits?: FindingList<LongWait>;
  /** The latest come first. `count` is at most 1,000. */
  readonly expiredLeases?: FindingList<ExpiredLease>;
}

/** The findings about the schedules of all namespaces. A kind without findings is absent. */
export interface ScheduleFindings {
  readonly pausedSchedules?: FindingList<PausedSchedule>;
  readonly futureRuns?: FindingList<FutureRun>;
  readonly overruns?: FindingList<ScheduleOverrun>;
}

/** The trouble of the applications that use a cluster. It has no part in the cluster's `state`. */
export interface ApplicationFindings extends ClientFindings, ScheduleFindings {
  /** Present if the node that was asked about the clients did not answer in time. */
  readonly areClientsUnknown?: true;
}

/** Counts findings, and keeps those with the highest weight. Of equal ones it keeps the first. */
export class FindingCollector<Item> {
  readonly #kept: { readonly item: Item; readonly weight: number }[] = [];
  #count = 0;

  /** Null if nothing was added. */
  get list(): FindingList<Item> | null {
    return this.#count === 0 ? null : { count: this.#count, items: this.#kept.map(({ item }) => item) };
  }

  /** `describe` is called only if the finding is among the highest so far. */
  add(weight: number, describe: () => Item): void {
    this.#count += 1;
    const at = this.#kept.findLastIndex((other) => other.weight >= weight) + 1;
    if (at === LISTED_FINDINGS_MAX) return;
    this.#kept.splice(at, 0, { item: describe(), weight });
    this.#kept.splice(LISTED_FINDINGS_MAX);
  }
}
