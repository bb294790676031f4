/**
 * The entries that clients receive. Their methods are not enumerable, so an entry compares, clones
 * and prints as plain data.
 */

import { invalidOption } from "../../errors.ts";
import { jsonOrUndefined } from "../../platform/json.ts";

/** Reads a value that was stored as text. */
export interface ValueText {
  /** Returns the value, decoded as UTF-8. */
  string(): string;
  /**
   * Parses the value as JSON.
   * @throws SyntaxError
   */
  json<Parsed = unknown>(): Parsed;
}

/** A key with its value, as plain data. */
export interface KvEntry {
  readonly key: string;
  readonly revision: number;
  readonly value: Uint8Array;
}

/**
 * An entry that was read from the store.
 * @example
 * const limit = (await graft.kv.get("config/limit"))?.json<number>() ?? 10;
 */
export interface StoredEntry extends KvEntry, ValueText {}

/** An entry with its TTL, and whether it is ephemeral. @internal */
export interface EntryWithTtl extends KvEntry {
  /** What is left of the TTL, or 0 if there is none. */
  readonly ttlMs?: number;
  readonly ephemeral?: boolean;
}

export function withValueText<Data extends { readonly value: Uint8Array }>(data: Data): Data & ValueText {
  const { buffer, byteOffset, length } = data.value;
  // JavaScript callers pass these arguments as they would to the `toString` of a Buffer.
  const string = (encoding?: unknown, start?: number, end?: number): string =>
    Buffer.from(buffer, byteOffset, length).toString(checkedEncoding(encoding ?? "utf8"), start, end);
  // A Uint8Array would otherwise appear in a template string as "104,105".
  Object.defineProperty(data.value, "toString", { value: string });
  Object.defineProperty(data, "string", { value: string });
  return Object.defineProperty(data, "json", { value: () => parsed(string()) }) as Data & ValueText;
}

/** The error of `JSON.parse` quotes the text, which may be a secret. */
function parsed(text: string): unknown {
  const value = jsonOrUndefined(text);
  if (value === undefined) throw new SyntaxError("The stored value is not valid JSON");
  return value;
}

function checkedEncoding(encoding: unknown): BufferEncoding {
  if (typeof encoding === "string" && Buffer.isEncoding(encoding)) return encoding;
  throw invalidOption("encoding", encoding, 'an encoding of Buffer, such as "utf8", "base64" or "hex"');
}

export const entryOf = (key: string, revision: number, value: Uint8Array): StoredEntry =>
  withValueText({ key, revision, value });
