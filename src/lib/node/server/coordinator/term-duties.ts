/**
 * What a leader does for one namespace during one term: it renews and ends leases, logs the passing of time, holds
 * queries that wait for a change, and completes a deletion. Nothing here is replicated. The next leader starts
 * afresh from the store's state.
 *
 * The duties begin when the leader has applied an entry of its own term, and so knows all commands of earlier leaders.
 */

import type { NatsLink } from "../../../nats/link.ts";
import { mayReplyTo } from "../../../nats/subjects.ts";
import type { HeldWatch } from "../../../operations/application/survey.ts";
import type { Clock } from "../../../platform/clock.ts";
import { DEFAULT_NAMESPACE, type LeaderCommand } from "../../../service/ports/store.ts";
import type { StoredLease } from "../../../store/leases.ts";
import type { Namespace } from "../../../store/namespaces.ts";
import { invalid, leaseExpired } from "../../../store/refusal.ts";
import type { StoreState } from "../../../store/state.ts";
import { RESPONSE_BYTES_MAX } from "../../../wire/client-codec.ts";
import {
  type Decoded,
  type LeaseRef,
  leaderCommands,
  loggedCommands,
  type StoreQuery,
  type StoreResult,
} from "../../../wire/store-codec.ts";
import { ClaimWaiters } from "./claim-waiters.ts";
import type { DeferredReads } from "./deferred-reads.ts";
import { GrantStreams } from "./grant-streams.ts";
import { LeaseDeadlines } from "./lease-deadlines.ts";
import { MachineObservers, type MachineObserversDeps } from "./machine-observers.ts";
import { PresenceProbes } from "./presence.ts";
import type { StoreReply } from "./reply.ts";
import { StoreClock } from "./store-clock.ts";
import { Watchers } from "./watchers.ts";

export interface TermDutiesDeps extends MachineObserversDeps {
  readonly clusterName: string;
  readonly link: NatsLink;
  readonly clock: Pick<Clock, "nowMs">;
  readonly requestPoll: () => void;
  readonly deferredReads: DeferredReads;
}

/** The pause after a command was refused, for example during a leadership transfer. */
const RETRY_MS = 50;

/** An upper bound for what a message holds besides the changes and entries of a watch. */
const RESULT_OVERHEAD_BYTES = 1024;

const SERVED_QUERIES = ["renewLease", "watch", "watchMany", "awaitClaim", "observeElection", "observeMachine"] as const;

/** Whether a query is for `TermDuties.serve`. The others need only the store's state. */
export const isServedByDuties = (query: Decoded<StoreQuery>): boolean => SERVED_QUERIES.some((body) => query[body]);

export class TermDuties {
  readonly #deps: TermDutiesDeps;
  readonly #namespace: Namespace;
  readonly #onWork: () => void;
  readonly #state: StoreState;
  readonly #deadlines = new LeaseDeadlines();
  readonly #storeClock: StoreClock;
  readonly #probes: PresenceProbes;
  readonly #watchers: Watchers;
  readonly #waiters: ClaimWaiters;
  readonly #grants: GrantStreams;
  /** Null outside `default`, because no other namespace reaches the state machine. */
  readonly #machine: MachineObservers | null;
  /** No command is issued before this time. It is Infinity while one is in the log and has not been applied. */
  #pausedUntilMs = 0;

