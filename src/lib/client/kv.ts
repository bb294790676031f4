/** The key-value store of the coordination client. It adds TTLs, ephemeral keys, transactions, fencing and watches to `KvClient`. */

import { optionalOptions } from "../errors.ts";
import { checkedStoreOptions } from "../platform/unknown-options.ts";
import { textOf } from "../store/keys/bytes.ts";
import type { Expectation, KvCommand, KvResult } from "../store/keys/format.ts";
import { checkedOptions, checkedSignal } from "./arguments.ts";
import type { Claim } from "./claim.ts";
import type { ClientContext } from "./context.ts";
import type { EphemeralKeys } from "./ephemeral-keys.ts";
import { interruptible } from "./interruptible.ts";
import { checkedExpectation, type Value } from "./kv-arguments.ts";
import { type CasOutcome, KvClient } from "./kv-client.ts";
import { type CallOptions, signalIn } from "./session/arguments.ts";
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
  /** The claim that fences all writes. */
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
  override async put(key: string, value: Value, options?: PutOptions & CallOptions): Promise<number> {
    const { ttlMs, ephemeral = false } = checkedOptions("options", options, PUT_OPTIONS);
    const signal = signalIn(options);
    if (ttlMs === undefined && ephemeral === false) return await super.put(key, value, { signal });
    const transaction = checkedTransaction({ write: [putOf(key, value, ttlMs, ephemeral)] });
    const [write] = transaction.writes;
    const isKept = write?.ephemeral === true && ttlMs === undefined && this.#claim === null;
    return outcomeOf(await (isKept ? this.#deps.ephemeralKeys.put(write, signal) : this.#execute(transaction, signal)))
      .revision;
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
    options?: PutOptions & CallOptions,
  ): Promise<CasOutcome> {
    const { ttlMs, ephemeral = false } = checkedStoreOptions("compareAndSet", options, PUT_OPTIONS);
    const signal = signalIn(options);
    if (ttlMs === undefined && ephemeral === false) return super.compareAndSet(key, expectation, value, { signal });
    const expect = [conditionOf(key, checkedExpectation(expectation))];
    const write = [putOf(key, value, ttlMs, ephemeral)];
    const result = await this.#execute(checkedTransaction({ expect, write }), signal);
    const { done, revision } = outcomeOf(result);
    return done ? { done, revision } : { done, revision: previousOf(result) };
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
  async transact(transaction: KvTransaction, options?: CallOptions): Promise<TransactOutcome> {
    const signal = signalIn(checkedStoreOptions("transact", options, ["signal"]));
    return outcomeOf(await this.#execute(checkedTransaction(transaction), signal));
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

  /** Sends a plain write in the format of version 0.1, which works below feature level 2. That format has no fence. @internal */
  protected override sendWrite(command: KvCommand, signal?: AbortSignal): Promise<KvResult> {
    const key = textOf(command.key);
    if (this.#claim !== null) return this.#sendAsTransaction(key, command, signal);
    const sent = super.sendWrite(command, signal);
    this.#deps.ephemeralKeys.noteWrite([key], sent, ({ type }) => type === "written");
    return sent;
  }

  async #sendAsTransaction(key: string, command: KvCommand, signal?: AbortSignal): Promise<KvResult> {
    const expect = "expectation" in command ? [conditionOf(key, command.expectation)] : [];
    const write = ["value" in command ? { put: key, value: command.value } : { delete: key }];
    const result = await this.#execute(checkedTransaction({ expect, write }), signal);
    const { done, revision } = outcomeOf(result);
    if (done && "value" in command) return { type: "written", revision };
    return { type: done ? "written" : "conflict", revision: previousOf(result) ?? 0 };
  }

  async #execute({ conditions, writes }: CheckedTransaction, signal?: AbortSignal): Promise<Result> {
    const { context, ephemeralKeys } = this.#deps;
    const claim = this.#claim;
    const transaction = { conditions, writes, fence: claim?.fence() ?? null };
    const sent = writes.some(({ ephemeral }) => ephemeral)
      ? ephemeralKeys.transact(transaction, claim?.name, signal)
      : context.store.execute({ transaction }, claim?.name, signal);
    const keys = writes.map(({ key }) => key);
    ephemeralKeys.noteWrite(keys, sent, (result) => outcomeOf(result).done);
    try {
      return await sent;
    } catch (error) {
      // The signal may be that of another claim, whose loss is its reason.
      if (hasCode(error, "LOCK_LOST") && error !== signal?.reason) claim?.lose();
      throw error;
    }
  }
}

const PUT_OPTIONS = ["ttlMs", "ephemeral", "signal"] as const;

const putOf = (key: string, value: Value, ttlMs: number | undefined, ephemeral: boolean): KvWrite => ({
  put: key,
  value,
  ephemeral,
  ...(ttlMs === undefined ? {} : { ttlMs }),
});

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
