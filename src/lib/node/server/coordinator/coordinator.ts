/**
 * Serves the queries for the built-in store, each in its own namespace. Those that need only the state are answered
 * from it. Renewals and queries that wait go to the duties of the current term (`namespace-duties.ts`), which exist
 * only while this node leads.
 */
import { reasonOf } from "../../../errors.ts";
import {
  type ExpiredLease,
  type FindingList,
  LISTED_FINDINGS_MAX,
  NAME_LENGTH_MAX,
} from "../../../operations/application/findings.ts";
import type { HeldWatch } from "../../../operations/application/survey.ts";
import { shortText } from "../../../operations/jobs/reading.ts";
import type { Logger } from "../../../platform/log.ts";
import {
  type ClientResponse,
  failureResponse,
  NOT_LEADER,
  type Respond,
} from "../../../service/ports/client-listener.ts";
import {
  type Coordinator,
  type CoordinatorHost,
  DEFAULT_NAMESPACE,
  isKvFormat,
  type LeaderCommand,
  type StoreRead,
  type StoreReadOptions,
  unknownNamespace,
} from "../../../service/ports/store.ts";
import type { EntryAge } from "../../../store/entry-age.ts";
import { textOf } from "../../../store/keys/bytes.ts";
import type { StoredLease } from "../../../store/leases.ts";
import type { Namespace, Namespaces } from "../../../store/namespaces.ts";
import { invalid, Refused } from "../../../store/refusal.ts";
import type { Store } from "../../../store/store.ts";
import {
  type Change,
  type Decoded,
  type StoreQuery,
  type StoreResult,
  storeQueries,
  storeResults,
  type WatchResult,
} from "../../../wire/store-codec.ts";
import { DeferredReads } from "./deferred-reads.ts";
import { EntryAges } from "./entry-ages.ts";
import { NamespaceDuties } from "./namespace-duties.ts";
import { StoreReply } from "./reply.ts";
import { StoreLog } from "./store-log.ts";
import { isServedByDuties, type TermDuties, type TermDutiesDeps } from "./term-duties.ts";

export interface CoordinatorDeps extends Omit<TermDutiesDeps, "requestPoll" | "deferredReads"> {
  readonly host: CoordinatorHost;
  readonly store: Store;
  readonly log?: Logger;
  /** The last index that the node had on its disk when it started. */
  readonly storedIndex?: number;
}

export class StoreCoordinator implements Coordinator {
  readonly #deps: CoordinatorDeps;
  readonly #log: StoreLog | null;
  readonly #ages: EntryAges;
  readonly #expired = new ExpiredLeases();
  readonly #nowMs = (): number => this.#deps.clock.nowMs();
  readonly #encode = createResultEncoder();
  readonly #deferredReads = new DeferredReads(this.#nowMs);
  /** As of the last poll. A snapshot replaces this object. */
  #namespaces: Namespaces;
  #current: { readonly term: number; readonly duties: NamespaceDuties } | null = null;

  constructor(deps: CoordinatorDeps) {
    const { store, clock, log, host, storedIndex = 0 } = deps;
    this.#deps = deps;
    this.#log = log === undefined ? null : new StoreLog(log, storedIndex, () => host.isCaughtUp());
    this.#ages = new EntryAges(storedIndex, clock.nowMs());
    this.#namespaces = store.namespaces;
    store.onEvent = (event, index) => this.#log?.add(event, index);
    store.onLeasesExpiring = (namespace, leaseIds, index) => {
      // A node that replays old entries cannot tell when those leases expired.
      if (index > storedIndex && host.isCaughtUp()) this.#expired.note(namespace, leaseIds, clock.nowMs());
    };
  }

  /** The watches and observers that wait for a change, in all namespaces. */
  get watcherCount(): number {
    return this.#current?.duties.watcherCount ?? 0;
  }

  /** How long reads have been waiting for a backlog, or 0. */
  get readWaitMs(): number {
    return this.#deferredReads.waitMs;
  }

  get wakeAtMs(): number {
    return this.#current?.duties.wakeAtMs ?? Number.POSITIVE_INFINITY;
  }

  watcherCountIn(namespace: Namespace): number {
    return this.#begunDuties(namespace)?.watcherCount ?? 0;
  }

  heldWatchesIn(namespace: Namespace): Iterable<HeldWatch> {
    return this.#begunDuties(namespace)?.heldWatches() ?? [];
  }

  expiredLeases(): FindingList<ExpiredLease> | null {
    return this.#expired.recent(this.#nowMs());
  }

  /** Returns when this leader will end `lease` unless it is renewed, or null if that is not known here. */
  leaseDeadlineMs(lease: StoredLease, namespace: Namespace = this.#deps.store.namespaces.default): number | null {
    return this.#begunDuties(namespace)?.leaseDeadlineMs(lease) ?? null;
  }

