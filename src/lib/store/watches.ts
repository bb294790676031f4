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

/**
 * A result holds this much, or one step if that is larger. Either fits the smallest message size that a node accepts from its
 * NATS server.
 */
const RESULT_BYTES_MAX = 256 * 1024;
const ITEM_OVERHEAD_BYTES = 32;

const sizeOf = ({ key, value }: { readonly key: ByteString; readonly value: Uint8Array }): number =>
  key.length + value.length + ITEM_OVERHEAD_BYTES;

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
    return { reset: true, cursor: history.cursorAt(history.position), ...page(keys, prefix, "", RESULT_BYTES_MAX) };
  // The keys that have not been listed yet come with their current values later.
  const isWatched = (key: ByteString): boolean => key.startsWith(prefix) && (listed === null || key <= listed);
  const { changes, bytes, end } = changesAfter(history, position, isWatched);
  const result = { changes, cursor: history.cursorAt(end) };
  if (listed === null) return result;
  // Entries show the current state, so they can be sent only together with all changes up to now.
  if (end < history.position) return { ...result, moreEntries: true };
  return { ...result, ...page(keys, prefix, listed, RESULT_BYTES_MAX - bytes) };
}

function changesAfter(history: History, position: number, isWatched: (key: ByteString) => boolean) {
  const changes: NonNullable<WatchResult["changes"]> = [];
  let bytes = 0;
  let end = position;
  for (const { revision, changes: all } of history.after(position)) {
    const matching = all.filter(({ key }) => isWatched(key));
    const more = matching.reduce((sum, change) => sum + sizeOf(change), 0);
    if (changes.length > 0 && bytes + more > RESULT_BYTES_MAX) break;
    for (const { kind, key, value } of matching) changes.push({ kind, key: textOf(key), revision, value });
    bytes += more;
    end += 1;
  }
  return { changes, bytes, end };
}

function page(keys: KvMachine, prefix: ByteString, after: ByteString, bytesMax: number): WatchResult {
  const { items, more } = keys.list({ prefix, after, limit: PAGE_KEYS_MAX, withValues: true });
  const entries: NonNullable<WatchResult["entries"]> = [];
  let bytes = 0;
  for (const item of items) {
    bytes += sizeOf(item);
    if (bytes > bytesMax) return { entries, moreEntries: true };
    entries.push({ ...item, key: textOf(item.key) });
  }
  return { entries, moreEntries: more };
}
