/**
 * The compact format: the commands, queries and results for plain keys.
 *
 * Each value has exactly one encoding. Decoders never throw, and return null for invalid input. A released number never
 * changes its meaning. A feature that an older node must not ignore needs a new kind or a new version.
 *
 *     command = version u8 = 1 | kind u8 | body            query = likewise
 *        put      1   key | value
 *        delete   2   key
 *        cas      3   key | expectation | value            get    16   key
 *        cad      4   key | expectation                    list   17   prefix | after | limit u16 | with values u8
 *        expectation = 0 (the key is absent)
 *                    | 1, revision u64
 *                    | 2, value
 *
 *     result  = version u8 = 1 | status u8 | body
 *        written  1   revision u64          put, cas: the new revision; delete, cad: the deleted one, or 0 if absent
 *        conflict 2   revision u64          cas or cad changed nothing; the current revision, or 0 if absent
 *        invalid  3                         the command was not understood, and changed nothing
 *        found    4   revision u64 | value
 *        absent   5
 *        page     6   more u8 | count u16 | count x (key | revision u64 | value)
 *        full     7   bytes u64 | allowed u64      the store would exceed its quota;
 *                                                  a plain `propose` gets `invalid`
 *                                                  `allowed` 0: the memory alarm is raised,
 *                                                  and `bytes` is the refused growth
 *
 *     key, prefix, after = length u16 | UTF-8; a key has 1 to 1024 bytes, the others 0 to 1024
 *     value              = length u32 | bytes, at most 250 KiB
 *
 * Numbers are big-endian. Nothing may follow the body. A page is sorted by key bytes, and its values are empty unless
 * requested.
 */
import { type ByteString, KvReader, KvWriter } from "./bytes.ts";

export const KEY_BYTES_MAX = 1024;
export const VALUE_BYTES_MAX = 250 * 1024;
export const PAGE_KEYS_MAX = 1000;

/** A condition on a key. */
export type Expectation<Value = Uint8Array> =
  | { readonly type: "absent" }
  | { readonly type: "revision"; readonly revision: number }
  | { readonly type: "value"; readonly value: Value };

export type KvCommand =
  | { readonly type: "put"; readonly key: ByteString; readonly value: Uint8Array }
  | { readonly type: "delete"; readonly key: ByteString }
  | {
      readonly type: "cas";
      readonly key: ByteString;
      readonly expectation: Expectation;
      readonly value: Uint8Array;
    }
  /** Compare and delete. */
  | { readonly type: "cad"; readonly key: ByteString; readonly expectation: Expectation };

export type KvQuery =
  | { readonly type: "get"; readonly key: ByteString }
  | {
      readonly type: "list";
      readonly prefix: ByteString;
      /** Only keys after this one are listed. An empty string starts at the first key. */
      readonly after: ByteString;
      /** From 1 to PAGE_KEYS_MAX. A page with fewer keys is not necessarily the last one; see `more`. */
      readonly limit: number;
      readonly withValues: boolean;
    };

export interface KvItem {
  readonly key: ByteString;
  /** The index of the log entry that last wrote the key. */
  readonly revision: number;
  readonly value: Uint8Array;
}

export type KvResult =
  | { readonly type: "written"; readonly revision: number }
  | { readonly type: "conflict"; readonly revision: number }
  | { readonly type: "invalid" }
  | { readonly type: "found"; readonly revision: number; readonly value: Uint8Array }
  | { readonly type: "absent" }
  | { readonly type: "page"; readonly more: boolean; readonly items: readonly KvItem[] }
  | { readonly type: "full"; readonly bytes: number; readonly allowed: number };

const VERSION = 1;
const KIND = { put: 1, delete: 2, cas: 3, cad: 4, get: 16, list: 17 } as const;
const STATUS = { written: 1, conflict: 2, invalid: 3, found: 4, absent: 5, page: 6, full: 7 } as const;
const EXPECTATION = { absent: 0, revision: 1, value: 2 } as const;

/** The version, the kind, and the lengths of the key and the value. */
const PUT_HEADER_BYTES = 8;

export function encodeCommand(command: KvCommand): Uint8Array {
  const valueBytes = "value" in command ? command.value.length : 0;
  const writer = new KvWriter(PUT_HEADER_BYTES + command.key.length + valueBytes);
  writer.u8(VERSION).u8(KIND[command.type]).key(command.key);
  if (command.type === "cas" || command.type === "cad") putExpectation(writer, command.expectation);
  if (command.type === "put" || command.type === "cas") writer.value(command.value);
  return writer.bytes();
}

function putExpectation(writer: KvWriter, expectation: Expectation): void {
  writer.u8(EXPECTATION[expectation.type]);
  if (expectation.type === "revision") writer.u64(expectation.revision);
  if (expectation.type === "value") writer.value(expectation.value);
}