  ageOf(revision: number): EntryAge {
    return this.#ages.ageOf(revision, this.#nowMs());
  }

  /** The namespace is looked up again for the answer, because entries may be applied until then. */
  open(bytes: Uint8Array, options: StoreReadOptions, respond: Respond): StoreRead {
    const { namespace: name = DEFAULT_NAMESPACE } = options;
    const query = isKvFormat(bytes) ? null : storeQueries.decode(bytes);
    if (query === null || !isServedByDuties(query))
      return {
        needsQuorum: true,
        serve: () => this.#afterBacklog(options, respond, () => respond(this.#answer(bytes, name))),
      };
    const untilMs = this.#nowMs() + options.waitMs;
    const { renewLease } = query;
    const namespace = this.#reachable(name);
    // The deadline moves now, so that the lease does not end while a quorum confirms the leader.
    if (renewLease && namespace) this.#duties()?.use(namespace, (duties) => duties.renew(renewLease.lease));
    const serve = (): void => {
      const served = this.#reachable(name);
      if (served === null) return respond(unknownNamespace(name));
      this.#serve(served, query, options.isLinearizable, this.#replyTo(served, untilMs, options, respond));
    };
    return {
      mayBeHeld: renewLease === null,
      needsQuorum: namespace === null || !this.#awaitsKnownClaim(namespace, query),
      serve: renewLease === null ? () => this.#afterBacklog(options, respond, serve) : serve,
    };
  }

