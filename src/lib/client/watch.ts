/**
 * Watches a prefix by asking the leader for "the changes after this cursor", again and again. A lost message or a new leader therefore
 * costs only a repeated question, and a slow consumer holds nothing up.
 *
 * A watch that has caught up shares one held read with the client's other watches (`shared-read.ts`). It reads by itself to get its
 * first state, when it is behind, and from a leader of version 0.2.
 *
 * Invariants: changes arrive in order and once each, a transaction is never split, and there is no gap without a reset.
 */
import { crc32 } from "node:zlib";
import { invalidOption } from "../errors.ts";
import { byteStringOf } from "../store/keys/bytes.ts";
import { ChangeKind, type Cursor, type Decoded, type Watch, type WatchResult } from "../wire/store-codec.ts";
import { checkedOptions, checkedSignal } from "./arguments.ts";
import type { ClientContext } from "./context.ts";
import { checkedText } from "./kv-arguments.ts";
import { entryOf, type StoredEntry, type ValueText, withValueText } from "./kv-entry.ts";
import { linkSignals, onAbort } from "./signals.ts";
import { type WatchSubscription, withOwnValue } from "./watch-subscription.ts";

/** The options of `Kv.watch`. */
export interface WatchOptions {
  /** The default is all keys. */
  readonly prefix?: string;
  /** The `cursor` of the last batch that was handled, from a watch of the same prefix. Otherwise the watch begins with a reset. */
  readonly after?: string | null | undefined;
  /** Ends the iteration. */
  readonly signal?: AbortSignal | undefined;
}

/** A put or a delete that a watch reports. */
export type KvChange =
  | ({ readonly type: "put"; readonly key: string; readonly revision: number; readonly value: Uint8Array } & ValueText)
  /** The cause is "expired" if the key's TTL or its client's lease ran out, and "closed" if the client of an ephemeral key closed. */
  | {
      readonly type: "delete";
      readonly key: string;
      readonly revision: number;
      readonly cause: "deleted" | "expired" | "closed";
    };

/** What a watch yields: a reset, or the next changes. */
export type WatchBatch =
  /** All entries of the prefix, ordered by key. They replace whatever the consumer knew. */
  | { readonly type: "reset"; readonly entries: readonly StoredEntry[]; readonly cursor: string }
  /** `changes` is empty if only other keys have changed. Such a batch keeps the cursor fresh. */
  | { readonly type: "changes"; readonly changes: readonly KvChange[]; readonly cursor: string };

type Page = Decoded<WatchResult>;

/** A batch, and the cursor from which the watch continues after it. */
interface Step {
  readonly batch: WatchBatch;
  readonly cursor: Page["cursor"];
}

export async function* watch(
  context: ClientContext,
  cluster: string,
  options?: WatchOptions,
): AsyncGenerator<WatchBatch, void> {
  const given = checkedOptions("options", options, ["prefix", "after", "signal"]);
  const { prefix = "" } = given;
  checkedText("prefix", prefix);
  const scope = { cluster, prefix };
  let hadPlace = false;
  let after = given.after === undefined || given.after === null ? null : parseCursor(scope, given.after);
  const { signal, unlink } = linkSignals(checkedSignal(given.signal), context.closing);
  const { store, sharedReads } = context;
  const request = async (watch: Watch, isHeld = false): Promise<Page> => {
    const query = { watch: { ...watch, prefix } };
    const { watch: page } = await (isHeld ? store.wait(query, signal, hadPlace) : store.read(query, signal));
    return page ?? request(watch, isHeld);
  };
  context.monitor.counts.watches += 1;
  try {
    for (;;) {
      const isShared = sharedReads.isAvailable;
      const page = await request({ after }, !isShared);
      const isReset = page.reset || page.cursor === null;
      const { batch, cursor } = isReset ? await readReset(scope, page, request) : changesIn(scope, page);
      if (isShared && !page.moreChanges && cursor !== null) {
        // Subscribing before the consumer gets the batch lets watches that begin together receive the next change once.
        const subscription = sharedReads.subscribe(prefix, cursor, hadPlace);
        yield* follow(scope, isReset || page.changes.length > 0 ? batch : null, subscription, signal);
        ({ cursor: after, hadPlace } = subscription);
      } else {
        hadPlace ||= !isShared && !isReset;
        if (isReset || cursor?.position !== after?.position) yield batch;
        after = cursor;
      }
    }
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    context.monitor.counts.watches -= 1;
    unlink();
  }
}

