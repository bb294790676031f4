/**
 * Finds the limits that are reached and the locks with long waits, in all namespaces. The work is done only on request,
 * and in small steps (`jobs/reading.ts`), so clients' requests pay nothing for it.
 */
import type { ReadSender } from "../../service/ports/client-listener.ts";
import { textOf } from "../../store/keys/bytes.ts";
import type { AgeOf } from "../../store/listings.ts";
import type { Namespace, Namespaces } from "../../store/namespaces.ts";
import type { StoreState } from "../../store/state.ts";
import { LockKind } from "../../wire/store-codec.ts";
import { LOOKUP_COST, type Reading, shortText } from "../jobs/reading.ts";
import { COUNTED_LIMITS, countsOf } from "../probes/limit-use.ts";
import {
  type ClientFindings,
  type ExpiredLease,
  FindingCollector,
  type FindingList,
  type LongWait,
  NAME_LENGTH_MAX,
  type ReachedLimit,
} from "./findings.ts";

/** A request for several locks or watches is refused as a whole, so the use can stay below the limit itself. */
const REACHED_SHARE = 0.9;
const LONG_WAIT_MS = 10_000;
/** The cost of looking at one lock, lease, claim or watch, in the unit of `Reading`. */
const ITEM_COST = 64;

/** The watches of one kind in a read that the leader holds. */
export interface HeldWatch {
  readonly sender: ReadSender | undefined;
  readonly kind: "key" | "prefix" | "election" | "machine";
  /** The number of watches, as the limit `watchers` counts them. */
  readonly count: number;
  /** What the newest of them waits for. */
  readonly watched: string;
}

/** What a node knows about the clients besides the replicated state. Only a leader holds watches. */
export interface ClientObservations {
  readonly ageOf: AgeOf;
  watcherCountIn(namespace: Namespace): number;
  heldWatchesIn(namespace: Namespace): Iterable<HeldWatch>;
  expiredLeases(): FindingList<ExpiredLease> | null;
}

type ClientShare = Pick<ReachedLimit, "client" | "usedByClient" | "watched">;

export function* surveyClients(namespaces: Namespaces, observations: ClientObservations): Reading<ClientFindings> {
  const reached = new FindingCollector<ReachedLimit>();
  const waits = new FindingCollector<LongWait>();
  for (const namespace of namespaces.all()) {
    if (namespace.isDeleting) continue;
    yield LOOKUP_COST;
    yield* findReachedLimits(namespace, observations, reached);
    yield* findLongWaits(namespace, observations, waits);
  }
  const expiredLeases = observations.expiredLeases();
  return {
    ...(reached.list && { limits: reached.list }),
    ...(waits.list && { longWaits: waits.list }),
    ...(expiredLeases && { expiredLeases }),
  };
}

/** Clients add items between two steps. Without a bound, a survey of a live collection might never end. */
function* firstOf<Item>(items: Iterable<Item>, count: number): Generator<Item> {
  let left = count;
  for (const item of items) {
    if (left-- === 0) return;
    yield item;
  }
}

/**
 * Finds the locks with a waiter whose oldest request or newest grant is old. The request shows a long queue, and comes
 * first. The grant shows hung holders whose waiters give up early. Elections are left out, because their candidates
 * wait for as long as the leader lives.
 */
function* findLongWaits(
  { name: namespace, state }: Namespace,
  observations: ClientObservations,
  found: FindingCollector<LongWait>,
): Reading<void> {
  const { contended } = state.queues;
  for (const lock of firstOf(contended, contended.size)) {
    const { kind, name, holders, waiters } = lock;
    if (kind !== LockKind.ELECTION && waiters.first !== undefined) {
      const wait = observations.ageOf(waiters.first.revision);
      const [oldest] = holders;
      const holder = oldest && { client: oldest.lease.client, ...observations.ageOf(oldest.token) };
      const newest = [...holders].at(-1);
      const isLongWait = wait.ageMs > LONG_WAIT_MS;
      const isLongHold = newest !== undefined && observations.ageOf(newest.token).ageMs > LONG_WAIT_MS;
      // A lock with room has waiters if the first of them waits for another lock too. That lock is the one to name.
      if ((isLongWait || isLongHold) && (!lock.hasRoomFor(waiters.first.limit) || state.pausedMs > 0))
        found.add(isLongWait ? wait.ageMs : 0, () => ({
          namespace,
          name: shortText(textOf(name), NAME_LENGTH_MAX),
          kind: kind === LockKind.ONCE ? "once" : "lock",
          waiters: waiters.size,
          wait,
          holders: holders.size,
          holder: holder ? { ...holder, client: shortText(holder.client, NAME_LENGTH_MAX) } : null,
        }));
    }
    yield ITEM_COST + holders.size;
  }
}

