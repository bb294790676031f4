/**
 * A client that holds one lock and can be paused, for the story of the fencing token. It speaks the store's protocol
 * directly. The client of `connect` would notice that its lease has run out, and would not even send the late write.
 */
import { randomUUID } from "node:crypto";
import { StoreAccess } from "../../lib/client/calls/store-access.ts";
import { secureRandom } from "../../lib/client/connect.ts";
import { RENEWALS_PER_TTL } from "../../lib/client/lease/lease.ts";
import { commandsOver } from "../../lib/client/session/connect.ts";
import { connectNats } from "../../lib/nats/connection.ts";
import { realClock } from "../../lib/platform/real-clock.ts";
import { ClaimState } from "../../lib/wire/store-codec.ts";
import type { Cluster } from "../cluster/cluster.ts";

const CLAIM = 1;

export class PausableClient {
  readonly #name: string;
  readonly #store: StoreAccess;
  readonly #closeConnection: () => Promise<void>;
  readonly #leaseId = randomUUID();
  #renewals: NodeJS.Timeout | undefined;
  #token = 0;

  static async connect(cluster: Cluster, name: string): Promise<PausableClient> {
    const link = await connectNats({ ...(await cluster.access()).nats, name });
    const { client, close } = commandsOver({ cluster: cluster.name, link, clock: realClock, random: secureRandom });
    return new PausableClient(name, new StoreAccess(client, realClock), close);
  }

  private constructor(name: string, store: StoreAccess, closeConnection: () => Promise<void>) {
    this.#name = name;
    this.#store = store;
    this.#closeConnection = closeConnection;
  }

  /** Takes a lease, and renews it until `pause` or `close`. */
  async takeLease(ttlMs: number): Promise<void> {
    const id = this.#leaseId;
    await this.#store.execute({ grantLease: { id, ttlMs, client: this.#name } });
    const renew = () => this.#store.query({ renewLease: { lease: { id } } }).catch(() => undefined);
    this.#renewals = setInterval(renew, ttlMs / RENEWALS_PER_TTL).unref();
  }

  /** Joins the queue of a lock. */
  async request(name: string): Promise<void> {
    await this.#store.execute({ acquire: { lease: { id: this.#leaseId }, claim: CLAIM, name } });
  }

  /** Returns the fencing token, or null while the client waits for the lock. */
  async token(): Promise<number | null> {
    const { claim } = await this.#store.query({ awaitClaim: { leaseId: this.#leaseId, claim: CLAIM } });
    if (claim?.state !== ClaimState.HELD) return null;
    this.#token = claim.token;
    return claim.token;
  }

  /** Writes with the last token that the client has seen. @throws GraftError LOCK_LOST */
  async put(key: string, text: string): Promise<void> {
    const fence = { leaseId: this.#leaseId, claim: CLAIM, token: this.#token };
    await this.#store.execute({ transaction: { writes: [{ key, value: Buffer.from(text) }], fence } });
  }

  /** Stops the renewals. To the cluster, the client now looks like a frozen process. */
  pause(): void {
    clearInterval(this.#renewals);
  }

  async close(): Promise<void> {
    this.pause();
    await this.#store.execute({ revokeLease: { id: this.#leaseId } }).catch(() => undefined);
    await this.#closeConnection();
  }
}
