/**
 * The leases of clients, as replicated state. Claims and ephemeral keys belong to a lease, and end with it.
 *
 * A lease has no deadline here. The leader keeps deadlines in memory, and logs the end of a lease
 * (`server/coordinator/lease-deadlines.ts`).
 */

import { isInbox } from "../nats/subjects.ts";
import type { Decoded, GrantLease, LeaseRef } from "../wire/store-codec.ts";
import type { ByteString } from "./keys/bytes.ts";
import { Tree } from "./keys/tree.ts";
import { CLIENT_NAME_BYTES_MAX, LEASE_TTL_MS_MAX, LEASE_TTL_MS_MIN, type StoreLimits } from "./limits.ts";
import { checkLimit, checkRange, checkSize, invalid, leaseExpired } from "./refusal.ts";

export interface StoredLease extends Decoded<GrantLease> {
  /**
   * Counts the commands that changed the lease's claims or keys. If a client has seen a higher count, the store has
   * been rolled back.
   */
  version: number;
  readonly keys: Set<ByteString>;
  /** True if the operator has evicted the client. The leader then no longer renews the lease. */
  isEvicted: boolean;
  /**
   * The index of the entry that granted the lease, or 0 if it came from a snapshot. It is not replicated, and serves
   * only to show the lease's age.
   */
  readonly revision: number;
}

/**
 * Returns the key that sorts leases by client name: the quoted name, then the id. With an empty id it returns the
 * prefix of that client's keys. The closing quote keeps that prefix from matching a longer name.
 */
export const leaseOrderKey = ({ client, id }: Pick<StoredLease, "client" | "id">): string =>
  `${JSON.stringify(client)}${id}`;

const LEASE_ID = /^[\x21-\x7e]{16,64}$/;

/**
 * Matches a valid presence subject, to which the leader publishes to learn whether a client is still connected. A
 * subject for publishing must have no wildcard, space or empty token.
 */
const PRESENCE_SUBJECT = /^(?=.{1,256}$)[^\s.*>\p{Cc}]+(\.[^\s.*>\p{Cc}]+)*$/u;

export class Leases {
  readonly #byId = new Map<string, StoredLease>();
  readonly #byKey = new Map<ByteString, StoredLease>();
  readonly #byClient = new Tree<StoredLease>();

  get size(): number {
    return this.#byId.size;
  }

  /** Returns all leases, in the order in which they were granted. */
  all(): IterableIterator<StoredLease> {
    return this.#byId.values();
  }

  /** Returns the leases in the order of `leaseOrderKey`, starting at the key `from`. */
  byClient(from: string): Iterable<readonly [string, StoredLease]> {
    return this.#byClient.from(from);
  }

  get(id: string): StoredLease | null {
    return this.#byId.get(id) ?? null;
  }

  /**
   * Returns the lease that `ref` names. Returns null if the lease has ended, or if a rollback has undone changes that
   * its client has seen.
   */
  find(ref: Decoded<LeaseRef> | null): StoredLease | null {
    const lease = ref === null ? null : this.get(ref.id);
    return lease !== null && ref !== null && lease.version >= ref.version ? lease : null;
  }

  require(ref: Decoded<LeaseRef> | null): StoredLease {
    const lease = this.find(ref);
    if (lease === null) throw leaseExpired();
    return lease;
  }

  grant(grant: Decoded<GrantLease>, limits: StoreLimits, revision: number): StoredLease {
    const { id, ttlMs, client, presence } = grant;
    if (!LEASE_ID.test(id)) throw invalid("lease id", id, "16 to 64 printable ASCII characters");
    if (this.#byId.has(id)) throw invalid("lease id", id, "an id that is not in use");
    if (presence !== "" && !(PRESENCE_SUBJECT.test(presence) && isInbox(presence)))
      throw invalid("presence", presence, "an inbox subject");
    checkSize("client", Buffer.byteLength(client), CLIENT_NAME_BYTES_MAX);
    checkRange("ttlMs", ttlMs, LEASE_TTL_MS_MIN, LEASE_TTL_MS_MAX);
    checkLimit(limits, "leaseTtlMs", ttlMs);
    checkLimit(limits, "leases", this.#byId.size + 1);
    return this.add(grant, 0, revision);
  }

  add({ id, ttlMs, client, presence }: Decoded<GrantLease>, version: number, revision = 0): StoredLease {
    const lease: StoredLease = { id, ttlMs, client, presence, version, keys: new Set(), isEvicted: false, revision };
    this.#byId.set(id, lease);
    this.#byClient.set(leaseOrderKey(lease), lease);
    return lease;
  }

  /** Removes the lease, but not its keys. The caller must remove those. */
  remove(lease: StoredLease): void {
    this.#byId.delete(lease.id);
    this.#byClient.delete(leaseOrderKey(lease));
  }

  hasKey(key: ByteString): boolean {
    return this.#byKey.has(key);
  }

  /** Makes a key ephemeral, or permanent if `lease` is null. */
  attach(key: ByteString, lease: StoredLease | null): void {
    this.#byKey.get(key)?.keys.delete(key);
    lease?.keys.add(key);
    if (lease === null) this.#byKey.delete(key);
    else this.#byKey.set(key, lease);
  }
}
