/** The key-value store of the coordination client. It adds TTLs, ephemeral keys, transactions, fencing and watches to `KvClient`. */

import { invalidOption, optionalOptions } from "../errors.ts";
import { checkedStoreOptions } from "../platform/unknown-options.ts";
import type { Expectation } from "../store/keys/format.ts";
import { checkedOptions, checkedSignal } from "./arguments.ts";
import type { Claim } from "./claim.ts";
import type { ClientContext } from "./context.ts";
import type { EphemeralKeys } from "./ephemeral-keys.ts";
import { interruptible } from "./interruptible.ts";
import { checkedExpectation, type Value } from "./kv-arguments.ts";
import { type CasOutcome, type DeleteOptions, KvClient } from "./kv-client.ts";
import type { CommandClient } from "./session/session-client.ts";
import { linkSignals } from "./signals.ts";
import { hasCode, type Result } from "./store-access.ts";
import {
  type CheckedTransaction,
  checkedTransaction,
  type KvCondition,
  type KvTransaction,
  type KvWrite,
  type PutOptions,
  type TransactOutcome,
} from "./transactions.ts";
import { type WatchBatch, type WatchOptions, watch } from "./watch.ts";

export interface KvDeps {
  readonly cluster: string;
  readonly context: ClientContext;
  /** Reaches the store with commands in the key-value format. */
  readonly client: CommandClient;
  readonly ephemeralKeys: EphemeralKeys;
}

/**
 * The built-in key-value store. The writes of one client are executed once each and in the order of the calls, even if the caller
 * does not wait for one before it makes the next.
 * @example
 * await graft.kv.put("config/limit", "10");
 * const limit = (await graft.kv.get("config/limit"))?.json<number>();
 */
export class Kv extends KvClient {
  readonly #deps: KvDeps;
  /** The claim that fences all writes. Without one, plain writes are `KvClient`'s, which also work below feature level 2. */
  readonly #claim: Claim | null;

  /** Use `graft.kv`. @internal */
  constructor(deps: KvDeps, claim: Claim | null) {
    super(deps.client);
    this.#deps = deps;
    this.#claim = claim;
  }