  /** `onWork` is called when the duties need a poll for a reason other than an entry, a query or the time. */
  constructor(namespace: Namespace, deps: TermDutiesDeps, onWork: () => void) {
    const { clusterName, link, clock, requestPoll } = deps;
    const { state } = namespace;
    this.#namespace = namespace;
    this.#onWork = onWork;
    this.#deps = deps;
    this.#state = state;
    this.#storeClock = new StoreClock(state, clock.nowMs());
    const pollSoon = (): void => {
      onWork();
      requestPoll();
    };
    this.#watchers = new Watchers(state, {
      messageBytesMax: () => Math.min(link.payloadBytesMax, RESPONSE_BYTES_MAX) - RESULT_OVERHEAD_BYTES,
      slotsTaken: () => this.watcherCount,
      requestPoll: pollSoon,
    });
    this.#grants = new GrantStreams(state);
    this.#machine = namespace.name === DEFAULT_NAMESPACE ? new MachineObservers(state, deps) : null;
    this.#waiters = new ClaimWaiters(state, { slotsTaken: () => this.watcherCount, requestPoll: pollSoon });
    const mayProbe = (subject: string): boolean => mayReplyTo(clusterName, namespace.name, subject);
    this.#probes = new PresenceProbes(link, state, mayProbe, (id) => {
      const lease = state.leases.get(id);
      if (lease !== null) this.#deadlines.end(lease);
      pollSoon();
    });
    for (const lease of state.leases.all()) this.#deadlines.renew(lease, clock.nowMs());
    state.observer = {
      leaseGranted: (lease) => this.#deadlines.renew(lease, clock.nowMs()),
      leaseEnded: (lease) => this.#deadlines.ended(lease),
      claimChanged: (claim) => {
        this.#waiters.changed(claim);
        this.#grants.changed(claim);
      },
    };
  }

  /** The watches, and the observers of elections and of the state machine, that wait for a change. */
  get watcherCount(): number {
    return this.#watchers.size + this.#waiters.observerCount + (this.#machine?.size ?? 0);
  }

  get wakeAtMs(): number {
    const waits = [this.#deadlines, this.#probes, this.#watchers, this.#waiters, this.#grants];
    const firstMs = Math.min(this.#commandAtMs, this.#machine?.wakeAtMs ?? Number.POSITIVE_INFINITY);
    return waits.reduce((earliestMs, { wakeAtMs }) => Math.min(earliestMs, wakeAtMs), firstMs);
  }

  *heldWatches(): Generator<HeldWatch> {
    yield* this.#watchers.held();
    yield* this.#waiters.heldObservers();
    yield* this.#machine?.held() ?? [];
  }

  /** Returns false if the lease has ended, if its end is decided, or if its client is evicted. */
  renew(ref: Decoded<LeaseRef> | null): boolean {
    const lease = this.#state.leases.find(ref);
    return lease !== null && !lease.isEvicted && this.#deadlines.renew(lease, this.#deps.clock.nowMs());
  }

  leaseDeadlineMs(lease: StoredLease): number | null {
    return this.#deadlines.deadlineMs(lease);
  }

  /** The time by which the store's clock is behind. */
  get unloggedMs(): number {
    return this.#storeClock.unloggedMs(this.#deps.clock.nowMs());
  }

  /** Serves a query that a quorum has confirmed, or that needs no confirmation. */
  serve(query: Decoded<StoreQuery>, reply: StoreReply): void {
    const { renewLease, watch, watchMany, awaitClaim, observeElection, observeMachine } = query;
    if (watch) this.#watchers.serve(watch, reply, this.#deps.clock.nowMs());
    else if (watchMany) this.#watchers.serveMany(watchMany, reply, this.#deps.clock.nowMs());
    else if (awaitClaim?.waiting.length) this.#grants.serve(awaitClaim.leaseId, awaitClaim.waiting, reply);
    else if (awaitClaim) this.#waiters.awaitClaim(awaitClaim.leaseId, awaitClaim.claim, reply);
    else if (observeElection) this.#waiters.observe(observeElection.name, observeElection.knownToken, reply);
    else if (observeMachine) this.#observeMachine(observeMachine.knownVersion, reply);
    else reply.send(this.#answerRenewal(renewLease?.lease ?? null));
  }

  #observeMachine(knownVersion: string, reply: StoreReply): void {
    const allowed = "default, because only that namespace reaches the state machine";
    if (this.#machine === null) throw invalid("namespace", this.#namespace.name, allowed);
    this.#machine.serve(knownVersion, reply, this.watcherCount, this.#deps.clock.nowMs());
  }

  #answerRenewal(ref: Decoded<LeaseRef> | null): StoreResult {
    const { leases, queues } = this.#state;
    const lease = ref && leases.get(ref.id);
    if (lease === null) throw leaseExpired();
    if (this.renew(ref)) return { claimCount: queues.claimCountOf(lease.id) };
    if (lease.isEvicted) throw leaseExpired("evicted");
    throw leases.find(ref) === null ? leaseExpired("rolledBack") : leaseExpired();
  }

  poll(): readonly LeaderCommand[] {
    if (this.#state.isBusy) {
      this.#onWork();
      return [];
    }
    const nowMs = this.#deps.clock.nowMs();
    if (this.#namespace.isDeleting) this.#dismissQueries();
    this.#grants.poll(nowMs);
    this.#waiters.poll(nowMs);
    this.#watchers.poll(nowMs);
    this.#machine?.poll(nowMs);
    this.#probes.poll(nowMs);
    this.#deadlines.findOverdue(nowMs);
    return nowMs < this.#commandAtMs ? [] : [this.#command(nowMs)];
  }

  close(): void {
    this.#state.observer = null;
    this.#probes.close();
    this.#dismissQueries();
  }

  #dismissQueries(): void {
    this.#watchers.close();
    this.#waiters.close();
    this.#grants.close();
    this.#machine?.close();
  }

  get #commandAtMs(): number {
    const isUrgent = this.#deadlines.hasEnding || this.#watchers.needsHistory || this.#namespace.isDrained;
    const readsFirstUntilMs = this.#deps.deferredReads.readsFirstUntilMs(this.#namespace);
    return Math.max(this.#pausedUntilMs, readsFirstUntilMs, isUrgent ? 0 : this.#storeClock.dueAtMs);
  }

  #command(nowMs: number): LeaderCommand {
    const { clock, randomHex } = this.#deps;
    this.#pausedUntilMs = Number.POSITIVE_INFINITY;
    const command = {
      elapsedMs: this.#storeClock.takeElapsedMs(nowMs),
      expiredLeases: this.#deadlines.nextToEnd(),
      history: this.#watchers.needsHistory ? Number.parseInt(randomHex().slice(0, 8), 16) || 1 : 0,
    };
    const { name: namespace, id } = this.#namespace;
    // A command for `default` names no namespace, and is logged in the envelope of feature level 2.
    const isLogged = namespace !== DEFAULT_NAMESPACE;
    return {
      command: isLogged
        ? loggedCommands.encode({ namespaceCommand: { namespace, id, command } })
        : leaderCommands.encode(command),
      isLogged,
      respond: (response) => {
        if (response.type === "error" && !response.mayHaveExecuted) this.#storeClock.putBack();
        this.#pausedUntilMs = response.type === "ok" ? 0 : clock.nowMs() + RETRY_MS;
        this.#onWork();
      },
    };
  }
}
