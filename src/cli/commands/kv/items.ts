/** The JSON form of a key and its value, which `kv get`, `kv list` and `kv watch` print. */
import { isUtf8 } from "node:buffer";
import type { KvStoreItem } from "./environment.ts";

/** UTF-8 text is returned as `value`, and any other bytes as `valueBase64`. */
export function jsonItem({ key, revision, value, ttlMs, ephemeral }: KvStoreItem): object {
  const bytes = Buffer.from(value);
  const content = isUtf8(bytes) ? { value: bytes.toString("utf8") } : { valueBase64: bytes.toString("base64") };
  return { key, revision, ...content, ...(ttlMs ? { ttlMs } : {}), ...(ephemeral && { ephemeral }) };
}

/** `ttlMs: null` tells `kv import` that the key has no TTL. An export of an older version leaves that open. */
export const listedItem = (item: KvStoreItem): object => ({
  ...jsonItem(item),
  ...(item.ttlMs === 0 && { ttlMs: null }),
});
