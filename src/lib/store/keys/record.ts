/**
 * The layout of one key with its value in memory. The record has the bytes that it has in a snapshot (`snapshot.ts`), so a snapshot
 * copies it without encoding anything. Numbers are big-endian.
 *
 *     slot   = generation u32 | record
 *     record = length u32 | key length u16 | key | revision u64 | value length u32 | value
 */
import type { ByteString } from "./bytes.ts";
import type { KvItem } from "./format.ts";

const RECORD_AT = 4;
const KEY_LENGTH_AT = 8;
const KEY_AT = 10;
/** The revision and the length of the value, which lie between the key and the value. */
const MIDDLE_BYTES = 12;
const HIGH = 2 ** 32;

/** The size of the slot that an item needs. */
export const bytesToStore = ({ key, value }: KvItem): number => KEY_AT + key.length + MIDDLE_BYTES + value.length;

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

  /** The record as a snapshot holds it. */
  get encoded(): Uint8Array {
    return this.#viewFrom(this.#at + RECORD_AT);
  }

  /** Returns a negative number if the record's key is lower than `key`, 0 if they are equal, and otherwise a positive number. */
  compare(key: ByteString): number {
    const page = this.#page;
    const start = this.#at + KEY_AT;
    const length = this.#keyEnd - start;
    for (let place = 0; place < length && place < key.length; place += 1) {
      const difference = (page[start + place] ?? 0) - key.charCodeAt(place);
      if (difference !== 0) return difference;
    }
    return length - key.length;
  }

  /** The slot must have `bytesToStore(item)` bytes or more. */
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
    const at = this.#at + KEY_LENGTH_AT;
    return this.#at + KEY_AT + (((this.#page[at] ?? 0) << 8) | (this.#page[at + 1] ?? 0));
  }

  #viewFrom(start: number): Uint8Array {
    const end = this.#at + KEY_LENGTH_AT + this.#page.readUInt32BE(this.#at + RECORD_AT);
    return new Uint8Array(this.#page.buffer, start, end - start);
  }
}
