/** The JSON form of a key and its value, which `kv get`, `kv list` and `kv watch` print. */
import { isUtf8 } from "node:buffer";
import type { KvStoreItem } from "./kv-environment.ts";

/** UTF-8 text is returned as `value`, and any other bytes as `valueBase64`. */
export function jsonItem({ key, revision, value }: KvStoreItem): object {
  const bytes = Buffer.from(value);
  return isUtf8(bytes)
    ? { key, revision, value: bytes.toString("utf8") }
    : { key, revision, valueBase64: bytes.toString("base64") };
}
