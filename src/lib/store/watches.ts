/**
 * Answers the queries of watches from the store's history (`Watch` and `WatchMany` in proto/store.proto).
 *
 * Invariant: a result either holds every change of its prefixes between the query's cursor and the result's cursor, or
 * is a reset, which lists the current keys. Only between the pages of a reset may a change be left out, and only if a
 * later change of the same key replaces it.
 */

import type { WatchResult } from "../wire/store-codec.ts";
import type { History, StoredChange } from "./history.ts";
import { type ByteString, textOf } from "./keys/bytes.ts";
import { PAGE_KEYS_MAX } from "./keys/format.ts";
import type { KvMachine } from "./keys/state-machine.ts";
import { PrefixSet } from "./prefix-set.ts";

/**
 * The most bytes in a result, unless a single step of the history is larger. Both this size and the largest step fit
 * the smallest message limit that a node accepts from its NATS server.
 */
const RESULT_BYTES_MAX = 256 * 1024;
const ITEM_OVERHEAD_BYTES = 40;

const sizeOf = ({ key, value }: Pick<StoredChange, "key" | "value">): number =>
  key.length + value.length + ITEM_OVERHEAD_BYTES;

const NO_VALUE = new Uint8Array();

const withoutValue = (change: StoredChange): StoredChange => ({ ...change, value: NO_VALUE });

type WireChanges = NonNullable<WatchResult["changes"]>;

/** What a result holds of each change, besides its kind, its key and its revision. */
interface ChangeFields {
  readonly withPositions: boolean;
  readonly withValues: boolean;
}

/** Returns the changes that one search finds after `position`, which the history must cover. */
export function changesAfter(
  history: History,
  position: number,
  prefixes: PrefixSet,
  { withPositions, withValues }: ChangeFields,
): WatchResult {
  const changes: WireChanges = [];
  let bytes = 0;
  const end = history.searchEnd(position, prefixes);
  for (const match of history.matching(position, prefixes, end)) {
    const shown = withValues ? match.changes : match.changes.map(withoutValue);
    for (const change of shown) bytes += sizeOf(change);
    if (changes.length > 0 && bytes > RESULT_BYTES_MAX)
      return { changes, cursor: history.cursorAt(match.position - 1), moreChanges: true };
    for (const { kind, key, value } of shown)
      changes.push({
        kind,
        key: textOf(key),
        revision: match.revision,
        value,
        position: withPositions ? match.position : 0,
      });
  }
  return { changes, cursor: history.cursorAt(end), ...(end < history.position && { moreChanges: true }) };
}

/** Returns the first page of a reset. */
export const firstPage = (keys: KvMachine, history: History, prefix: ByteString, withValues: boolean): WatchResult => ({
  reset: true,
  cursor: history.cursorAt(history.position),
  ...page(keys, { prefix, listed: "", withValues }, RESULT_BYTES_MAX),
});

/** Returns the reset of a watch of one key, which always fits one page. */
export function onlyPage(keys: KvMachine, history: History, key: ByteString, withValues: boolean): WatchResult {
  const stored = keys.get(key);
  const entries =
    stored === null
      ? []
      : [{ key: textOf(key), revision: stored.revision, value: withValues ? stored.value : NO_VALUE }];
  return { reset: true, cursor: history.cursorAt(history.position), entries };
}

export interface Listing {
  readonly prefix: ByteString;
  /** The position of the previous page, which the history must cover. */
  readonly position: number;
  /** The last key that was listed. */
  readonly listed: ByteString;
  readonly withValues: boolean;
  /** The size of the largest result that can be sent. */
  readonly messageBytesMax: number;
}

/**
 * Returns a further page of a reset. The page begins with the last change of each key that has changed since an earlier
 * page listed it. The next entries follow. The changes may take the whole message, but they do not count towards
 * `RESULT_BYTES_MAX`, so the listing advances even while listed keys keep being rewritten.
 */
export function nextPage(keys: KvMachine, history: History, listing: Listing): WatchResult {
  const { changes, bytes, end } = lastChanges(history, listing);
  const result = { changes, cursor: history.cursorAt(end) };
  // Entries show the current state, so they can be sent only together with all changes up to now.
  if (end < history.position) return { ...result, moreEntries: true };
  const bytesMax = Math.min(RESULT_BYTES_MAX, listing.messageBytesMax - bytes);
  return { ...result, ...page(keys, listing, bytesMax) };
}

function lastChanges(history: History, { prefix, position, listed, withValues, messageBytesMax }: Listing) {
  const last = new Map<ByteString, StoredChange & { readonly revision: number }>();
  let bytes = 0;
  const prefixes = new PrefixSet([prefix]);
  let end = history.searchEnd(position, prefixes);
  for (const { position: at, revision, changes } of history.matching(position, prefixes, end)) {
    // Skip the keys that have not been listed yet. A later page brings their current values.
    const known = (withValues ? changes : changes.map(withoutValue)).filter(({ key }) => key <= listed);
    let more = 0;
    for (const change of known) {
      const replaced = last.get(change.key);
      more += sizeOf(change) - (replaced === undefined ? 0 : sizeOf(replaced));
    }
    if (last.size > 0 && bytes + more > messageBytesMax) {
      end = at - 1;
      break;
    }
    bytes += more;
    for (const { kind, key, value } of known) {
      last.delete(key); // Keeps the changes in the order in which they happened.
      last.set(key, { kind, key, value, revision });
    }
  }
  return { changes: Array.from(last.values(), (change) => ({ ...change, key: textOf(change.key) })), bytes, end };
}

function page(
  keys: KvMachine,
  range: Pick<Listing, "prefix" | "listed" | "withValues">,
  bytesMax: number,
): WatchResult {
  const { prefix, listed: after, withValues } = range;
  const { items, more } = keys.list({ prefix, after, limit: PAGE_KEYS_MAX, withValues });
  const entries: NonNullable<WatchResult["entries"]> = [];
  let bytes = 0;
  for (const item of items) {
    bytes += sizeOf(item);
    if (bytes > bytesMax) return { entries, moreEntries: true };
    entries.push({ ...item, key: textOf(item.key) });
  }
  return { entries, moreEntries: more };
}
