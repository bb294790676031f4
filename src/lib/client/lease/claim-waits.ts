/**
 * Waits for queued claims. They share a stream, unless NATS carries only one reply to a request, as between some
 * accounts. Each claim then has a held read of its own.
 */
import type { Clock } from "../../raft/ports/clock.ts";
import type { StoreAccess } from "../calls/store-access.ts";
import { type ClaimNews, GrantStream } from "./grant-stream.ts";
import type { ClientLease } from "./lease.ts";

export class ClaimWaits {
  readonly #store: StoreAccess;
  readonly #clock: Clock;
  readonly #streams = new WeakMap<ClientLease, GrantStream>();

  constructor(store: StoreAccess, clock: Clock) {
    this.#store = store;
    this.#clock = clock;
  }

  /** Returns the next news of a claim that waited according to `latest`. It may still wait then. */
  async next(lease: ClientLease, claim: number, latest: ClaimNews, signal: AbortSignal): Promise<ClaimNews> {
    if (!this.#store.receivesPushes())
      return lease.noted(await this.#store.wait({ awaitClaim: { leaseId: lease.id, claim } }, signal));
    const stream = this.#streams.get(lease) ?? new GrantStream(lease, this.#store, this.#clock);
    this.#streams.set(lease, stream);
    return (await stream.wait(claim, latest.leaseVersion, signal)) ?? latest;
  }
}
