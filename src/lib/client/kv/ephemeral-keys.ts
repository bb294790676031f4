/**
 * Writes a client's ephemeral keys under its lease, and writes them again if the lease ends while the client lives. A
 * process that was paused or cut off for longer than its TTL thus appears again in service discovery.
 *
 * Only a key from a plain `put` is written again, and only if it is absent. A key that was written under a condition,
 * under a claim or with a TTL is not, because the reason for writing it may be gone.
 *
 * Invariant: a key that ends with the lease is written again, or the event `claimLost` names it.
 */

import { type Backoff, backoffMs } from "../../platform/backoff.ts";
import { abortablePause } from "../../platform/signals.ts";
import { ConditionKind, type Transaction } from "../../wire/store-messages.ts";
import { hasCode, isTemporary, type Result } from "../calls/store-access.ts";
import type { ClientContext } from "../context.ts";
import type { ClientLease } from "../lease/lease.ts";
import { type LossReason, lockLost } from "../values/lock-lost.ts";
import { type Intent, KeyIntents } from "./key-intents.ts";
import type { CheckedWrite } from "./transactions.ts";

const GIVE_UP: Intent = { type: "giveUp" };

const RESTORE_PAUSE: Backoff = { firstMs: 100, maxMs: 5000 };
/** How many ended leases are remembered, in case a restore from a backup brings one of them back. */
const ENDED_LEASES_MAX = 16;

export class EphemeralKeys {
  readonly #context: ClientContext;
  readonly #ownPrefix: string;
  readonly #intents: KeyIntents;
  /** The lease whose end is being watched. */
  #lease: ClientLease | null = null;
  #endedLeaseIds: readonly string[] = [];
  /**
   * The keys that were deleted when the last lease ended, and that have not been written again yet. Whenever a lease
   * ends, a new set replaces this one.
   */
  #lostKeys = new Set<string>();
  #lossReason: LossReason = "ended";
  #isRestoring = false;
  /**
   * For each write, the last lease under which it may have been executed. When a lost key turns out to exist again,
   * `#reportIfTaken` uses this to decide whether this client can have written it.
   */
  readonly #sentUnder = new WeakMap<CheckedWrite, ClientLease>();

  /**
   * The library writes ephemeral keys of its own under `ownPrefix`. They are not the application's, so their loss is
   * not reported.
   */
  constructor(context: ClientContext, ownPrefix: string) {
    this.#context = context;
    this.#ownPrefix = ownPrefix;
    this.#intents = new KeyIntents(context.clock, (key) => this.#reportIfEnded(key));
  }