  #afterBacklog(
    { namespace: name = DEFAULT_NAMESPACE, enqueue }: StoreReadOptions,
    refuse: Respond,
    answer: () => void,
  ): void {
    const namespace = this.#reachable(name);
    if (namespace === null || !namespace.state.isBusy) return answer();
    const serve = (): void => {
      if (namespace.isDeleting) refuse(unknownNamespace(name));
      else answer();
      // The query may be held now, or may have been the last one that kept a command of the leader waiting.
      this.#deps.host.requestPoll();
    };
    this.#deferredReads.serveOrDefer(namespace, { serve, refuse, enqueue });
  }

  poll(): readonly LeaderCommand[] {
    this.#noteProgress();
    this.#log?.poll(this.#deps.store.state.pausedMs, this.#nowMs);
    this.#deferredReads.poll(this.#deps.host.leadingTerm() !== null);
    return this.#duties()?.poll() ?? [];
  }

  #noteProgress(): void {
    const { store, host } = this.#deps;
    if (store.namespaces !== this.#namespaces) this.#ages.restored(this.#nowMs());
    this.#namespaces = store.namespaces;
    if (host.appliedIndex() > this.#ages.lastIndex) this.#ages.applied(host.appliedIndex(), this.#nowMs());
  }

  #replyTo(namespace: Namespace, untilMs: number, options: StoreReadOptions, respond: Respond): StoreReply {
    const { host } = this.#deps;
    const term = host.leadingTerm();
    const reply: StoreReply = new StoreReply({
      untilMs,
      creditBytes: options.creditBytes ?? 0,
      respond,
      sender: options.sender,
      nowMs: this.#nowMs,
      appliedIndex: () => host.appliedIndex(),
      encode: this.#encode,
      refusal: () => (namespace.isDeleting ? unknownNamespace(namespace.name) : NOT_LEADER),
      enqueue: (serve, refuse, expectedBytes) => {
        const send = (): void => (host.leadingTerm() === term && !namespace.isDeleting ? serve() : reply.retry());
        const read = { serve: send, refuse, enqueue: options.enqueue, expectedBytes };
        options.enqueue(() => this.#deferredReads.serveOrDefer(namespace, read), refuse, expectedBytes);
      },
    });
    return reply;
  }

  /**
   * The answer about a claim may always arrive late, so its client trusts a grant only while its lease is
   * valid. A deposed leader can therefore answer too, but only about a claim that it knows: it would
   * report a newer claim as gone.
   */
  #awaitsKnownClaim({ state }: Namespace, { awaitClaim }: Decoded<StoreQuery>): boolean {
    if (awaitClaim === null || awaitClaim.waiting.length > 0 || this.#duties() === null) return false;
    return state.queues.claim(awaitClaim.leaseId, awaitClaim.claim) !== null;
  }

  #answer(query: Uint8Array, name: string): ClientResponse {
    const { host, store } = this.#deps;
    const namespace = this.#reachable(name);
    if (namespace === null) return unknownNamespace(name);
    const unloggedMs = this.#begunDuties(namespace)?.unloggedMs ?? 0;
    try {
      return { type: "ok", index: host.appliedIndex(), result: store.query(query, name, unloggedMs) };
    } catch (error) {
      return failureResponse("INVALID_REQUEST", reasonOf(error));
    }
  }

  #serve(namespace: Namespace, query: Decoded<StoreQuery>, isLinearizable: boolean, reply: StoreReply): void {
    const all = this.#duties();
    if (all === null) return reply.retry();
    try {
      if (!isLinearizable) throw invalid("stale", "true", "a linearizable read for this query");
      all.use(namespace, (duties) => duties.serve(query, reply));
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      reply.send({ refusal: error.refusal });
    }
  }

  #reachable(name: string): Namespace | null {
    return this.#deps.store.namespaces.reachable(name);
  }

  #begunDuties(namespace: Namespace): TermDuties | null {
    return this.#current?.duties.find(namespace) ?? null;
  }

  #duties(): NamespaceDuties | null {
    const { host, store } = this.#deps;
    const term = host.leadingTerm();
    if (term === (this.#current?.term ?? null)) return this.#current?.duties ?? null;
    this.#current?.duties.close();
    const deps = { ...this.#deps, deferredReads: this.#deferredReads, requestPoll: () => host.requestPoll() };
    this.#current = term === null ? null : { term, duties: new NamespaceDuties(store.namespaces, deps) };
    return this.#current?.duties ?? null;
  }
}

/**
 * Encodes results. The clients that one change wakes are served one after another, and share the bytes
 * of the first one's result.
 */
function createResultEncoder(): (result: StoreResult) => Uint8Array {
  let last: { readonly watch: WatchResult; readonly bytes: Uint8Array } | null = null;
  return (result) => {
    const { watch } = result;
    const hasOnlyChanges = watch?.changes?.length && watch.moreEntries === undefined;
    if (!hasOnlyChanges) return storeResults.encode(result);
    if (last === null || !isSameResult(last.watch, watch)) last = { watch, bytes: storeResults.encode(result) };
    return last.bytes;
  };
}

const isSameResult = (a: WatchResult, b: WatchResult): boolean =>
  a.cursor?.history === b.cursor?.history &&
  a.cursor?.position === b.cursor?.position &&
  a.cursor?.digest === b.cursor?.digest &&
  a.moreChanges === b.moreChanges &&
  a.changes?.length === b.changes?.length &&
  (a.changes ?? []).every((change, at) => isSameChange(change, b.changes?.[at]));

/** Values are the history's own arrays, so their bytes need no comparison. */
const isSameChange = (a: Change, b: Change | undefined): boolean =>
  a.revision === b?.revision &&
  a.key === b?.key &&
  a.position === b?.position &&
  a.kind === b?.kind &&
  a.value === b?.value;

const KEPT_MS = 600_000;
const KEPT_MAX = 1000;
const NAMES_MAX = 3;

/**
 * Remembers the leases that have recently expired while their clients held something. Every node does so when it
 * applies the expiry, so the record survives a leader change. It does not survive the node's restart.
 */
class ExpiredLeases {
  /** Oldest first. */
  readonly #records: { readonly atMs: number; readonly lease: Omit<ExpiredLease, "agoMs"> }[] = [];

  /** Call this before the leases end. An eviction and the deletion of a namespace are the operator's own doing. */
  note({ name: namespace, state, isDeleting }: Namespace, leaseIds: readonly string[], nowMs: number): void {
    if (isDeleting) return;
    for (const id of leaseIds) {
      const stored = state.leases.get(id);
      if (stored === null || stored.isEvicted) continue;
      const locks = state.queues.claimsOf(id).flatMap((claim) => (claim.token === 0 ? [] : claim.locks));
      if (locks.length + stored.keys.size === 0) continue;
      const lease = {
        namespace,
        client: shortText(stored.client, NAME_LENGTH_MAX),
        ttlMs: stored.ttlMs,
        held: locks.length,
        names: locks.slice(0, NAMES_MAX).map(({ name }) => shortText(textOf(name), NAME_LENGTH_MAX)),
        ephemeralKeys: stored.keys.size,
      };
      this.#records.push({ atMs: nowMs, lease });
    }
    this.#records.splice(0, this.#records.length - KEPT_MAX);
  }

  /** Returns null if there are none. */
  recent(nowMs: number): FindingList<ExpiredLease> | null {
    const recent = this.#records.filter(({ atMs }) => nowMs - atMs <= KEPT_MS);
    if (recent.length === 0) return null;
    const latest = recent.slice(-LISTED_FINDINGS_MAX).reverse();
    return {
      count: recent.length,
      items: latest.map(({ atMs, lease }) => ({ ...lease, agoMs: Math.floor(nowMs - atMs) })),
    };
  }
}
