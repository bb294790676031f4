/**
 * Answers the queries of watches from the store's history (`Watch` in proto/store.proto).
 *
 * Invariant: a result holds every change of the prefix between the query's cursor and its own, or is a reset.
 */
import { type ByteString, textOf } from "../kv/bytes.ts";
import { PAGE_KEYS_MAX } from "../kv/format.ts";
import type { KvMachine } from "../kv/state-machine.ts";
import type { WatchResult } from "../wire/store-codec.ts";
import type { History } from "./history.ts";

/** Together with a page of keys, this fits the smallest message size that a node accepts from its NATS server. */
const CHANGES_BYTES_MAX = 256 * 1024;
const CHANGES_BESIDE_PAGE_BYTES_MAX = 32 * 1024;
const CHANGE_OVERHEAD_BYTES = 32;

export interface WatchRequest {
  readonly prefix: ByteString;
  /** The position of the query's cursor, or null if it has no usable cursor. */
  readonly position: number | null;
  /** The last key that was listed, while the client is still receiving the entries of a reset. Otherwise null. */
  readonly listed: ByteString | null;
}

export function watchResult(
  keys: KvMachine,
  history: History,
  { prefix, position, listed }: WatchRequest,
): WatchResult {
  if (position === null || !history.covers(position))
    return { reset: true, cursor: history.cursorAt(history.position), ...page(keys, prefix, "") };
  const { changes, bytes, end } = changesAfter(history, prefix, position);
  const result = { changes, cursor: history.cursorAt(end) };
  if (listed === null) return result;
  // Entries show the current state, so they can be sent only together with all changes up to now.
  const canList = end === history.position && bytes <= CHANGES_BESIDE_PAGE_BYTES_MAX;
  return canList ? { ...result, ...page(keys, prefix, listed) } : { ...result, moreEntries: true };
}

function changesAfter(history: History, prefix: ByteString, position: number) {
  const changes: NonNullable<WatchResult["changes"]> = [];
  let bytes = 0;
  let end = position;
  for (const { revision, changes: all } of history.after(position)) {
    const matching = all.filter(({ key }) => key.startsWith(prefix));
    const more = matching.reduce((sum, { key, value }) => sum + key.length + value.length + CHANGE_OVERHEAD_BYTES, 0);
    if (changes.length > 0 && bytes + more > CHANGES_BYTES_MAX) break;
    for (const { kind, key, value } of matching) changes.push({ kind, key: textOf(key), revision, value });
    bytes += more;
    end += 1;
  }
  return { changes, bytes, end };
}

function page(keys: KvMachine, prefix: ByteString, after: ByteString): WatchResult {
  const { items, more } = keys.list({ prefix, after, limit: PAGE_KEYS_MAX, withValues: true });
  return { entries: items.map((item) => ({ ...item, key: textOf(item.key) })), moreEntries: more };
}
