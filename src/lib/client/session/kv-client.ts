/** The client of the built-in key-value store. It validates arguments and encodes them for a `CommandClient`. */

import { invalidOption, isRecord } from "../../errors.ts";
import { checkedStoreOptions } from "../../platform/unknown-options.ts";
import type { Consistency } from "../../service/ports/client-listener.ts";
import { textOf } from "../../store/keys/bytes.ts";
import {
  type Expectation,
  encodeQuery,
  type KvCommand,
  type KvQuery,
  type KvResult,
  PAGE_KEYS_MAX,
} from "../../store/keys/format.ts";
import { decodeStoreResult, encodeStoreQuery } from "../../wire/store-messages.ts";
import { checkedKey, checkedText, type Value } from "../values/kv-arguments.ts";
import { entryOf, type KvEntry, type StoredEntry, withValueText } from "../values/kv-entry.ts";
import { type CallOptions, checkedQueryOptions, type QueryOptions, signalIn } from "./arguments.ts";
import {
  type CasOutcome,
  casOutcomeOf,
  checkedResult,
  compareAndDeleteCommand,
  compareAndSetCommand,
  type DeleteOptions,
  deleteCommand,
  deletedRevision,
  encodeWrite,
  putCommand,
  unexpected,
  writtenRevision,
} from "./kv-commands.ts";
import type { CommandClient, Outcome, ProposalClient } from "./session-client.ts";
import { wholeList } from "./whole-list.ts";

export type { CasOutcome, DeleteOptions };

/** A key and its revision, without the value. */
export interface KvKey {
  readonly key: string;
  readonly revision: number;
}

/** The options of `list` and `listKeys`. */
export interface ListOptions extends CallOptions {
  readonly prefix?: string;
  /** Lists only keys after this one. Pass the `next` of the previous page, or null for the first page. */
  readonly after?: string | null | undefined;
  /** The most keys in the page. The default and the maximum are 1000. */
  readonly limit?: number;
  readonly consistency?: Consistency;
}

/** One page of a list. */
export interface Page<Item> {
  readonly items: readonly Item[];
  /** The `after` option for the next page, or null if this is the last page. */
  readonly next: string | null;
}

/** A page or a whole list, with the revision at which it was read. */
export interface ListPage<Item> extends Page<Item> {
  /** The items show every change up to this revision, and no later one. */
  readonly revision: number;
}

/**
 * A client of the built-in key-value store. `connectKv` creates it.
 *
 * Keys are strings of 1 to 1024 bytes in UTF-8, and values are bytes or strings, which are stored as UTF-8. The
 * revision of a key is the index of the log entry that last wrote it. Revisions grow with every write, even if the
 * key is deleted in between.
 *
 * A change is applied at most once, however often it has to be sent. If a change fails with UNCERTAIN, it may have been
 * applied or may still be. Any other error means that it was not applied.
 * @example
 * const revision = await kv.put("mode", "on");
 * const { done } = await kv.compareAndSet("mode", { type: "revision", revision }, "off");
 * const entry = await kv.get("mode");
 */
export class KvClient {
  readonly #client: CommandClient;

  /**
   * Wraps the `client` of `connectClient`. Most programs call `connectKv` instead.
   * @throws GraftError INVALID_OPTION
   */
  constructor(client: CommandClient) {
    if (typeof client?.execute !== "function" && typeof client?.query !== "function")
      throw invalidOption("client", client, "a CommandClient, such as the client that connectClient returns");
    this.#client = client;
  }

