/**
 * Keeps the entries of a watch in a map.
 *
 * Invariant: a batch is applied in one synchronous step, so the map always shows a state that the store has had.
 */
import { isDeepStrictEqual } from "node:util";
import { type GraftError, reasonOf } from "../../errors.ts";
import { type Listener, Listeners, type ListenersOf, listenersFor } from "../../platform/listeners.ts";
import { abortable } from "../../platform/signals.ts";
import { emitWarning } from "../../platform/stderr.ts";
import { explainTimeout } from "../../platform/timeouts.ts";
import type { ClientContext } from "../context.ts";
import { signalIn } from "../session/arguments.ts";
import { checkedKvOptions } from "../values/arguments.ts";
import type { InvalidEntry } from "../values/json-value.ts";
import { entryOf, type StoredEntry } from "../values/kv-entry.ts";
import type { OnCurrent } from "../watch-stream/watch-subscription.ts";
import type { KvChange, WatchBatch } from "./watch.ts";

/** The options of `mirror`. */
export interface MirrorOptions {
  /** The default is all keys. */
  readonly prefix?: string;
  /** Mirrors this key alone, in place of a prefix. */
  readonly key?: string;
  /** Ends the waiting for the first state. It has no effect afterwards. */
  readonly signal?: AbortSignal | undefined;
}

/** What became of one key of a mirror. An entry is undefined if the key is absent. */
export interface MirrorChange<Entry> {
  readonly key: string;
  readonly entry: Entry | undefined;
  readonly previous: Entry | undefined;
}

/** The events of a mirror. */
export interface MirrorEvents<Entry> {
  /** The map has changed. The changes of one transaction come in one event. */
  change: readonly MirrorChange<Entry>[];
  /**
   * A value has failed its schema (INVALID_VALUE), and the mirror goes on. After any other error the mirror has
   * stopped. Without a listener, the error becomes a process warning.
   */
  error: GraftError;
}

/**
 * A read-only map that follows the store. During an outage it keeps its entries, and `ageMs` grows.
 * @example
 * await using config = await graft.kv.mirror({ prefix: "config/" });
 * config.on("change", () => refreshCache(config.get("config/mode")?.string()));
 */
export interface Mirror<Entry> extends ReadonlyMap<string, Entry> {
  /** The map shows every change that is older than this many ms. In a healthy cluster the figure reaches about 6000. */
  readonly ageMs: number;
  /** The keys that are left out because their values fail the schema of `kv.json`, each with its error. */
  readonly invalid: ReadonlyMap<string, GraftError>;
  /**
   * Adds a listener, which is called asynchronously and in order. If a listener returns a promise, its next call waits
   * for that promise. Beyond 10,000 waiting events it loses the oldest, and the client warns.
   */
  on<Type extends keyof MirrorEvents<Entry>>(type: Type, listener: (event: MirrorEvents<Entry>[Type]) => unknown): this;
  /** Removes a listener. */
  off<Type extends keyof MirrorEvents<Entry>>(
    type: Type,
    listener: (event: MirrorEvents<Entry>[Type]) => unknown,
  ): this;
  /** Stops following the store. The map keeps its entries. Closing the client does the same. */
  close(): void;
  /** Calls `close`. */
  [Symbol.asyncDispose](): Promise<void>;
}

/** What a batch of a watch makes of its keys, in order. Null stands for a deleted key. */
export interface MirrorBatch<Entry> {
  readonly isReset: boolean;
  readonly items: readonly (readonly [key: string, item: Entry | InvalidEntry | null])[];
}

/** Starts the watch of a mirror. */
export type MirrorSource<Entry> = (options: MirrorOptions, onCurrent: OnCurrent) => AsyncIterable<MirrorBatch<Entry>>;

/** Converts the batches of a watch that has no schema. */
export async function* storedBatches(batches: AsyncIterable<WatchBatch>): AsyncGenerator<MirrorBatch<StoredEntry>> {
  const itemOf = (change: KvChange): StoredEntry | null =>
    change.type === "put" ? entryOf(change.key, change.revision, new Uint8Array(change.value)) : null;
  for await (const batch of batches)
    yield batch.type === "reset"
      ? { isReset: true, items: batch.entries.map((entry) => [entry.key, entry]) }
      : { isReset: false, items: batch.changes.map((change) => [change.key, itemOf(change)]) };
}

