/** The key-value store of the coordination client. It adds to `KvClient` the calls that need feature level 2 or 3, and fencing. */

import { checkedStoreOptions } from "../platform/unknown-options.ts";
import type { Consistency } from "../raft/ports/client-listener.ts";
import { textOf } from "../store/keys/bytes.ts";
import type { Expectation, KvCommand, KvResult } from "../store/keys/format.ts";
import type { InputSchema } from "../store/machine/definition.ts";
import type { DeletePrefix } from "../wire/store-messages.ts";
import { checkedFlag, checkedOptions, checkedWhole, checkFunction } from "./arguments.ts";
import type { ClientClaim } from "./claim.ts";
import type { ClientContext } from "./context.ts";
import { type DeletePrefixOptions, deleteInSteps } from "./delete-prefix.ts";
import type { EphemeralKeys } from "./ephemeral-keys.ts";
import { interruptible } from "./interruptible.ts";
import { JsonKv } from "./json-kv.ts";
import { checkedExpectation, checkedKey, checkedText, type Value } from "./kv-arguments.ts";
import { type CasOutcome, KvClient } from "./kv-client.ts";
import { entryOf, type StoredEntry } from "./kv-entry.ts";
import { type Mirror, type MirrorOptions, openMirror, storedBatches } from "./mirror.ts";
import { type CallOptions, checkedQueryOptions, type QueryOptions, signalIn } from "./session/arguments.ts";
import type { CommandClient } from "./session/session-client.ts";
import { extendedCall, hasCode, type Result } from "./store-access.ts";
import {
  type CheckedTransaction,
  checkedTransaction,
  checkedTtlMs,
  type KvCondition,
  type KvTransaction,
  type KvWrite,
  type PutOptions,
  type TransactOutcome,
} from "./transactions.ts";
import { update } from "./update.ts";
import { type WatchBatch, type WatchOptions, watch } from "./watch.ts";

/** The options of `Kv.increment`. */
export interface IncrementOptions extends CallOptions {
  /** The TTL of the key, if this call creates it. A key that exists keeps its own TTL, or none. */
  readonly ttlMs?: number;
}

/** The options of `Kv.count`. */
export interface CountOptions extends QueryOptions {
  /** The default is all keys. */
  readonly prefix?: string;
}

export interface KvDeps {
  readonly context: ClientContext;
  readonly random: () => number;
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
  readonly #claim: ClientClaim | null;

