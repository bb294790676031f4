/**
 * That a node listens to clients: said to all when it begins (`events`), and to whoever asks (`whoListens`). Law: what is no such
 * word, or names nobody, says nothing.
 */
import { objectIn } from "./json.ts";
import { isName } from "./names.ts";

/** More than it takes. */
const BYTES_MAX = 1024;

export const encodeListensEvent = (node: string): Uint8Array =>
  new TextEncoder().encode(JSON.stringify({ type: "listens", node }));

/** Who listens. null: `bytes` say something else. */
export function listenerIn(bytes: Uint8Array): string | null {
  const { type, node } = objectIn(bytes, BYTES_MAX) ?? {};
  return type === "listens" && isName(node) ? node : null;
}
