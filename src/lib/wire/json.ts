/** Reads the messages and files that hold one JSON object. */
import { jsonOrUndefined } from "../platform/json.ts";

/** Parses a JSON message. Returns null if `bytes` are too long or are not a JSON object, and never throws. */
export function objectIn(
  bytes: Uint8Array,
  bytesMax = Number.POSITIVE_INFINITY,
): Readonly<Record<string, unknown>> | null {
  if (bytes.length > bytesMax) return null;
  const value = jsonOrUndefined(new TextDecoder().decode(bytes));
  return typeof value === "object" && value !== null ? { ...value } : null;
}