  /** Writes a value and returns the new revision. */
  async put(key: string, value: Value, options?: CallOptions): Promise<number> {
    const signal = signalIn(checkedStoreOptions("KvClient.put", options, ["signal"]));
    return writtenRevision(await this.#write(putCommand(key, value), signal));
  }

  /**
   * Deletes a key. Returns the deleted revision, or null if the key was absent or did not have the given `revision`.
   */
  async delete(key: string, options?: DeleteOptions): Promise<number | null> {
    return deletedRevision(await this.#write(deleteCommand(key, options), signalIn(options)));
  }

  /** Atomically writes the value if the key meets the expectation. */
  async compareAndSet(
    key: string,
    expectation: Expectation<Value>,
    value: Value,
    options?: CallOptions,
  ): Promise<CasOutcome> {
    const signal = signalIn(checkedStoreOptions("KvClient.compareAndSet", options, ["signal"]));
    return casOutcomeOf(await this.#write(compareAndSetCommand(key, expectation, value), signal));
  }

  /** Atomically deletes the key if it meets the expectation. On success, `revision` is the deleted revision. */
  async compareAndDelete(
    key: string,
    expectation: Exclude<Expectation<Value>, { type: "absent" }>,
    options?: CallOptions,
  ): Promise<CasOutcome> {
    const signal = signalIn(checkedStoreOptions("compareAndDelete", options, ["signal"]));
    return casOutcomeOf(await this.#write(compareAndDeleteCommand(key, expectation), signal));
  }

  /** Returns the entry, or null if the key is absent. */
  async get(key: string, consistency: Consistency | QueryOptions = "linearizable"): Promise<StoredEntry | null> {
    const { result } = await this.#query(
      { type: "get", key: checkedKey(key) },
      checkedQueryOptions("get", consistency),
    );
    if (result.type === "absent") return null;
    if (result.type !== "found") return unexpected(result, "INVALID_REQUEST");
    return entryOf(key, result.revision, result.value);
  }

  /**
   * Returns entries, ordered by the bytes of their keys. A string as the first argument is the prefix. With `limit` or
   * `after` it returns one page. Otherwise it returns all entries as they were at one moment, up to 64 MiB with 200
   * bytes more for each. That may take several reads, each with its own timeout.
   * @throws GraftError INVALID_OPTION, TOO_LARGE, and the errors of `CommandClient.query`
   * @example
   * const { items, next } = await kv.list("config/", { limit: 100 });
   * if (next !== null) await kv.list({ prefix: "config/", limit: 100, after: next });
   */
  async list(
    prefixOrOptions?: string | ListOptions,
    options?: Omit<ListOptions, "prefix">,
  ): Promise<ListPage<StoredEntry>> {
    const page = await this.#list(listOptions(prefixOrOptions, options), true);
    return { ...page, items: page.items.map(withValueText) };
  }

  /** Works like `list`, but leaves out the values. */
  async listKeys(
    prefixOrOptions?: string | ListOptions,
    options?: Omit<ListOptions, "prefix">,
  ): Promise<ListPage<KvKey>> {
    const page = await this.#list(listOptions(prefixOrOptions, options), false);
    return { ...page, items: page.items.map(({ key, revision }) => ({ key, revision })) };
  }

  async #list(options: ListOptions, withValues: boolean): Promise<ListPage<KvEntry>> {
    if (options.limit !== undefined || options.after !== undefined) return await this.#page(options, withValues);
    const { prefix = "", consistency = "linearizable", signal } = options;
    return await wholeList({
      prefix,
      withValues,
      consistency,
      page: (after, consistency) => this.#page({ prefix, consistency, signal, after }, withValues),
      watch: async (query) => {
        const watch = { ...query, prefix, withoutValues: !withValues };
        const { result, index } = await this.#queryStore(encodeStoreQuery({ watch }), signal);
        const page = decodeStoreResult(result)?.watch;
        return page ? Object.assign(page, { revision: index }) : null;
      },
    });
  }

  async #page(options: ListOptions, withValues: boolean): Promise<ListPage<KvEntry>> {
    const { prefix = "", after, limit = PAGE_KEYS_MAX, consistency = "linearizable", signal } = options;
    if (!Number.isInteger(limit) || limit < 1 || limit > PAGE_KEYS_MAX)
      throw invalidOption("limit", limit, `1 to ${PAGE_KEYS_MAX}`);
    const range = { prefix: checkedText("prefix", prefix), after: checkedText("after", after ?? "") };
    const query = { type: "list", ...range, limit, withValues } as const;
    const { result, revision } = await this.#query(query, checkedQueryOptions("list", { consistency, signal }));
    if (result.type !== "page") return unexpected(result, "INVALID_REQUEST");
    const items = result.items.map((item) => ({ ...item, key: textOf(item.key) }));
    return { items, next: result.more ? (items.at(-1)?.key ?? null) : null, revision };
  }

  /** The `query` of the client that `connectClient` returns reaches the keys, but not the rest of the store. */
  #queryStore(query: Uint8Array, signal: AbortSignal | undefined): Promise<Outcome> {
    const client: CommandClient & Partial<ProposalClient> = this.#client;
    return client.queryStore?.(query, { signal }) ?? client.query(query, "linearizable", { signal });
  }

  async #write(command: KvCommand, signal?: AbortSignal): Promise<KvResult> {
    return checkedResult(await this.#client.execute(encodeWrite(command), { signal }));
  }

  async #query(query: KvQuery, options: QueryOptions): Promise<{ result: KvResult; revision: number }> {
    const { consistency = "linearizable", signal } = options;
    const outcome = await this.#client.query(encodeQuery(query), consistency, { signal });
    return { result: checkedResult(outcome, "INVALID_REQUEST"), revision: outcome.index };
  }
}

const LIST_OPTIONS = ["prefix", "after", "limit", "consistency", "signal"] as const;

/** Anything but a prefix or an options object is refused, because reading it as "no options" would list every key. */
function listOptions(first: string | ListOptions = {}, second: ListOptions = {}): ListOptions {
  const options = typeof first === "string" ? second : first;
  if (!isRecord(options) || options instanceof RegExp)
    throw invalidOption("options", options, "a prefix, or an object with prefix, after, limit and consistency");
  checkedStoreOptions("list", options, LIST_OPTIONS);
  if (typeof first !== "string") {
    const more = Object.entries(checkedStoreOptions("list", second, LIST_OPTIONS));
    const given = more.filter(([, value]) => value !== undefined);
    return given.length === 0 ? options : { ...options, ...Object.fromEntries(given) };
  }
  if (options.prefix !== undefined)
    throw invalidOption("prefix", options.prefix, "one prefix, as an argument or as an option");
  return { ...options, prefix: first };
}
