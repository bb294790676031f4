/**
 * The layout of one key with its value in memory. The record has the bytes that it has in a snapshot (`snapshot.ts`),
 * so a snapshot and a restore copy it without encoding anything. Numbers are big-endian.
 *
 *     slot   = generation u32 | record
 *     record = length u32 | body
 *     body   = key length u16 | key | revision u64 | value length u32 | value
 */
import { isUtf8 } from "node:buffer";
import type { ByteString } from "./bytes.ts";
import { KEY_BYTES_MAX, type KvItem, VALUE_BYTES_MAX } from "./format.ts";

const RECORD_AT = 4;
const KEY_LENGTH_AT = 8;
const KEY_AT = 10;
/** The size of the revision and of the value's length, which lie between the key and the value. */
const MIDDLE_BYTES = 12;
/** After this many equal bytes, it is faster to make a string of the key and let V8 compare the rest. */
const COMPARED_BYTES_MAX = 64;
const HIGH = 2 ** 32;

/** The size of the slot that an item needs. */
export const bytesToStore = ({ key, value }: KvItem): number => KEY_AT + key.length + MIDDLE_BYTES + value.length;

export const bytesToStoreBody = (body: Uint8Array): number => KEY_LENGTH_AT + body.length;

const BODY_KEY_AT = KEY_AT - KEY_LENGTH_AT;
/** A revision is a safe integer exactly if its first 16 bits are below this. */
const REVISION_TOP_END = 2 ** 53 / 2 ** 48;

const orderOf = (a: ByteString, b: ByteString): number => (a < b ? -1 : Number(a !== b));

const u16At = (bytes: Uint8Array, at: number): number => ((bytes[at] ?? 0) << 8) | (bytes[at + 1] ?? 0);

/** Checks the body of a record. It creates no object for an ASCII key, because a restore checks millions. */
export function isValidBody(body: Uint8Array): boolean {
  const keyEnd = BODY_KEY_AT + u16At(body, 0);
  const valueAt = keyEnd + MIDDLE_BYTES;
  const valueBytes = u16At(body, valueAt - 4) * 0x10000 + u16At(body, valueAt - 2);
  if (keyEnd - BODY_KEY_AT > KEY_BYTES_MAX || valueBytes > VALUE_BYTES_MAX) return false;
  if (valueAt + valueBytes !== body.length || u16At(body, keyEnd) >= REVISION_TOP_END) return false;
  for (let at = BODY_KEY_AT; at < keyEnd; at += 1)
    if ((body[at] ?? 0) >= 0x80) return isUtf8(body.subarray(at, keyEnd));
  return true;
}

/** The size of the key and the value in a valid body. */
export const contentBytesOf = (body: Uint8Array): number => body.length - BODY_KEY_AT - MIDDLE_BYTES;

/** A view of a slot. It is valid only until the next change of its map, and so are the arrays that it returns. */
export class KeyRecord implements KvItem {
  readonly #page: Buffer;
  readonly #at: number;

  constructor(page: Buffer, at: number) {
    this.#page = page;
    this.#at = at;
  }

  /** The number of snapshots that had begun when the record was written. */
  get generation(): number {
    return this.#page.readUInt32BE(this.#at);
  }

  get key(): ByteString {
    return this.#page.toString("latin1", this.#at + KEY_AT, this.#keyEnd);
  }

  get revision(): number {
    const at = this.#keyEnd;
    return this.#page.readUInt32BE(at) * HIGH + this.#page.readUInt32BE(at + 4);
  }

  get value(): Uint8Array {
    return this.#viewFrom(this.#keyEnd + MIDDLE_BYTES);
  }

  /** The same as `value.length`, without the cost of a view. */
  get valueBytes(): number {
    return this.#page.readUInt32BE(this.#keyEnd + MIDDLE_BYTES - 4);
  }

  /** The record as a snapshot holds it. */
  get encoded(): Uint8Array {
    return this.#viewFrom(this.#at + RECORD_AT);
  }

  /**
   * Returns a negative number if the record's key is lower than `key`, 0 if they are equal, and
   * otherwise a positive number.
   */
  compare(key: ByteString): number {
    const page = this.#page;
    const start = this.#at + KEY_AT;
    const length = this.#keyEnd - start;
    for (let place = 0; place < length && place < key.length; place += 1) {
      const difference = (page[start + place] ?? 0) - key.charCodeAt(place);
      if (difference !== 0) return difference;
      if (place === COMPARED_BYTES_MAX) return orderOf(this.key, key);
    }
    return length - key.length;
  }

  /** Whether the record's key is lower than the key in `body`. */
  isBelow(body: Uint8Array): boolean {
    const start = this.#at + KEY_AT;
    const length = this.#keyEnd - start;
    const otherLength = u16At(body, 0);
    for (let place = 0; place < length && place < otherLength; place += 1) {
      const difference = (this.#page[start + place] ?? 0) - (body[BODY_KEY_AT + place] ?? 0);
      if (difference !== 0) return difference < 0;
    }
    return length < otherLength;
  }

  /** Writes an encoded body into the slot, which must have at least `bytesToStoreBody(body)` bytes. */
  writeBody(body: Uint8Array, generation: number): void {
    const page = this.#page;
    page.set(body, page.writeUInt32BE(body.length, page.writeUInt32BE(generation, this.#at)));
  }

  /** Writes `item` into the slot, which must have at least `bytesToStore(item)` bytes. */
  write(item: KvItem, generation: number): void {
    const { key, revision, value } = item;
    const page = this.#page;
    let at = page.writeUInt32BE(generation, this.#at);
    at = page.writeUInt32BE(bytesToStore(item) - KEY_LENGTH_AT, at);
    at = page.writeUInt16BE(key.length, at);
    for (let place = 0; place < key.length; place += 1) page[at++] = key.charCodeAt(place);
    at = page.writeUInt32BE(Math.floor(revision / HIGH), at);
    at = page.writeUInt32BE(revision >>> 0, at);
    page.set(value, page.writeUInt32BE(value.length, at));
  }

  get #keyEnd(): number {
    return this.#at + KEY_AT + u16At(this.#page, this.#at + KEY_LENGTH_AT);
  }

  #viewFrom(start: number): Uint8Array {
    const end = this.#at + KEY_LENGTH_AT + this.#page.readUInt32BE(this.#at + RECORD_AT);
    return new Uint8Array(this.#page.buffer, start, end - start);
  }
}