/** Returns null if the command is unknown to this version or exceeds a limit. Values are views of `bytes`. */
export function decodeCommand(bytes: Uint8Array): KvCommand | null {
  const reader = new KvReader(bytes);
  if (reader.u8() !== VERSION) return null;
  const command = commandBody(reader, reader.u8());
  return command !== null && command.key !== "" && reader.finished ? command : null;
}

function commandBody(reader: KvReader, kind: number): KvCommand | null {
  const key = reader.key(KEY_BYTES_MAX);
  switch (kind) {
    case KIND.put:
      return { type: "put", key, value: reader.valueView(VALUE_BYTES_MAX) };
    case KIND.delete:
      return { type: "delete", key };
    case KIND.cas: {
      const expectation = readExpectation(reader);
      return expectation && { type: "cas", key, expectation, value: reader.valueView(VALUE_BYTES_MAX) };
    }
    case KIND.cad: {
      const expectation = readExpectation(reader);
      return expectation && { type: "cad", key, expectation };
    }
    default:
      return null;
  }
}

function readExpectation(reader: KvReader): Expectation | null {
  switch (reader.u8()) {
    case EXPECTATION.absent:
      return { type: "absent" };
    case EXPECTATION.revision:
      return { type: "revision", revision: reader.u64() };
    case EXPECTATION.value:
      return { type: "value", value: reader.valueView(VALUE_BYTES_MAX) };
    default:
      return null;
  }
}

export function encodeQuery(query: KvQuery): Uint8Array {
  const writer = new KvWriter().u8(VERSION).u8(KIND[query.type]);
  if (query.type === "get") return writer.key(query.key).bytes();
  const { prefix, after, limit, withValues } = query;
  return writer
    .key(prefix)
    .key(after)
    .u16(limit)
    .u8(withValues ? 1 : 0)
    .bytes();
}

export function decodeQuery(bytes: Uint8Array): KvQuery | null {
  const reader = new KvReader(bytes);
  if (reader.u8() !== VERSION) return null;
  const query = queryBody(reader, reader.u8());
  return reader.finished ? query : null;
}

function queryBody(reader: KvReader, kind: number): KvQuery | null {
  if (kind === KIND.get) {
    const key = reader.key(KEY_BYTES_MAX);
    return key === "" ? null : { type: "get", key };
  }
  if (kind !== KIND.list) return null;
  const prefix = reader.key(KEY_BYTES_MAX);
  const after = reader.key(KEY_BYTES_MAX);
  const limit = reader.u16();
  const withValues = reader.flag();
  return limit >= 1 && limit <= PAGE_KEYS_MAX ? { type: "list", prefix, after, limit, withValues } : null;
}

const REVISION_RESULT_BYTES = 10;

export function encodeResult(result: KvResult): Uint8Array {
  const valueBytes = result.type === "found" ? Uint32Array.BYTES_PER_ELEMENT + result.value.length : 0;
  const writer = new KvWriter(REVISION_RESULT_BYTES + valueBytes).u8(VERSION).u8(STATUS[result.type]);
  if (result.type === "written" || result.type === "conflict") writer.u64(result.revision);
  if (result.type === "found") writer.u64(result.revision).value(result.value);
  if (result.type === "full") writer.u64(result.bytes).u64(result.allowed);
  if (result.type === "page") {
    writer.u8(result.more ? 1 : 0).u16(result.items.length);
    for (const item of result.items) putItem(writer, item);
  }
  return writer.bytes();
}

export function decodeResult(bytes: Uint8Array): KvResult | null {
  const reader = new KvReader(bytes);
  if (reader.u8() !== VERSION) return null;
  const result = resultBody(reader, reader.u8());
  return reader.finished ? result : null;
}

function resultBody(reader: KvReader, status: number): KvResult | null {
  switch (status) {
    case STATUS.written:
      return { type: "written", revision: reader.u64() };
    case STATUS.conflict:
      return { type: "conflict", revision: reader.u64() };
    case STATUS.invalid:
      return { type: "invalid" };
    case STATUS.found:
      return { type: "found", revision: reader.u64(), value: reader.value(VALUE_BYTES_MAX) };
    case STATUS.absent:
      return { type: "absent" };
    case STATUS.page:
      return readPage(reader);
    case STATUS.full:
      return { type: "full", bytes: reader.u64(), allowed: reader.u64() };
    default:
      return null;
  }
}

function readPage(reader: KvReader): KvResult | null {
  const more = reader.flag();
  const count = reader.u16();
  if (count > PAGE_KEYS_MAX) return null;
  return { type: "page", more, items: Array.from({ length: count }, () => readItem(reader)) };
}

export const putItem = (writer: KvWriter, { key, revision, value }: KvItem): KvWriter =>
  writer.key(key).u64(revision).value(value);

const readItem = (reader: KvReader): KvItem => ({
  key: reader.key(KEY_BYTES_MAX),
  revision: reader.u64(),
  value: reader.value(VALUE_BYTES_MAX),
});

export const isFullResult = (result: Uint8Array): boolean => result[1] === STATUS.full;