/** Yields `first` if there is one, and then what the subscription brings, until that ends. */
async function* follow(
  scope: Scope,
  first: WatchBatch | null,
  subscription: WatchSubscription,
  signal: AbortSignal,
): AsyncGenerator<WatchBatch, void> {
  const stopListening = onAbort(signal, () => subscription.end());
  try {
    if (first !== null) yield first;
    for (let next = await subscription.next(); next !== null && !signal.aborted; next = await subscription.next())
      yield batchOf(scope, next.changes, next.cursor);
  } finally {
    stopListening();
    subscription.end();
  }
}

/** Collects the pages of a reset. Each page also brings the earlier ones up to date, so the result is the state at one moment. */
async function readReset(scope: Scope, first: Page, request: (query: Watch) => Promise<Page>): Promise<Step> {
  const state = new Map<string, StoredEntry>();
  let listed = "";
  for (let page = first; ; page = await request({ after: page.cursor, listing: true, listed })) {
    if (page.reset) {
      state.clear();
      listed = "";
    }
    for (const { kind, key, revision, value } of page.changes)
      if (kind === ChangeKind.PUT) state.set(key, entryOf(key, revision, new Uint8Array(value)));
      else state.delete(key);
    for (const { key, revision, value } of page.entries) {
      state.set(key, entryOf(key, revision, new Uint8Array(value)));
      listed = key;
    }
    if (page.moreEntries) continue;
    const { cursor } = page;
    return {
      batch: { type: "reset", entries: byKeyBytes([...state.values()]), cursor: formatCursor(scope, cursor) },
      cursor,
    };
  }
}

const byKeyBytes = (entries: StoredEntry[]): StoredEntry[] =>
  entries
    .map((entry) => ({ entry, bytes: byteStringOf(entry.key) }))
    .sort((a, b) => (a.bytes < b.bytes ? -1 : 1))
    .map(({ entry }) => entry);

const changesIn = (scope: Scope, { changes, cursor }: Page): Step => ({
  batch: batchOf(scope, changes.map(withOwnValue), cursor),
  cursor,
});

const batchOf = (scope: Scope, changes: Page["changes"], cursor: Page["cursor"]): WatchBatch => ({
  type: "changes",
  changes: changes.map(changeOf),
  cursor: formatCursor(scope, cursor),
});

function changeOf({ kind, key, revision, value }: Page["changes"][number]): KvChange {
  if (kind === ChangeKind.PUT) return withValueText({ type: "put" as const, key, revision, value });
  const cause = kind === ChangeKind.EXPIRED ? "expired" : kind === ChangeKind.REVOKED ? "closed" : "deleted";
  return { type: "delete", key, revision, cause };
}

interface Scope {
  readonly cluster: string;
  readonly prefix: string;
}

/** Mixes the prefix into a history's id, and out again. A cursor of another prefix thus names an unknown history, and gives a reset. */
const mixed = (history: number, prefix: string): number => (history ^ crc32(`/${prefix}`)) >>> 0;

const formatCursor = ({ cluster, prefix }: Scope, cursor: Decoded<Cursor> | null): string =>
  [cluster, mixed(cursor?.history ?? 0, prefix).toString(16), cursor?.position, cursor?.digest.toString(16)].join(".");

function parseCursor({ cluster, prefix }: Scope, text: string): Decoded<Cursor> {
  const match =
    typeof text === "string" ? /^([\w-]{1,64})\.([0-9a-f]{1,8})\.(\d{1,15})\.([0-9a-f]{1,8})$/.exec(text) : null;
  if (match === null) throw invalidOption("after", text, "the cursor of an earlier batch");
  const [, name, history = "", position, digest = ""] = match;
  if (name !== cluster) throw invalidOption("after", text, `a cursor of the cluster ${cluster}, not of ${name}`);
  return {
    history: mixed(Number.parseInt(history, 16), prefix),
    position: Number(position),
    digest: Number.parseInt(digest, 16),
  };
}
