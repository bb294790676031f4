/**
 * Writes a client's ephemeral keys under its lease, and writes them again if the lease ends while the client lives. A process that was
 * paused or cut off for longer than its TTL thus appears again in service discovery.
 *
 * Only a key from a plain `put` is written again, and only if it is absent. A key that was written under a condition, under a claim or
 * with a TTL is not, because the reason for writing it may be gone.
 */
import { ConditionKind, type Transaction } from "../wire/store-codec.ts";
import type { ClientContext } from "./context.ts";
import type { Lease } from "./lease.ts";
import { hasCode, type Result } from "./store-access.ts";
import type { CheckedWrite } from "./transactions.ts";

export class EphemeralKeys {
  readonly #context: ClientContext;
  /** The last write of each key that is kept alive. */
  readonly #kept = new Map<string, CheckedWrite>();
  /** The lease whose end is being watched. */
  #lease: Lease | null = null;

  constructor(context: ClientContext) {
    this.#context = context;
  }

  /** Call this before any other write of the key by this client. */
  forget(key: string): void {
    this.#kept.delete(key);
  }

  /** Executes a transaction that has ephemeral writes. */
  transact(transaction: Transaction, name?: string): Promise<Result> {
    return this.#watched(this.#context.lease()).execute((lease) => ({ transaction: { ...transaction, lease } }), name);
  }

  /** Writes a key and keeps it alive. */
  async put(write: CheckedWrite): Promise<Result> {
    this.#kept.set(write.key, write);
    const isLatest = (): boolean => this.#kept.get(write.key) === write;
    try {
      return await this.transact({ writes: [write] }).catch((error: unknown) =>
        hasCode(error, "LEASE_EXPIRED") && isLatest() ? this.transact({ writes: [write] }) : Promise.reject(error),
      );
    } catch (error) {
      if (isLatest()) this.forget(write.key);
      throw error;
    }
  }

  #watched(lease: Lease): Lease {
    if (lease === this.#lease) return lease;
    this.#lease = lease;
    lease.onChange(() => {
      if (lease.hasEnded) for (const write of this.#kept.values()) void this.#restore(write, lease.id);
    });
    return lease;
  }

  async #restore(write: CheckedWrite, endedLeaseId: string): Promise<void> {
    const { store, closing } = this.#context;
    const conditions = [{ key: write.key, kind: ConditionKind.ABSENT }];
    const attempt = async (): Promise<void> => {
      if (this.#kept.get(write.key) !== write) return;
      // After a rollback the cluster may still have the old lease, whose key would fail the condition and then vanish.
      await store.execute({ revokeLease: { id: endedLeaseId } });
      if (this.#kept.get(write.key) === write) await this.transact({ conditions, writes: [write] });
    };
    // The pause lets a `put` that failed with the lease forget its key first. If the new lease ends too, that starts another restore.
    await store.pauseBeforeRetry(closing);
    await store.persist(attempt, closing).catch(() => undefined);
  }
}
