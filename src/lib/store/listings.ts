/** Lists namespaces, clients and locks for the operator, in pages of a bounded size. */
import type { LockKind } from "../wire/store-codec.ts";
import type { EntryAge } from "./entry-age.ts";
import { byteStringOf, textOf } from "./keys/bytes.ts";
import { leaseOrderKey } from "./leases.ts";
import type { NamespaceLimits } from "./limits.ts";
import type { Claim } from "./lock.ts";
import type { Namespace, Namespaces } from "./namespaces.ts";

/** A page ends with the first item that brings its JSON to this size. */
const PAGE_BYTES = 64 * 1024;
/** The most holders, and the most waiters, that are listed for one lock. */
const LISTED_CLAIMS_MAX = 100;
/**
 * A list of claims also ends at this size, so that a page always fits into one NATS message. Only names full of control
 * characters, which JSON escapes, reach it.
 */
const LISTED_CLAIMS_BYTES = 96 * 1024;

export interface ListingPage<Item> {
  readonly items: readonly Item[];
  /** The `after` of the next page, or null if this page is the last. */
  readonly next: string | null;
}

/** Returns the age of the entry at `revision`. Pass 0 if the entry is not known. */
export type AgeOf = (revision: number) => EntryAge;

/** A namespace, with its use and its limits. */
export interface ListedNamespace {
  readonly name: string;
  /** The index of the entry that created the namespace, or 0 for `default`. */
  readonly id: number;
  readonly isDeleting: boolean;
  readonly keys: number;
  /** The size that `storeBytes` limits. */
  readonly bytes: number;
  readonly historyBytes: number;
  readonly leases: number;
  readonly holders: number;
  readonly waiters: number;
  readonly watchers: number;
  /** The approximate time until claims are granted again after a restore or a rescue. Otherwise 0. */
  readonly pausedMs: number;
  readonly limits: NamespaceLimits;
}

/** The lease of a client, as the store holds it. */
export interface ListedClient extends EntryAge {
  readonly namespace: string;
  /** The option `name` of the client. */
  readonly client: string;
  readonly leaseId: string;
  readonly ttlMs: number;
  /** The claims that hold or wait. */
  readonly claims: number;
  readonly ephemeralKeys: number;
  readonly isEvicted: boolean;
}

/**
 * A holder or a waiter of a lock. The age of a holder counts from its grant, and the age of a waiter from its request.
 */
export interface ListedClaim extends EntryAge {
  readonly client: string;
  readonly leaseId: string;
  /** The fencing token, or 0 while the claim waits. */
  readonly token: number;
  /** The most holders that the claim tolerates, itself included. */
  readonly limit: number;
}

export interface ListedLock {
  readonly name: string;
  readonly limit: number;
  /** The first holders and the first waiters, in the order of the queue. Each list has at most 100. */
  readonly holders: readonly ListedClaim[];
  readonly waiters: readonly ListedClaim[];
  readonly holderCount: number;
  readonly waiterCount: number;
}

/** Lists the namespaces, ordered by name. */
export function namespacePage(
  namespaces: Namespaces,
  after: string,
  watchersOf: (namespace: Namespace) => number,
): ListingPage<ListedNamespace> {
  function* items(): Generator<[string, ListedNamespace]> {
    const later = namespaces.all().filter(({ name }) => name > after);
    for (const namespace of later.sort((a, b) => (a.name < b.name ? -1 : 1)))
      yield [namespace.name, listedNamespace(namespace, watchersOf(namespace))];
  }
  return pageOf(items());
}

export const listedNamespace = (
  { name, id, isDeleting, state, limits }: Namespace,
  watchers: number,
): ListedNamespace => ({
  name,
  id,
  isDeleting,
  keys: state.keys.size,
  bytes: state.bytes,
  historyBytes: state.history?.bytes ?? 0,
  leases: state.leases.size,
  holders: state.queues.holderCount,
  waiters: state.queues.waiterCount,
  watchers,
  pausedMs: state.pausedMs,
  limits,
});

/**
 * Lists the clients that have a lease, ordered by name. If `client` is not null, only the leases
 * of that name are listed.
 */
export function clientPage(
  { name: namespace, state }: Namespace,
  query: { readonly client: string | null; readonly after: string },
  ageOf: AgeOf,
): ListingPage<ListedClient> {
  const first = query.client === null ? "" : leaseOrderKey({ client: query.client, id: "" });
  function* items(): Generator<[string, ListedClient]> {
    for (const [key, lease] of state.leases.byClient(query.after > first ? query.after : first)) {
      if (!key.startsWith(first)) return;
      if (key === query.after) continue;
      const { client, id: leaseId, ttlMs, isEvicted } = lease;
      const use = { claims: state.queues.claimCountOf(leaseId), ephemeralKeys: lease.keys.size };
      yield [key, { namespace, client, leaseId, ttlMs, ...use, isEvicted, ...ageOf(lease.revision) }];
    }
  }
  return pageOf(items());
}

/** Lists the locks of one kind that are in use, ordered by name. */
export function lockPage(
  { state }: Namespace,
  query: { readonly kind: LockKind; readonly prefix: string; readonly after: string },
  ageOf: AgeOf,
): ListingPage<ListedLock> {
  const prefix = byteStringOf(query.prefix);
  const after = byteStringOf(query.after);
  const listed = (claims: Iterable<Claim>): ListedClaim[] => {
    const first: ListedClaim[] = [];
    let bytes = 0;
    for (const { lease, token, revision, limit } of claims) {
      if (first.length === LISTED_CLAIMS_MAX || bytes >= LISTED_CLAIMS_BYTES) break;
      first.push({ client: lease.client, leaseId: lease.id, token, limit, ...ageOf(token || revision) });
      bytes += Buffer.byteLength(JSON.stringify(first.at(-1)));
    }
    return first;
  };
  function* items(): Generator<[string, ListedLock]> {
    for (const { kind, name, limit, holders, waiters } of state.queues.from(
      query.kind,
      after > prefix ? after : prefix,
    )) {
      if (kind !== query.kind || !name.startsWith(prefix)) return;
      if (name === after) continue;
      const counts = { holderCount: holders.size, waiterCount: waiters.size };
      yield [
        textOf(name),
        { name: textOf(name), limit, holders: listed(holders), waiters: listed(waiters), ...counts },
      ];
    }
  }
  return pageOf(items());
}

function pageOf<Item>(keyed: Iterable<readonly [string, Item]>): ListingPage<Item> {
  const items: Item[] = [];
  let bytes = 0;
  let last = "";
  for (const [key, item] of keyed) {
    if (bytes >= PAGE_BYTES) return { items, next: last };
    items.push(item);
    bytes += Buffer.byteLength(JSON.stringify(item));
    last = key;
  }
  return { items, next: null };
}
