/**
 * Reads and writes the binary formats of the key-value store.
 *
 * Reading never throws. A read past the end returns zeros or empty bytes and marks the reader as invalid, so the caller
 * checks `finished` once at the end.
 *
 * Numbers are unsigned and big-endian, and a u64 must be a safe integer. Keys are UTF-8 and are held as byte strings,
 * with one character per byte. Byte strings compare in byte order, which is the same on every host and in every
 * language.
 */
import { isUtf8 } from "node:buffer";

/** The UTF-8 bytes of a key, each as one character from U+0000 to U+00FF. */
export type ByteString = string;

/** Most keys are ASCII, and are their own byte strings. */
const isAscii = (text: string): boolean => !/[\u0080-\uffff]/.test(text);

export const byteStringOf = (text: string): ByteString =>
  isAscii(text) ? text : Buffer.from(text, "utf8").toString("latin1");
export const textOf = (key: ByteString): string => (isAscii(key) ? key : Buffer.from(key, "latin1").toString("utf8"));

const HIGH = 2 ** 32;

/** This is enough for every result that holds no value. */
const INITIAL_CAPACITY_BYTES = 32;

export class ByteWriter {
  #bytes: Buffer;
  #length = 0;

  /** If `bytesExpected` is large enough, the buffer is never reallocated. */
  constructor(bytesExpected = INITIAL_CAPACITY_BYTES) {
    this.#bytes = Buffer.allocUnsafe(bytesExpected);
  }

  get length(): number {
    return this.#length;
  }

  u8(value: number): this {
    const at = this.#grow(1);
    this.#bytes[at] = value;
    return this;
  }

  u16(value: number): this {
    const at = this.#grow(2);
    this.#bytes.writeUInt16BE(value, at);
    return this;
  }

  u32(value: number): this {
    const at = this.#grow(4);
    this.#bytes.writeUInt32BE(value, at);
    return this;
  }

  /** @throws RangeError if `value` is not a safe unsigned integer, so that a bug is never written as another number. */
  u64(value: number): this {
    if (!Number.isSafeInteger(value) || value < 0) throw new RangeError(`${value} is not a safe unsigned integer`);
    return this.u32(Math.floor(value / HIGH)).u32(value % HIGH);
  }

  /** Writes a u16 length, then the bytes. */
  key(key: ByteString): this {
    this.u16(key.length);
    const at = this.#grow(key.length);
    this.#bytes.write(key, at, "latin1");
    return this;
  }

  /** Writes a u32 length, then the bytes. */
  value(value: Uint8Array): this {
    return this.u32(value.length).raw(value);
  }

  raw(bytes: Uint8Array): this {
    const at = this.#grow(bytes.length);
    this.#bytes.set(bytes, at);
    return this;
  }

  /** Returns everything that was written. The writer must not be used afterwards. */
  bytes(): Uint8Array {
    return this.#length === this.#bytes.length ? this.#bytes : this.#bytes.subarray(0, this.#length);
  }

  /** Reserves `count` bytes and returns their offset. */
  #grow(count: number): number {
    const at = this.#length;
    this.#length += count;
    if (this.#length > this.#bytes.length) {
      const larger = Buffer.allocUnsafe(Math.max(this.#length, 2 * this.#bytes.length));
      this.#bytes.copy(larger, 0, 0, at);
      this.#bytes = larger;
    }
    return at;
  }
}

/** A scratch buffer for keys. Creating a view of each command just to decode its key would cost more than the copy. */
const keyBytes = Buffer.alloc(2 ** 16);

export class ByteReader {
  readonly #bytes: Uint8Array;
  #at = 0;
  #isValid = true;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  /** True if every read was valid and no bytes are left. */
  get finished(): boolean {
    return this.#isValid && this.#at === this.#bytes.length;
  }

  u8(): number {
    return this.#has(1) ? this.#byte(this.#at++) : 0;
  }

  u16(): number {
    if (!this.#has(2)) return 0;
    this.#at += 2;
    return this.#byte(this.#at - 2) * 0x100 + this.#byte(this.#at - 1);
  }

  u32(): number {
    if (!this.#has(4)) return 0;
    const high = this.u16();
    return high * 0x10000 + this.u16();
  }

  u64(): number {
    const value = this.u32() * HIGH + this.u32();
    if (Number.isSafeInteger(value)) return value;
    this.#isValid = false;
    return 0;
  }

  /** Reads a boolean. Only 0 and 1 are valid, so that each value has one encoding. */
  flag(): boolean {
    const value = this.u8();
    if (value > 1) this.#isValid = false;
    return value === 1;
  }

  /** Reads a key of at most `bytesMax` bytes of valid UTF-8. */
  key(bytesMax: number): ByteString {
    const length = this.u16();
    if (length > bytesMax) this.#isValid = false;
    if (!this.#isValid || !this.#has(length)) return "";
    let hasOnlyAscii = true;
    for (let place = 0; place < length; place += 1) {
      const byte = this.#byte(this.#at + place);
      keyBytes[place] = byte;
      if (byte >= 0x80) hasOnlyAscii = false;
    }
    this.#at += length;
    if (!hasOnlyAscii && !isUtf8(keyBytes.subarray(0, length))) this.#isValid = false;
    return keyBytes.toString("latin1", 0, length);
  }

  /** Reads a value into its own ArrayBuffer, which users of the library may transfer to another thread. */
  value(bytesMax: number): Uint8Array {
    return new Uint8Array(this.view(bytesMax));
  }

  /** Reads a value as a view of the input. A caller that keeps the value must copy it. */
  view(bytesMax: number): Uint8Array {
    const length = this.u32();
    if (!this.#has(length)) return new Uint8Array();
    if (length > bytesMax) this.#isValid = false;
    this.#at += length;
    return new Uint8Array(this.#bytes.buffer, this.#bytes.byteOffset + this.#at - length, length);
  }

  /** Returns whether `count` more bytes are available, and marks the reader as invalid if not. */
  #has(count: number): boolean {
    if (count <= this.#bytes.length - this.#at) return true;
    this.#isValid = false;
    return false;
  }

  #byte(at: number): number {
    return this.#bytes[at] ?? 0;
  }
}
