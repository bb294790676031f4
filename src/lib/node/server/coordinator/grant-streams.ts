/**
 * Tells each client which of its waiting claims were granted or removed, on one stream for its lease
 * (`AwaitClaim.waiting` in proto/store.proto). A claim costs nothing here while it waits.
 *
 * Invariant: the first result covers the claims that the request lists, and the later ones cover every claim
 * of the lease. A stream ends rather than leave a decision out, and its client then asks about the claims
 * that it still waits for.
 */
import { AWAITED_CLAIMS_MAX } from "../../../store/limits.ts";
import type { Claim } from "../../../store/lock.ts";
import { checkRange } from "../../../store/refusal.ts";
import type { StoreState } from "../../../store/state.ts";
import { claimsIn, countOfClaims } from "../../../wire/claim-ranges.ts";
import { HeldQueries, type HeldQuery } from "./held-queries.ts";
import type { StoreReply } from "./reply.ts";

/** The most decisions in one result. */
export const DECISIONS_MAX = 4096;

interface Stream extends HeldQuery {
  readonly leaseId: string;
  readonly reply: StoreReply;
  /** The claims that were decided since the last result. One more than a result holds shows that some are missing. */
  readonly decided: number[];
}

export class GrantStreams {
  readonly #state: StoreState;
  /** By the id of the lease. A stream stays here while it waits in the fair queue, so it misses no decision. */
  readonly #open = new HeldQueries<Stream>();
  readonly #woken: Stream[] = [];

  constructor(state: StoreState) {
    this.#state = state;
  }

  get wakeAtMs(): number {
    return this.#open.wakeAtMs;
  }

  serve(leaseId: string, ranges: readonly number[], reply: StoreReply): void {
    checkRange("the number of waiting claims", countOfClaims(ranges), 1, AWAITED_CLAIMS_MAX);
    // A lease has one client, which has given its earlier request up.
    for (const earlier of this.#open.take(leaseId)) earlier.reply.send({});
    const decided = claimsIn(ranges).filter((id) => this.#state.queues.claim(leaseId, id)?.token !== 0);
    const stream = { leaseId, reply, decided, topics: [leaseId], untilMs: reply.untilMs };
    if (this.#report(stream)) this.#open.hold(stream);
  }

  /** A client learns from its own commands of a claim that was granted at once, and of the end of one that it held. */
  changed({ lease, id, token, revision }: Claim): void {
    const stream = this.#open.first(lease.id);
    if (stream === undefined || stream.decided.length > DECISIONS_MAX) return;
    const hasWaited = token === 0 || (token !== revision && this.#state.queues.claim(lease.id, id) !== null);
    if (hasWaited && stream.decided.push(id) === 1) this.#woken.push(stream);
  }

  /** Pushes the new decisions, and ends the streams whose time is over. */
  poll(nowMs: number): void {
    for (const stream of this.#open.takeOverdue(nowMs)) stream.reply.enqueue(() => this.#report(stream));
    for (const stream of this.#woken.splice(0))
      stream.reply.enqueue(() => {
        if (this.#open.first(stream.leaseId) === stream && !this.#report(stream)) this.#open.take(stream.leaseId);
      });
  }

  close(): void {
    this.#woken.length = 0;
    for (const { reply } of this.#open.takeAll()) reply.retry();
  }

  /** Sends the earliest decisions, and returns whether the stream goes on. */
  #report({ leaseId, reply, decided }: Stream): boolean {
    const { queues, leases } = this.#state;
    const lease = leases.get(leaseId);
    const all = decided.splice(0).map((claim) => ({ claim, token: queues.claim(leaseId, claim)?.token ?? 0 }));
    const claims = all.sort((a, b) => a.token - b.token).slice(0, DECISIONS_MAX);
    const result = { decisions: { claims }, leaseVersion: lease?.version ?? 0 };
    if (lease !== null && claims.length === all.length) return reply.push(result);
    reply.send(result);
    return false;
  }
}
