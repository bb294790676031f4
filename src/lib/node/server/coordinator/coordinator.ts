/**
 * Serves the queries for the built-in store. Those that need only the state are answered from it. Renewals and queries that wait go to
 * the duties of the current term (`term-duties.ts`), which exist only while this node leads.
 */
import { reasonOf } from "../../../errors.ts";
import type { ClientResponse, Respond } from "../../../raft/ports/client-listener.ts";
import type { Logger } from "../../../raft/ports/log.ts";
import {
  type Coordinator,
  type CoordinatorHost,
  isKvFormat,
  type LeaderCommand,
  type StoreRead,
  type StoreReadOptions,
} from "../../../raft/ports/store.ts";
import type { Lease } from "../../../store/leases.ts";
import { invalid, Refused } from "../../../store/refusal.ts";
import type { Store } from "../../../store/store.ts";
import { type Decoded, type StoreQuery, storeQueries, storeResults } from "../../../wire/store-codec.ts";
import { failureResponse, NOT_LEADER } from "../flow/refusals.ts";
import type { StoreReply } from "./reply.ts";
import { TermDuties, type TermDutiesDeps } from "./term-duties.ts";

export interface CoordinatorDeps extends Omit<TermDutiesDeps, "requestPoll"> {
  readonly host: CoordinatorHost;
  readonly store: Store;
  readonly log?: Logger;
}

export class StoreCoordinator implements Coordinator {
  readonly #deps: CoordinatorDeps;
  #current: { readonly term: number; readonly duties: TermDuties } | null = null;
  #wasPaused = false;

  constructor(deps: CoordinatorDeps) {
    this.#deps = deps;
  }

  get watcherCount(): number {
    return this.#current?.duties.watcherCount ?? 0;
  }

  get wakeAtMs(): number {
    return this.#current?.duties.wakeAtMs ?? Number.POSITIVE_INFINITY;
  }

  open(bytes: Uint8Array, options: StoreReadOptions, respond: Respond): StoreRead {
    const query = isKvFormat(bytes) ? null : storeQueries.decode(bytes);
    if (!(query?.renewLease ?? query?.watch ?? query?.watchMany ?? query?.awaitClaim ?? query?.observeElection))
      return { needsQuorum: true, serve: () => respond(this.#answer(bytes)) };
    const { host, clock } = this.#deps;
    const reply: StoreReply = {
      untilMs: clock.nowMs() + options.waitMs,
      send: (result) => respond({ type: "ok", index: host.appliedIndex(), result: storeResults.encode(result) }),
      sendInTurn: (result, expectedBytes) => {
        const term = this.#current?.term;
        const send = (): void => (host.leadingTerm() === term ? reply.send(result()) : reply.retry());
        options.inTurn(send, respond, expectedBytes);
      },
      retry: () => respond(NOT_LEADER),
    };
    // The deadline moves now, so that the lease does not end while a quorum confirms the leader.
    if (query.renewLease) this.#duties()?.renew(query.renewLease.lease);
    return {
      mayBeHeld: query.renewLease === null,
      needsQuorum: !this.#awaitsKnownClaim(query),
      serve: () => this.#serve(query, options.isLinearizable, reply),
    };
  }

  /**
   * The answer about a claim may always arrive late, so its client trusts a grant only while its lease is valid. A deposed leader can
   * therefore answer too, but only about a claim that it knows: it would report a newer claim as gone.
   */
  #awaitsKnownClaim({ awaitClaim, watch, watchMany }: Decoded<StoreQuery>): boolean {
    if (awaitClaim === null || (watch ?? watchMany) !== null || this.#duties() === null) return false;
    return this.#deps.store.state.queues.claim(awaitClaim.leaseId, awaitClaim.claim) !== null;
  }

  poll(): readonly LeaderCommand[] {
    this.#logPause();
    return this.#duties()?.poll() ?? [];
  }

  #logPause(): void {
    const { store, log } = this.#deps;
    const { pausedMs: remainingMs } = store.state;
    if (remainingMs > 0 === this.#wasPaused) return;
    this.#wasPaused = remainingMs > 0;
    if (this.#wasPaused)
      log?.warn({ remainingMs }, "the cluster was restored, so no lock is granted until the old leases have run out");
    else log?.warn({}, "the old leases have run out, so locks are granted again");
  }

  /** Returns when this leader will end `lease` unless it is renewed, or null if that is not known here. */
  leaseDeadlineMs(lease: Lease): number | null {
    return this.#current?.duties.leaseDeadlineMs(lease) ?? null;
  }

  #answer(query: Uint8Array): ClientResponse {
    const { host, store } = this.#deps;
    try {
      return { type: "ok", index: host.appliedIndex(), result: store.query(query) };
    } catch (error) {
      return failureResponse("INVALID_REQUEST", reasonOf(error));
    }
  }

  #serve(query: Decoded<StoreQuery>, isLinearizable: boolean, reply: StoreReply): void {
    const duties = this.#duties();
    if (duties === null) return reply.retry();
    try {
      if (!isLinearizable) throw invalid("stale", "true", "a linearizable read for this query");
      duties.serve(query, reply);
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      reply.send({ refusal: error.refusal });
    }
  }

  #duties(): TermDuties | null {
    const { host, store } = this.#deps;
    const term = host.leadingTerm();
    if (term === (this.#current?.term ?? null)) return this.#current?.duties ?? null;
    this.#current?.duties.close();
    const deps = { ...this.#deps, requestPoll: () => host.requestPoll() };
    this.#current = term === null ? null : { term, duties: new TermDuties(store.state, deps) };
    return this.#current?.duties ?? null;
  }
}
