/**
 * Waits for queued claims. Each has a held read of its own if the leader runs version 0.3 or older, or
 * if NATS carries no pushes.
 */
import type { Clock } from "../../raft/ports/clock.ts";
import type { StoreAccess } from "../calls/store-access.ts";
import { type ClaimNews, GrantStream } from "../claims/grant-stream.ts";
import type { ClientLease } from "../claims/lease.ts";
import { OLD_LEADER_MS } from "./refusals.ts";

export class ClaimWaits {
  readonly #store: StoreAccess;
  readonly #clock: Clock;
  readonly #streams = new WeakMap<ClientLease, GrantStream>();
  #pullsUntilMs = Number.NEGATIVE_INFINITY;

  constructor(store: StoreAccess, clock: Clock) {
    this.#store = store;
    this.#clock = clock;
  }

  /** Returns the next news of a claim that waited according to `latest`. It may still wait then. */
  async next(lease: ClientLease, claim: number, latest: ClaimNews, signal: AbortSignal): Promise<ClaimNews> {
    if (this.#clock.nowMs() < this.#pullsUntilMs)
      return lease.noted(await this.#store.wait({ awaitClaim: { leaseId: lease.id, claim } }, signal));
    const stream = this.#streams.get(lease) ?? new GrantStream(lease, this.#store, this.#clock);
    this.#streams.set(lease, stream);
    const news = await stream.wait(claim, latest.leaseVersion, signal);
    if (news === null) this.#pullsUntilMs = this.#clock.nowMs() + OLD_LEADER_MS;
    return news ?? latest;
  }
}