  /**
   * Writes a value and returns the new revision.
   * @example
   * await graft.kv.put("otp/42", code, { ttlMs: 60_000 });
   * await graft.kv.put("workers/a", address, { ephemeral: true });
   */
  override async put(key: string, value: Value, options?: PutOptions): Promise<number> {
    const { ttlMs, ephemeral = false } = checkedOptions("options", options, ["ttlMs", "ephemeral"]);
    const { ephemeralKeys } = this.#deps;
    if (ttlMs === undefined && ephemeral === false && this.#claim === null)
      return await ephemeralKeys.replace([key], () => super.put(key, value));
    const transaction = checkedTransaction({ write: [{ ...options, put: key, value }] });
    const [write] = transaction.writes;
    const isKept = write?.ephemeral === true && ttlMs === undefined && this.#claim === null;
    return outcomeOf(await (isKept ? ephemeralKeys.put(write) : this.#execute(transaction))).revision;
  }

  /** Deletes a key. Returns the deleted revision, or null if the key was absent or did not have the given `revision`. */
  override async delete(key: string, options?: DeleteOptions): Promise<number | null> {
    if (checkedStoreOptions("delete", options, ["revision"]).revision !== undefined) return super.delete(key, options);
    if (this.#claim === null) return this.#deps.ephemeralKeys.replace([key], () => super.delete(key));
    return previousOf(await this.#execute(checkedTransaction({ write: [{ delete: key }] })));
  }

  /**
   * Atomically writes the value if the key meets the expectation. An ephemeral key is not written again after its lease has ended.
   * @example
   * const { done } = await graft.kv.compareAndSet("seen/42", { type: "absent" }, "1", { ttlMs: 60_000 });
   */
  override async compareAndSet(
    key: string,
    expectation: Expectation<Value>,
    value: Value,
    options?: PutOptions,
  ): Promise<CasOutcome> {
    const { ttlMs, ephemeral = false } = checkedStoreOptions("compareAndSet", options, ["ttlMs", "ephemeral"]);
    if (ttlMs === undefined && ephemeral === false && this.#claim === null)
      return this.#deps.ephemeralKeys.replace([key], () => super.compareAndSet(key, expectation, value), isDone);
    const result = await this.#compare(key, expectation, {
      put: key,
      value,
      ephemeral,
      ...(ttlMs === undefined ? {} : { ttlMs }),
    });
    const { done, revision } = outcomeOf(result);
    return done ? { done, revision } : { done, revision: previousOf(result) };
  }

  /** Atomically deletes the key if it meets the expectation. On success, `revision` is the deleted revision. */
  override compareAndDelete(
    key: string,
    expectation: Exclude<Expectation<Value>, { type: "absent" }>,
  ): Promise<CasOutcome>;
  override async compareAndDelete(
    key: string,
    expectation: Exclude<Expectation<Value>, { type: "absent" }>,
    options?: object,
  ): Promise<CasOutcome> {
    checkedStoreOptions("compareAndDelete", options, []);
    if (this.#claim === null)
      return this.#deps.ephemeralKeys.replace([key], () => super.compareAndDelete(key, expectation), isDone);
    if (checkedExpectation(expectation).type === "absent")
      throw invalidOption("expectation.type", "absent", "revision, value");
    const result = await this.#compare(key, expectation, { delete: key });
    const revision = previousOf(result);
    return outcomeOf(result).done ? { done: true, revision: revision ?? 0 } : { done: false, revision };
  }

  /**
   * Makes all writes if all conditions hold, and none otherwise. Readers and watchers see all of the writes or none.
   * @throws GraftError INVALID_OPTION, TOO_LARGE, LIMIT_EXCEEDED, LEASE_EXPIRED, FEATURE_NOT_ENABLED; UNCERTAIN if it may have run
   * @example
   * const { done } = await graft.kv.transact({
   *   expect: [{ key: "a", revision: 7 }, { key: "b", absent: true }],
   *   write: [{ put: "b", value: "x" }, { delete: "a" }],
   * });
   */
  transact(transaction: KvTransaction): Promise<TransactOutcome>;
  async transact(transaction: KvTransaction, options?: object): Promise<TransactOutcome> {
    checkedStoreOptions("transact", options, []);
    return outcomeOf(await this.#execute(checkedTransaction(transaction)));
  }

  /**
   * Yields the state of a prefix and then its changes, in order and once each, through any outage. A reset comes whenever changes are
   * no longer known. The iteration ends when `signal` aborts or the client is closed.
   * @example
   * for await (const batch of graft.kv.watch({ prefix: "config/", signal })) {
   *   if (batch.type === "reset") replaceAll(batch.entries);
   *   else applyAll(batch.changes);
   * }
   */
  watch(options?: WatchOptions): AsyncGenerator<WatchBatch, void> {
    return interruptible((left) => this.#watch(options, left));
  }

  async *#watch(options: WatchOptions | undefined, left: AbortSignal): AsyncGenerator<WatchBatch, void> {
    const given = optionalOptions("options", options, "an object with prefix, after, signal");
    const { signal, unlink } = linkSignals(checkedSignal(given.signal), left);
    try {
      const { prefix = "", after } = given;
      yield* watch(this.#deps.context, this.#deps.cluster, { ...given, prefix, after, signal });
    } finally {
      unlink();
    }
  }

  #compare(key: string, expectation: Expectation<Value>, write: KvWrite): Promise<Result> {
    return this.#execute(
      checkedTransaction({ expect: [conditionOf(key, checkedExpectation(expectation))], write: [write] }),
    );
  }

  async #execute({ conditions, writes }: CheckedTransaction): Promise<Result> {
    const { context, ephemeralKeys } = this.#deps;
    const claim = this.#claim;
    const transaction = { conditions, writes, fence: claim?.fence() ?? null };
    const send = (): Promise<Result> =>
      writes.some(({ ephemeral }) => ephemeral)
        ? ephemeralKeys.transact(transaction, claim?.name)
        : context.store.execute({ transaction }, claim?.name);
    try {
      return await ephemeralKeys.replace(
        writes.map(({ key }) => key),
        send,
        (result) => outcomeOf(result).done,
      );
    } catch (error) {
      if (hasCode(error, "LOCK_LOST")) claim?.lose();
      throw error;
    }
  }
}

const isDone = ({ done }: CasOutcome): boolean => done;

function conditionOf(key: string, expectation: Expectation): KvCondition {
  if (expectation.type === "absent") return { key, absent: true };
  return expectation.type === "value" ? { key, value: expectation.value } : { key, revision: expectation.revision };
}

const outcomeOf = ({ transaction }: Result): TransactOutcome => ({
  done: transaction?.done === true,
  revision: transaction?.revision ?? 0,
});

/** The revision that the key of a transaction's only write had before. */
const previousOf = ({ transaction }: Result): number | null => transaction?.previous[0] || null;
