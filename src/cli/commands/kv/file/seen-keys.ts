/**
 * Finds the keys that a file has twice, without holding keys or values in memory. It is a hash table with open
 * addressing, whose slots hold 96 bits of the key's SHA-256, a checksum of the value and the TTL, and the line.
 */
import { createHash } from "node:crypto";
import { crc32 } from "node:zlib";
import type { ImportEntry } from "./formats.ts";

const HASH_WORDS = 3;
const CHECKSUM = 3;
/** The line is 0 in a free slot. */
const LINE = 4;
const SLOT_WORDS = 5;
const LOAD_MAX = 0.75;

export class SeenKeys {
  size = 0;
  #table = new Uint32Array(1024 * SLOT_WORDS);
  readonly #slot = new Uint32Array(SLOT_WORDS);

  /**
   * Returns null for a new key. Otherwise it says where the key was seen first, and whether its
   * value and TTL were the same.
   */
  add({ key, value, ttlMs }: ImportEntry, line: number): { readonly line: number; readonly isSame: boolean } | null {
    const slot = this.#slot;
    const hash = createHash("sha256").update(key).digest();
    for (let word = 0; word < HASH_WORDS; word++) slot[word] = hash.readUInt32LE(4 * word);
    slot[CHECKSUM] = crc32(`;${ttlMs}`, crc32(value));
    slot[LINE] = Math.min(line, 2 ** 32 - 1);
    const at = this.#find(slot);
    const earlier = this.#table[at + LINE] ?? 0;
    if (earlier !== 0) return { line: earlier, isSame: this.#table[at + CHECKSUM] === slot[CHECKSUM] };
    this.#table.set(slot, at);
    if (++this.size * SLOT_WORDS > LOAD_MAX * this.#table.length) this.#grow();
    return null;
  }

  /** Returns the position of the slot with this hash, or else of the free slot for it. */
  #find([first = 0, second, third]: Uint32Array): number {
    const table = this.#table;
    for (let at = (first * SLOT_WORDS) % table.length; ; at = (at + SLOT_WORDS) % table.length)
      if (table[at + LINE] === 0 || (table[at] === first && table[at + 1] === second && table[at + 2] === third))
        return at;
  }

  #grow(): void {
    const old = this.#table;
    this.#table = new Uint32Array(2 * old.length);
    for (let at = 0; at < old.length; at += SLOT_WORDS) {
      if (old[at + LINE] === 0) continue;
      const slot = old.subarray(at, at + SLOT_WORDS);
      this.#table.set(slot, this.#find(slot));
    }
  }
}