  /** Use `graft.kv`. @internal */
  constructor(deps: KvDeps, claim: ClientClaim | null) {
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
   * Adds `by` to a counter, exactly once, and returns the new number. A counter is a whole number in decimal digits, and an absent
   * key counts as 0.
   * @throws GraftError INVALID_VALUE if the key holds no counter or the sum is no safe integer; FEATURE_NOT_ENABLED; UNCERTAIN
   * @example
   * const isAllowed = (await graft.kv.increment("rate/alice", 1, { ttlMs: 60_000 })) <= 100;
   */
  async increment(key: string, by = 1, options?: IncrementOptions): Promise<number> {
    const { ttlMs } = checkedOptions("options", options, ["ttlMs", "signal"]);
    const signal = signalIn(options);
    checkedKey(key);
    checkedWhole("by", by, Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);
    const increment = { key, by, ttlMs: checkedTtlMs(ttlMs), fence: this.#claim?.fence() ?? null };
    const sent = this.#deps.context.store.execute({ increment }, this.#claim?.name, signal);
    this.#deps.ephemeralKeys.noteWrite([key], sent, () => true);
    const { counter } = await extendedCall("kv.increment", this.#noticingLoss(sent, signal));
    return counter?.value ?? 0;
  }

  /**
   * Reads a key, and writes what `compute` returns if the key is still unchanged. After a conflict it waits a random time and starts
   * over, so `compute` may be called again. Returns the new entry.
   * @throws what `compute` throws; GraftError OVERLOADED after 100 conflicts; the errors of `get` and `compareAndSet`
   * @example
   * await graft.kv.update("cart/7", (entry) => JSON.stringify([...(entry?.json<string[]>() ?? []), "tea"]));
   */
  async update(
    key: string,
    compute: (entry: StoredEntry | null) => Value | Promise<Value>,
    options?: PutOptions & CallOptions,
  ): Promise<StoredEntry> {
    const given = checkedOptions("options", options, PUT_OPTIONS);
    const signal = signalIn(given);
    checkFunction("compute", compute);
    checkedTtlMs(given.ttlMs);
    checkedFlag("ephemeral", given.ephemeral);
    const read = (): Promise<StoredEntry | null> => this.get(key, { signal });
    const write = (expectation: Expectation, value: Value): Promise<CasOutcome> =>
      this.compareAndSet(key, expectation, value, given);
    return await update(this.#deps, key, { read, compute, write }, signal);
  }

  /**
   * Deletes the keys that begin with `prefix`, and returns their number. It takes one step for every 1000 keys, so it is not atomic.
   * A key that is written after the first step stays.
   * @throws GraftError INVALID_OPTION if `prefix` is empty; FEATURE_NOT_ENABLED; UNCERTAIN for any failure after the first step
   * @example
   * const count = await graft.kv.deletePrefix("cache/");
   */
  async deletePrefix(prefix: string, options?: DeletePrefixOptions): Promise<number> {
    const { onProgress } = checkedOptions("options", options, ["signal", "onProgress"]);
    const signal = signalIn(options);
    checkedKey(prefix, "prefix");
    if (onProgress !== undefined) checkFunction("onProgress", onProgress);
    const { context, ephemeralKeys } = this.#deps;
    const send = (step: DeletePrefix): Promise<Result> => {
      const deletePrefix = { ...step, fence: this.#claim?.fence() ?? null };
      return this.#noticingLoss(context.store.execute({ deletePrefix }, this.#claim?.name, signal), signal);
    };
    const deleted = deleteInSteps(prefix, send, onProgress);
    ephemeralKeys.noteDeletion(prefix, deleted);
    return await extendedCall("kv.deletePrefix", deleted);
  }

  /**
   * Returns the number of keys that begin with `prefix`. It is one read, however many there are.
   * @throws GraftError FEATURE_NOT_ENABLED, and the errors of `get`
   * @example
   * const users = await graft.kv.count({ prefix: "users/" });
   */
  async count(options?: CountOptions): Promise<number> {
    const { prefix = "", ...rest } = checkedOptions("options", options, ["prefix", "consistency", "signal"]);
    checkedText("prefix", prefix);
    const counted = this.#deps.context.store.query({ countKeys: { prefix } }, checkedQueryOptions(rest));
    return (await extendedCall("kv.count", counted)).keyCount;
  }

  /** Works like `get`, and adds what is left of the TTL. That is 0 or absent without one, or from an old leader. @internal */
  async getWithTtl(key: string, consistency: Consistency): Promise<(StoredEntry & { readonly ttlMs?: number }) | null> {
    checkedKey(key);
    try {
      const { entry } = await this.#deps.context.store.query({ get: { key } }, { consistency });
      return entry && Object.assign(entryOf(key, entry.revision, entry.value), { ttlMs: entry.ttlMs });
    } catch (error) {
      if (!hasCode(error, "FEATURE_NOT_ENABLED")) throw error;
      return await this.get(key, consistency);
    }
  }

  /**
   * Yields the state of a prefix or of one key, and then its changes, in order and once each, through any outage. A reset comes
   * whenever changes are no longer known. The iteration ends when `signal` aborts or the client is closed.
   * @example
   * for await (const batch of graft.kv.watch({ prefix: "config/", signal })) {
   *   if (batch.type === "reset") replaceAll(batch.entries);
   *   else applyAll(batch.changes);
   * }
   */
  watch(options?: WatchOptions): AsyncGenerator<WatchBatch, void> {
    return interruptible((left) => watch(this.#deps.context, options, { left }));
  }

  /**
   * Returns a read-only map that follows a prefix. It resolves when the map has its first state, and waits for that through any
   * outage, until `signal` aborts.
   * @example
   * await using config = await graft.kv.mirror({ prefix: "config/" });
   * const mode = config.get("config/mode")?.string();
   */
  mirror(options?: MirrorOptions): Promise<Mirror<StoredEntry>> {
    const { context } = this.#deps;
    return openMirror(context, options, (given, onCurrent) => storedBatches(watch(context, given, { onCurrent })));
  }

  /**
   * Returns the keys under `prefix` as JSON values that a Standard Schema types and checks.
   * @throws GraftError INVALID_OPTION
   * @example
   * const flags = graft.kv.json("flags/", z.object({ on: z.boolean() }));
   */
  json<Input, Output>(prefix: string, schema: InputSchema<Input, Output>): JsonKv<Input, Output> {
    return new JsonKv(this, this.#deps.context, prefix, schema);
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
    return await this.#noticingLoss(sent, signal);
  }

  /** Ends the claim if the store has refused its fence. */
  async #noticingLoss(sent: Promise<Result>, signal: AbortSignal | undefined): Promise<Result> {
    try {
      return await sent;
    } catch (error) {
      // The signal may be that of another claim, whose loss is its reason.
      if (hasCode(error, "LOCK_LOST") && error !== signal?.reason) this.#claim?.lose();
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
