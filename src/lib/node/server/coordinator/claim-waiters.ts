/**
 * Holds the queries of clients that wait for a single claim or observe an election. A grant wakes only the
 * clients that it concerns.
 */

import type { HeldWatch } from "../../../operations/application/survey.ts";
import { leadingClaim, statusOf } from "../../../store/claims.ts";
import { textOf } from "../../../store/keys/bytes.ts";
import type { Claim } from "../../../store/lock.ts";
import { checkLimit } from "../../../store/refusal.ts";
import type { StoreState } from "../../../store/state.ts";
import { LockKind, type StoreResult } from "../../../wire/store-codec.ts";
import { HeldQueries, type HeldQuery } from "./held-queries.ts";
import type { StoreReply } from "./reply.ts";
import type { WatchersDeps } from "./watchers.ts";

interface Waiter extends HeldQuery {
  readonly reply: StoreReply;
  readonly answer: () => void;
}

type ObserverDeps = Pick<WatchersDeps, "slotsTaken" | "requestPoll">;

const claimTopic = (leaseId: string, claim: number): string => `${claim} ${leaseId}`;

export class ClaimWaiters {
  readonly #state: StoreState;
  readonly #deps: ObserverDeps;
  readonly #claims = new HeldQueries<Waiter>();
  /** By the election's name. */
  readonly #observers = new HeldQueries<Waiter>();
  #woken: (readonly Waiter[])[] = [];

  constructor(state: StoreState, deps: ObserverDeps) {
    this.#deps = deps;
    this.#state = state;
  }

  get observerCount(): number {
    return this.#observers.size;
  }

  get wakeAtMs(): number {
    return Math.min(this.#claims.wakeAtMs, this.#observers.wakeAtMs);
  }

  *heldObservers(): Generator<HeldWatch> {
    for (const { reply, topics } of this.#observers.all())
      yield { sender: reply.sender, kind: "election", count: 1, watched: topics[0] ?? "" };
  }

  awaitClaim(leaseId: string, id: number, reply: StoreReply): void {
    const { queues, leases } = this.#state;
    const result = (): StoreResult => ({
      claim: statusOf(queues.claim(leaseId, id)),
      leaseVersion: leases.get(leaseId)?.version ?? 0,
    });
    if (queues.claim(leaseId, id)?.token !== 0) return reply.send(result());
    // A claim has one client. An earlier query is one that the client has given up, so it takes no slot here.
    this.#answer(this.#claims.take(claimTopic(leaseId, id)));
    this.#claims.hold({
      topics: [claimTopic(leaseId, id)],
      untilMs: reply.untilMs,
      reply,
      answer: () => reply.send(result()),
    });
  }

  /**
   * An observer with credit is held again after each push, unless its slot was taken while it
   * waited in the fair queue.
   */
  observe(name: string, knownToken: number, reply: StoreReply): void {
    const { slotsTaken, requestPoll } = this.#deps;
    const result = (): StoreResult => {
      const claim = leadingClaim(this.#state, name);
      return { leader: claim && { client: claim.lease.client, token: claim.token, value: claim.value } };
    };
    if ((leadingClaim(this.#state, name)?.token ?? 0) !== knownToken) return reply.send(result());
    checkLimit(this.#state.limits, "watchers", slotsTaken() + 1);
    const answer = (): void => {
      if (slotsTaken() >= this.#state.limits.watchers) return reply.send(result());
      if (!reply.push(result())) return;
      const { wakeAtMs } = this;
      this.#observers.hold(observer);
      // The fair queue may call this between two polls.
      if (this.wakeAtMs < wakeAtMs) requestPoll();
    };
    const observer = { topics: [name], untilMs: reply.untilMs, reply, answer };
    this.#observers.hold(observer);
  }

  changed({ lease, id, locks: [lock], token }: Claim): void {
    this.#woken.push(this.#claims.take(claimTopic(lease.id, id)));
    if (lock.kind === LockKind.ELECTION && token !== 0) this.#woken.push(this.#observers.take(textOf(lock.name)));
  }

  /** Answers the queries that were woken, and those whose time is over. */
  poll(nowMs: number): void {
    for (const waiters of this.#woken.splice(0)) this.#answer(waiters);
    this.#answer(this.#claims.takeOverdue(nowMs));
    this.#answer(this.#observers.takeOverdue(nowMs));
  }

  close(): void {
    for (const { reply } of [...this.#woken.splice(0).flat(), ...this.#claims.takeAll(), ...this.#observers.takeAll()])
      reply.retry();
  }

  #answer(waiters: readonly Waiter[]): void {
    for (const { reply, answer } of waiters) reply.enqueue(answer);
  }
}
