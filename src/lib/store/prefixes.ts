/**
 * Lists, counts and deletes the keys of a prefix. A listing or a deletion handles a bounded number of keys in one call,
 * and a count does not visit each key.
 */

import type { CountKeys, Decoded, DeletePrefix, ListKeys, StoreResult } from "../wire/store-codec.ts";
import { type ByteString, textOf } from "./keys/bytes.ts";
import { PAGE_KEYS_MAX } from "./keys/format.ts";
import { checkedNameBytes, checkRange } from "./refusal.ts";
import type { KeyWrite, StoreState } from "./state.ts";
import { checkFence } from "./transactions.ts";

/**
 * The most keys, and the most bytes of keys, that one step of a deletion examines. The changes of a step then fit into
 * one result of a watch. All nodes must delete the same keys, so changing either number needs a new feature level.
 */
const STEP_KEYS_MAX = 1000;
const STEP_BYTES_MAX = 128 * 1024;

export function listKeys(state: StoreState, query: Decoded<ListKeys>, unloggedMs: number): StoreResult {
  checkRange("limit", query.limit, 0, PAGE_KEYS_MAX);
  const { items, more } = state.keys.list({
    prefix: checkedNameBytes("prefix", query.prefix, 0),
    after: checkedNameBytes("after", query.after, 0),
    limit: query.limit || PAGE_KEYS_MAX,
    withValues: !query.keysOnly,
  });
  const entries = items.map((item) => ({ ...item, key: textOf(item.key), ...state.lifetimeOf(item.key, unloggedMs) }));
  return { keys: { entries, more } };
}

export const countKeys = ({ keys }: StoreState, { prefix }: Decoded<CountKeys>): StoreResult => ({
  keyCount: keys.count(checkedNameBytes("prefix", prefix, 0)),
});

export function deletePrefix(state: StoreState, command: Decoded<DeletePrefix>, revision: number): StoreResult {
  if (command.fence !== null) checkFence(state, command.fence);
  const prefix = checkedNameBytes("prefix", command.prefix);
  const after = checkedNameBytes("after", command.after, 0);
  checkRange("beforeRevision", command.beforeRevision, 0, revision);
  const beforeRevision = command.beforeRevision || revision;
  const page = state.keys.list({ prefix, after, limit: STEP_KEYS_MAX, withValues: false });
  const writes: KeyWrite[] = [];
  let last: ByteString = "";
  let bytes = 0;
  for (const { key, revision: written } of page.items) {
    bytes += key.length;
    if (bytes > STEP_BYTES_MAX) break;
    last = key;
    if (written < beforeRevision) writes.push({ key, value: null, ttlMs: 0, lease: null });
  }
  state.write(writes, revision);
  const more = page.more || bytes > STEP_BYTES_MAX;
  return { deletion: { count: writes.length, more, after: more ? textOf(last) : "", beforeRevision } };
}
