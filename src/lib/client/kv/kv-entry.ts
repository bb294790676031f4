/**
 * The entries that clients receive. Their methods are not enumerable, so an entry compares, clones
 * and prints as plain data.
 */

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

/** An entry with what ends it. An old leader does not report that. @internal */
export interface EntryWithTtl extends KvEntry {
  /** What is left of the TTL, or 0 if there is none. */
  readonly ttlMs?: number;
  readonly ephemeral?: boolean;
}

export function withValueText<Data extends { readonly value: Uint8Array }>(data: Data): Data & ValueText {
  const { buffer, byteOffset, length } = data.value;
  const string = (): string => Buffer.from(buffer, byteOffset, length).toString();
  // A Uint8Array would otherwise appear in a template string as "104,105".
  Object.defineProperty(data.value, "toString", { value: string });
  Object.defineProperty(data, "string", { value: string });
  return Object.defineProperty(data, "json", { value: () => JSON.parse(string()) }) as Data & ValueText;
}

export const entryOf = (key: string, revision: number, value: Uint8Array): StoredEntry =>
  withValueText({ key, revision, value });