  /** Executes a transaction that has ephemeral writes. `noteTransaction` must follow. */
  transact(transaction: Transaction, name?: string, signal?: AbortSignal): Promise<Result> {
    signal?.throwIfAborted(); // An aborted call must not request a lease.
    return this.#watched(this.#context.lease()).execute((lease) => ({ transaction: { ...transaction, lease } }), {
      name,
      signal,
    });
  }

  /** Writes a key and keeps it alive. */
  put(write: CheckedWrite, signal?: AbortSignal): Promise<Result> {
    const send = (): Promise<Result> => {
      const sent = this.transact({ writes: [write] }, "", signal);
      this.#noteSent(write);
      return sent;
    };
    const sendAgain = (error: unknown): Promise<Result> =>
      hasCode(error, "LEASE_EXPIRED") && this.#kept(write.key) === write ? send() : Promise.reject(error);
    const sent = send().catch(sendAgain);
    this.#intents.note([[write.key, { type: "keep", write }]], sent, () => true);
    return sent;
  }

  /**
   * Notes any other write that has just been sent. Its keys are no longer kept alive, unless the write is refused or
   * `replacesKeys` is false for its result.
   */
  noteWrite<T>(keys: readonly string[], sent: Promise<T>, replacesKeys: (result: T) => boolean): void {
    this.#intents.note(
      keys.map((key) => [key, GIVE_UP]),
      sent,
      replacesKeys,
    );
  }

  /** Works like `noteWrite`, and remembers the ephemeral keys among `writes`, so that their loss can be reported. */
  noteTransaction(
    writes: readonly CheckedWrite[],
    sent: Promise<Result>,
    replacesKeys: (result: Result) => boolean,
  ): void {
    const lease = this.#lease;
    const intentOf = ({ key, ephemeral, ttlMs }: CheckedWrite): Intent =>
      ephemeral && lease !== null && !key.startsWith(this.#ownPrefix)
        ? { type: "report", lease, expiresAtMs: this.#context.clock.nowMs() + (ttlMs || Number.POSITIVE_INFINITY) }
        : GIVE_UP;
    this.#intents.note(
      writes.map((write) => [write.key, intentOf(write)]),
      sent,
      replacesKeys,
    );
  }

  /**
   * Notes an increment or an update that has just been sent. Such a write may leave an ephemeral key attached to its
   * lease. Its new value is computed from the previous one, so the remembered `put` is outdated. If the lease ends, the
   * key is therefore reported as lost, and not written again.
   */
  noteChange(key: string, sent: Promise<Result>, keptLease: (result: Result) => boolean, endsTtl = false): void {
    const intent = this.#intents.latest(key);
    if (intent === undefined || this.#lease === null) return;
    const expiresAtMs = Number.POSITIVE_INFINITY;
    const next: Intent =
      intent.type === "keep"
        ? { type: "report", lease: this.#lease, expiresAtMs }
        : { ...intent, ...(endsTtl && { expiresAtMs }) };
    // Only the result shows whether the key is still ephemeral, so note both cases. The first note gives the key up if
    // the write is executed. The second overrides the first if the key has kept its lease.
    this.noteWrite([key], sent, ({ transaction }) => transaction?.done !== false);
    this.#intents.note([[key, next]], sent, keptLease);
  }

  /** Notes a deletion of a prefix whose first step has just been sent. */
  noteDeletion(prefix: string, deleted: Promise<unknown>): void {
    this.noteWrite(
      this.#intents.keys().filter((key) => key.startsWith(prefix)),
      deleted,
      () => true,
    );
  }

  #noteSent(write: CheckedWrite): void {
    if (this.#lease !== null) this.#sentUnder.set(write, this.#lease);
  }

  #kept(key: string): CheckedWrite | null {
    const intent = this.#intents.latest(key);
    return intent?.type === "keep" ? intent.write : null;
  }

  /**
   * Some keys are not written again when their lease ends, such as those of a transaction. This reports the loss of
   * such a key once its lease has ended and no write of it is in flight, unless its TTL is over anyway.
   */
  #reportIfEnded(key: string): void {
    const intent = this.#intents.latest(key);
    if (intent?.type !== "report" || !intent.lease.hasEnded || this.#intents.isInFlight(key)) return;
    this.#intents.forget(key);
    if (this.#context.clock.nowMs() < intent.expiresAtMs) this.#report(key, intent.lease.lossReason);
  }

  /** A closed client has given up all its keys, so it reports no loss. */
  #report(key: string, reason = this.#lossReason): void {
    const { monitor, closed } = this.#context;
    if (!closed.aborted && !key.startsWith(this.#ownPrefix)) monitor.claimLost("key", key, lockLost(key, reason));
  }

  #watched(lease: ClientLease): ClientLease {
    if (lease === this.#lease) return lease;
    this.#lease = lease;
    lease.onChange(() => {
      if (!lease.hasEnded) return;
      this.#endedLeaseIds = [...this.#endedLeaseIds, lease.id].slice(-ENDED_LEASES_MAX);
      this.#lossReason = lease.lossReason;
      for (const key of this.#intents.keys()) this.#reportIfEnded(key);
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
    let reported: Set<string> | null = null;
    for (let failures = 0; ; failures += 1) {
      await abortablePause(clock, backoffMs(RESTORE_PAUSE, failures), closing);
      if (closing.aborted || this.#intents.size === 0) break;
      // The new lease may end during this attempt too, and delete keys that were just written. `#lostKeys` is then
      // replaced by a new set. This attempt removes keys only from the set that it began with, so the next attempt
      // writes them all again.
      const lostKeys = this.#lostKeys;
      try {
        // A rollback can bring back our old lease with its keys. Our write-if-absent would skip them, and they would
        // expire with it. So revoke the old leases first.
        await Promise.all(this.#endedLeaseIds.map((id) => store.execute({ revokeLease: { id } })));
        const writes = [...lostKeys].map((key) => this.#writeIfAbsent(key, lostKeys));
        await Promise.all(writes).finally(() => Promise.allSettled(writes));
        if (this.#lostKeys.size === 0) break;
      } catch (error) {
        if (isTemporary(error) || hasCode(error, "LEASE_EXPIRED")) continue;
        // The error is not temporary: a limit or a permission is in the way, perhaps for good. So report the keys as
        // lost, once for each ended lease, and keep trying unless the connection is closed.
        if (reported !== lostKeys) for (const key of lostKeys) if (this.#kept(key) !== null) this.#report(key);
        reported = lostKeys;
        if (hasCode(error, "NATS_CLOSED")) break;
      }
    }
    this.#isRestoring = false;
  }

  async #writeIfAbsent(key: string, lostKeys: Set<string>): Promise<void> {
    const write = this.#kept(key);
    // The application is writing or deleting this key right now. If that write turns out to change nothing, the key
    // must still be written again. So leave it in `lostKeys` for the next attempt.
    if (write === null && this.#intents.isInFlight(key)) return;
    if (write !== null) {
      const conditions = [{ key, kind: ConditionKind.ABSENT }];
      const { transaction } = await this.transact({ conditions, writes: [write] }).catch((error: unknown) => {
        if (hasCode(error, "UNCERTAIN")) this.#noteSent(write);
        throw error;
      });
      if (transaction?.done !== true && !(await this.#reportIfTaken(write))) return;
    }
    lostKeys.delete(key);
  }

  /**
   * Called when a lost key could not be written again because it exists. Usually another client has taken the key, and
   * its loss is reported. But this client may have written it under the new lease, with a `put` or with an attempt
   * whose answer was lost. So the key counts as ours if such a write was sent and the value matches.
   *
   * Returns false if the key has vanished again meanwhile, so that the caller tries once more.
   */
  async #reportIfTaken(write: CheckedWrite): Promise<boolean> {
    const { key, value } = write;
    const entry = await this.#context.reader.get(key);
    if (entry === null) return false;
    const wasSent = this.#sentUnder.get(write)?.hasEnded === false;
    const isOwn = wasSent && Buffer.compare(entry.value, value ?? Buffer.of()) === 0;
    if (this.#kept(key) === write && !isOwn) this.#report(key);
    return true;
  }
}
