/**
 * Merges the transactions of one turn of the event loop into one log entry, such as the starts of many scheduled runs.
 * If the store refuses a batch, each transaction is sent alone and gets its own result.
 *
 * Invariant: a batch holds claims of one lease, and has the fence of the one that was granted last. A held claim ends
 * only with its lease, or by a rollback, which takes the later grants too. So that fence proves all of them.
 */
import { abortable } from "../../platform/signals.ts";
import { isTemporary } from "../calls/store-access.ts";
import type { ClientClaim } from "../claims/claim.ts";
import type { ClientContext } from "../context.ts";
import type { Kv } from "./kv.ts";
import type { KvTransaction, TransactOutcome } from "./transactions.ts";

/** With four operations in each transaction, this fits the default limit of 128. */
const BATCH_SIZE_MAX = 32;

export interface BatcherDeps {
  readonly context: ClientContext;
  /** Returns the store, fenced by `claim` unless that is null. */
  readonly writerOf: (claim: ClientClaim | null) => Pick<Kv, "transact">;
}

interface Pending {
  readonly transaction: KvTransaction;
  readonly claim: ClientClaim | null;
  readonly signal: AbortSignal | undefined;
  readonly resolve: (outcome: TransactOutcome) => void;
  readonly reject: (error: unknown) => void;
}

export class WriteBatcher {
  readonly #deps: BatcherDeps;
  /** By the id of the lease, which is "" for transactions without a fence. */
  readonly #batches = new Map<string, Pending[]>();

  constructor(deps: BatcherDeps) {
    this.#deps = deps;
  }

  writerOf(claim: ClientClaim | null): Pick<Kv, "transact"> {
    return {
      transact: (transaction, { signal } = {}) =>
        abortable(new Promise((resolve, reject) => this.#add({ transaction, claim, signal, resolve, reject })), signal),
    };
  }

  #add(pending: Pending): void {
    const leaseId = pending.claim?.fence().leaseId ?? "";
    const batch = this.#batches.get(leaseId) ?? [];
    this.#batches.set(leaseId, batch);
    if (batch.push(pending) === 1) this.#deps.context.clock.afterInput(() => void this.#flush(leaseId));
    if (batch.length === BATCH_SIZE_MAX) void this.#flush(leaseId);
  }

  async #flush(leaseId: string): Promise<void> {
    // A caller that has given up may have released its claim.
    const batch = this.#batches.get(leaseId)?.filter(({ signal }) => !signal?.aborted) ?? [];
    this.#batches.delete(leaseId);
    if (batch.length > 1 && (await this.#sendMerged(batch))) return;
    for (const { claim, transaction, signal, resolve, reject } of batch)
      this.#deps.writerOf(claim).transact(transaction, { signal }).then(resolve, reject);
  }

  /** Returns false if the store has refused the batch. */
  async #sendMerged(batch: Pending[]): Promise<boolean> {
    const latest = batch.reduce((a, b) => ((b.claim?.token ?? 0) > (a.claim?.token ?? 0) ? b : a));
    try {
      const outcome = await this.#deps.writerOf(latest.claim).transact({
        expect: batch.flatMap(({ transaction }) => transaction.expect ?? []),
        write: batch.flatMap(({ transaction }) => transaction.write ?? []),
      });
      if (outcome.done) for (const { resolve } of batch) resolve(outcome);
      return outcome.done;
    } catch (error) {
      if (isTemporary(error)) for (const { reject } of batch) reject(error);
      return isTemporary(error);
    }
  }
}
