/**
 * Writes a client's ephemeral keys under its lease, and writes them again if the lease ends while the client lives. A
 * process that was paused or cut off for longer than its TTL thus appears again in service discovery.
 *
 * Only a key from a plain `put` is written again, and only if it is absent. A key that was written under a condition,
 * under a claim or with a TTL is not, because the reason for writing it may be gone.
 */

import { abortablePause } from "../../platform/signals.ts";
import { type Backoff, backoffMs } from "../../raft/ports/backoff.ts";
import { ConditionKind, type Transaction } from "../../wire/store-messages.ts";
import { hasCode, type Result } from "../calls/store-access.ts";
import type { ClientContext } from "../context.ts";
import type { ClientLease } from "../lease/lease.ts";
import type { CheckedWrite } from "./transactions.ts";

/**
 * What the client last did to a key that it keeps or kept alive. `write` is null once it has
 * deleted or overwritten the key.
 */
interface Intent {
  readonly write: CheckedWrite | null;
  /** The intent that applies if this one's command changes nothing. It is dropped when that is known. */
  earlier: Intent | undefined;
  hasFailed: boolean;
}

const RESTORE_PAUSE: Backoff = { firstMs: 100, maxMs: 5000 };
/** How many ended leases are remembered, in case a restore from a backup brings one of them back. */
const ENDED_LEASES_MAX = 16;

export class EphemeralKeys {
  readonly #context: ClientContext;
  readonly #intents = new Map<string, Intent>();
  /** The lease whose end is being watched. */
  #lease: ClientLease | null = null;
  #endedLeaseIds: readonly string[] = [];
  /**
   * The keys that the end of the last lease has deleted, and that are not written again yet. Each end makes a new set.
   */
  #lostKeys = new Set<string>();
  #isRestoring = false;

  constructor(context: ClientContext) {
    this.#context = context;
  }

  /** Executes a transaction that has ephemeral writes. */
  transact(transaction: Transaction, name?: string, signal?: AbortSignal): Promise<Result> {
    signal?.throwIfAborted(); // An aborted call must not request a lease.
    return this.#watched(this.#context.lease()).execute((lease) => ({ transaction: { ...transaction, lease } }), {
      name,
      signal,
    });
  }

  /** Writes a key and keeps it alive. */
  put(write: CheckedWrite, signal?: AbortSignal): Promise<Result> {
    const send = (): Promise<Result> => this.transact({ writes: [write] }, "", signal);
    const sendAgain = (error: unknown): Promise<Result> =>
      hasCode(error, "LEASE_EXPIRED") && this.#kept(write.key) === write ? send() : Promise.reject(error);
    const sent = send().catch(sendAgain);
    this.#noteIntent([write.key], write, sent, () => true);
    return sent;
  }

  /**
   * Notes any other write that has just been sent. Its keys are no longer kept alive, unless the write is refused or
   * `replacesKeys` is false for its result.
   */
  noteWrite<T>(keys: readonly string[], sent: Promise<T>, replacesKeys: (result: T) => boolean): void {
    const kept = keys.filter((key) => this.#intents.has(key));
    if (kept.length > 0) this.#noteIntent(kept, null, sent, replacesKeys);
  }

  /** Notes a deletion of a prefix whose first step has just been sent. */
  noteDeletion(prefix: string, deleted: Promise<unknown>): void {
    this.noteWrite(
      [...this.#intents.keys()].filter((key) => key.startsWith(prefix)),
      deleted,
      () => true,
    );
  }

  #noteIntent<T>(
    keys: readonly string[],
    write: CheckedWrite | null,
    sent: Promise<T>,
    replacesKeys: (result: T) => boolean,
  ): void {
    const intents = keys.map((key) => [key, { write, earlier: this.#intents.get(key), hasFailed: false }] as const);
    for (const [key, intent] of intents) this.#intents.set(key, intent);
    const settle = (mayHaveChanged: boolean): void => {
      for (const [key, intent] of intents) this.#settle(key, intent, mayHaveChanged);
    };
    sent.then(
      (result) => settle(replacesKeys(result)),
      (error: unknown) => settle(hasCode(error, "UNCERTAIN")),
    );
  }

  #settle(key: string, intent: Intent, mayHaveChanged: boolean): void {
    if (mayHaveChanged) intent.earlier = undefined;
    else intent.hasFailed = true;
    let latest = this.#intents.get(key);
    while (latest?.hasFailed) latest = latest.earlier;
    if (latest === undefined || (latest.write === null && latest.earlier === undefined)) this.#intents.delete(key);
    else this.#intents.set(key, latest);
  }

  #kept(key: string): CheckedWrite | null {
    return this.#intents.get(key)?.write ?? null;
  }

  #watched(lease: ClientLease): ClientLease {
    if (lease === this.#lease) return lease;
    this.#lease = lease;
    lease.onChange(() => {
      if (!lease.hasEnded) return;
      this.#endedLeaseIds = [...this.#endedLeaseIds, lease.id].slice(-ENDED_LEASES_MAX);
      this.#lostKeys = new Set(this.#intents.keys());
      if (this.#isRestoring) return;
      this.#isRestoring = true;
      void this.#restore();
    });
    return lease;
  }

  /** Tries, with growing pauses, until all lost keys are written again, or until the client closes. */
  async #restore(): Promise<void> {
    const { store, clock, closing } = this.#context;
    for (let failures = 0; ; failures += 1) {
      await abortablePause(clock, backoffMs(RESTORE_PAUSE, failures), closing);
      if (closing.aborted || this.#intents.size === 0) break;
      // If another lease ends meanwhile, a write that succeeds may be gone again. It then counts
      // only in this outdated set.
      const lostKeys = this.#lostKeys;
      try {
        // After a rollback the cluster may still have an old lease, whose keys would fail the
        // condition and then vanish.
        await Promise.all(this.#endedLeaseIds.map((id) => store.execute({ revokeLease: { id } })));
        await Promise.all([...lostKeys].map((key) => this.#writeIfAbsent(key, lostKeys)));
        if (this.#lostKeys.size === 0) break;
      } catch (error) {
        if (hasCode(error, "NATS_CLOSED")) break;
        // The cluster cannot be reached, or a limit is in the way.
      }
    }
    this.#isRestoring = false;
  }

  async #writeIfAbsent(key: string, lostKeys: Set<string>): Promise<void> {
    const write = this.#intents.get(key)?.write;
    // Another write of the key is in flight. If that changes nothing, the key is still to be kept alive.
    if (write === null) return;
    if (write !== undefined)
      await this.transact({ conditions: [{ key, kind: ConditionKind.ABSENT }], writes: [write] });
    lostKeys.delete(key);
  }
}