function* findReachedLimits(
  namespace: Namespace,
  observations: ClientObservations,
  found: FindingCollector<ReachedLimit>,
): Reading<void> {
  const { name, state } = namespace;
  const { limits } = state;
  const isReached = (limit: ReachedLimit["limit"], used: number): boolean => used >= REACHED_SHARE * limits[limit];
  const add = (limit: ReachedLimit["limit"], used: number, share: ClientShare): void => {
    const allowed = limits[limit];
    const client = shortText(share.client, NAME_LENGTH_MAX);
    found.add(used / allowed, () => ({ namespace: name, limit, used, allowed, ...share, client }));
  };
  const counts = countsOf(state, observations.watcherCountIn(namespace));
  for (const limit of COUNTED_LIMITS) {
    const used = counts[limit];
    if (!isReached(limit, used)) continue;
    const share = yield* limit === "watchers"
      ? largestWatcher(state, firstOf(observations.heldWatchesIn(namespace), used))
      : largestLeaseholder(state, limit);
    add(limit, used, share);
  }
  if (!isReached("ephemeralKeys", state.keys.size)) return;
  const share = yield* mostEphemeralKeys(state);
  if (isReached("ephemeralKeys", share.usedByClient)) add("ephemeralKeys", share.usedByClient, share);
}

/** Adds up the use of each client, and knows the largest sum at any time. */
class Tally {
  largest: ClientShare = { client: "", usedByClient: 0 };
  readonly #sums = new Map<string, number>();

  add(client: string, used: number): void {
    const usedByClient = (this.#sums.get(client) ?? 0) + used;
    this.#sums.set(client, usedByClient);
    if (usedByClient > this.largest.usedByClient) this.largest = { client, usedByClient };
  }
}

/** Clients of one name count together, because a program that leaks clients gives them all the same name. */
function* largestLeaseholder(
  { leases, queues }: StoreState,
  limit: "leases" | "holders" | "waiters",
): Reading<ClientShare> {
  const tally = new Tally();
  for (const { id, client } of firstOf(leases.all(), leases.size)) {
    yield ITEM_COST;
    if (limit === "leases") tally.add(client, 1);
    else
      for (const { token, locks } of queues.claimsOf(id)) {
        if (limit === (token === 0 ? "waiters" : "holders")) tally.add(client, locks.length);
        yield ITEM_COST;
      }
  }
  return tally.largest;
}

type WatchesByKind = Map<HeldWatch["kind"], Pick<HeldWatch, "count" | "watched">>;

/**
 * The example is the newest watch of a request, because the oldest were there before the leak. A request gives the
 * order only within each kind, so the example is of the kind that the client has most of.
 */
function* largestWatcher({ leases }: StoreState, watches: Iterable<HeldWatch>): Reading<ClientShare> {
  const tally = new Tally();
  const kindsByClient = new Map<string, WatchesByKind>();
  for (const { sender, kind, count, watched } of watches) {
    const client = leases.get(sender?.leaseId ?? "")?.client ?? sender?.id ?? "";
    tally.add(client, count);
    const kinds: WatchesByKind = kindsByClient.get(client) ?? new Map();
    kinds.set(kind, { count: (kinds.get(kind)?.count ?? 0) + count, watched });
    kindsByClient.set(client, kinds);
    yield LOOKUP_COST;
  }
  const kinds = kindsByClient.get(tally.largest.client);
  if (kinds === undefined) return tally.largest;
  const most = [...kinds.values()].reduce((one, other) => (other.count > one.count ? other : one));
  return { ...tally.largest, watched: shortText(most.watched, NAME_LENGTH_MAX) };
}

function* mostEphemeralKeys({ leases }: StoreState): Reading<ClientShare> {
  let largest: ClientShare = { client: "", usedByClient: 0 };
  for (const { client, keys } of firstOf(leases.all(), leases.size)) {
    if (keys.size > largest.usedByClient) largest = { client, usedByClient: keys.size };
    yield ITEM_COST;
  }
  return largest;
}
