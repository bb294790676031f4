/**
 * Writes a client's ephemeral keys under its lease, and writes them again if the lease ends while the client lives. A
 * process that was paused or cut off for longer than its TTL thus appears again in service discovery.
 *
 * Only a key from a plain `put` is written again, and only if it is absent. A key that was written under a condition,
 * under a claim or with a TTL is not, because the reason for writing it may be gone.
 *
 * Invariant: a key that ends with the lease is written again, or the event `claimLost` names it.
 */

import { abortablePause } from "../../platform/signals.ts";
import { type Backoff, backoffMs } from "../../raft/ports/backoff.ts";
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
   * The keys that the end of the last lease has deleted, and that are not written again yet. Each end makes a new set.
   */
  #lostKeys = new Set<string>();
  #lossReason: LossReason = "ended";
  #isRestoring = false;
  /** The last lease under which each write may have been executed. */
  readonly #sentUnder = new WeakMap<CheckedWrite, ClientLease>();

  /** The keys under `ownPrefix` are the library's, and their loss is not reported. */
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
   * Notes an increment or an update that has just been sent, and that may leave the key with its lease. The key is then
   * not written again, because its value came from the one before.
   */
  noteChange(key: string, sent: Promise<Result>, keptLease: (result: Result) => boolean, endsTtl = false): void {
    const intent = this.#intents.latest(key);
    if (intent === undefined || this.#lease === null) return;
    const expiresAtMs = Number.POSITIVE_INFINITY;
    const next: Intent =
      intent.type === "keep"
        ? { type: "report", lease: this.#lease, expiresAtMs }
        : { ...intent, ...(endsTtl && { expiresAtMs }) };
    // Of these two, the later one counts if the key has kept its lease.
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

  /** Reports a key that is not written again, once its lease has ended and no write of it is in flight. */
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
      // If another lease ends meanwhile, a write that succeeds may be gone again. It then counts
      // only in this outdated set.
      const lostKeys = this.#lostKeys;
      try {
        // After a rollback the cluster may still have an old lease, whose keys would fail the
        // condition and then vanish.
        await Promise.all(this.#endedLeaseIds.map((id) => store.execute({ revokeLease: { id } })));
        const writes = [...lostKeys].map((key) => this.#writeIfAbsent(key, lostKeys));
        await Promise.all(writes).finally(() => Promise.allSettled(writes));
        if (this.#lostKeys.size === 0) break;
      } catch (error) {
        if (isTemporary(error) || hasCode(error, "LEASE_EXPIRED")) continue;
        // A limit or a permission is in the way, perhaps for good.
        if (reported !== lostKeys) for (const key of lostKeys) if (this.#kept(key) !== null) this.#report(key);
        reported = lostKeys;
        if (hasCode(error, "NATS_CLOSED")) break;
      }
    }
    this.#isRestoring = false;
  }

  async #writeIfAbsent(key: string, lostKeys: Set<string>): Promise<void> {
    const write = this.#kept(key);
    // Another write of the key is in flight. If that changes nothing, the key is still to be kept alive.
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
   * Handles a lost key that exists again, and returns false if it has vanished once more. It can be this client's only
   * if a put, or an attempt whose answer was lost, has sent its value under the new lease.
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