/** Resolves when the mirror has its first state. */
export async function openMirror<Entry extends object>(
  context: ClientContext,
  options: MirrorOptions | undefined,
  source: MirrorSource<Entry>,
): Promise<Mirror<Entry>> {
  const given = checkedKvOptions("mirror", options, ["prefix", "key", "signal"]);
  const signal = signalIn(given);
  signal?.throwIfAborted();
  const mirror = new LiveMap<Entry>(context, given);
  try {
    await abortable(mirror.follow(source, given), signal);
    return mirror;
  } catch (error) {
    mirror.close();
    const cause = context.store.outage ?? "it has not answered";
    explainTimeout(error, signal, `the first state of a mirror from the cluster ${context.cluster}`, cause);
    throw error;
  }
}

class LiveMap<Entry extends object> extends Map<string, Entry> implements Mirror<Entry> {
  readonly #context: ClientContext;
  readonly #invalid = new Map<string, GraftError>();
  readonly #listeners: ListenersOf<MirrorEvents<Entry>>;
  readonly #stop = new AbortController();
  /** Null until the first state has arrived. */
  #currentAtMs: number | null = null;

  constructor(context: ClientContext, { key, prefix = "" }: MirrorOptions) {
    super();
    const { listenerOwner } = context.monitor;
    const mirror = key ?? prefix;
    this.#context = context;
    this.#listeners = {
      change: new Listeners(listenerOwner, { mirror, event: "change" }),
      error: new Listeners(listenerOwner, { mirror, event: "error" }),
    };
  }

  get ageMs(): number {
    return this.#context.clock.nowMs() - (this.#currentAtMs ?? Number.NEGATIVE_INFINITY);
  }

  get invalid(): ReadonlyMap<string, GraftError> {
    return this.#invalid;
  }

  on<Type extends keyof MirrorEvents<Entry>>(type: Type, listener: Listener<MirrorEvents<Entry>[Type]>): this {
    listenersFor(this.#listeners, type).add(listener);
    return this;
  }

  off<Type extends keyof MirrorEvents<Entry>>(type: Type, listener: Listener<MirrorEvents<Entry>[Type]>): this {
    listenersFor(this.#listeners, type).remove(listener);
    return this;
  }

  close(): void {
    this.#stop.abort();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.close();
  }

  override set(): never {
    throw readOnly();
  }

  override delete(): never {
    throw readOnly();
  }

  override clear(): never {
    throw readOnly();
  }

  /** Resolves with the first state, and goes on until the watch ends. */
  follow(source: MirrorSource<Entry>, options: MirrorOptions): Promise<void> {
    const { signal } = this.#stop;
    return new Promise((resolve, reject) => {
      const onCurrent: OnCurrent = (sentAtMs) => {
        if (signal.aborted) return;
        this.#currentAtMs = Math.max(sentAtMs, this.#currentAtMs ?? sentAtMs);
        resolve();
      };
      const run = async (): Promise<void> => {
        for await (const batch of source({ ...options, signal }, onCurrent)) if (!signal.aborted) this.#apply(batch);
        reject(this.#context.closing.reason);
      };
      run().catch((error: GraftError) => (this.#currentAtMs === null ? reject(error) : this.#report([error])));
    });
  }

  #apply({ isReset, items }: MirrorBatch<Entry>): void {
    const latest = new Map(items);
    const errors: GraftError[] = [];
    const changes: MirrorChange<Entry>[] = [];
    if (isReset) for (const key of [...this.keys(), ...this.#invalid.keys()]) latest.set(key, latest.get(key) ?? null);
    for (const [key, item] of latest) {
      const [entry, error] = item !== null && "error" in item ? [undefined, item.error] : [item ?? undefined];
      if (error === undefined) this.#invalid.delete(key);
      else {
        this.#invalid.set(key, error);
        errors.push(error);
      }
      const previous = this.get(key);
      // A reset repeats the entries that have not changed.
      if (isDeepStrictEqual(entry, previous)) continue;
      if (entry === undefined) super.delete(key);
      else super.set(key, entry);
      changes.push({ key, entry, previous });
    }
    if (changes.length > 0) this.#listeners.change.emit(changes);
    this.#report(errors);
  }

  #report(errors: readonly GraftError[]): void {
    for (const error of errors) this.#listeners.error.emit(error);
    const [first] = errors;
    if (first === undefined || this.#listeners.error.count > 0) return;
    const others = errors.length > 1 ? ` (and ${errors.length - 1} more)` : "";
    emitWarning(`a mirror reports: ${reasonOf(first)}${others}`, { type: "GraftWarning", code: first.code });
  }
}

const readOnly = (): TypeError => new TypeError("A mirror is read-only. Write to the store with kv.put or kv.delete.");
