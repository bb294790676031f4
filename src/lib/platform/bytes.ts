/**
 * Reads and writes the numbers and texts of binary formats, and checks every number and length. Numbers are unsigned,
 * and little-endian unless another order is given.
 *
 * Only safe integers are accepted. Writing any other number is a bug and throws RangeError. Reading one throws
 * `MalformedBytes`, which the caller reports as damage.
 */
import { isUtf8 } from "node:buffer";

/** The bytes are not a valid encoding of the expected value. */
export class MalformedBytes extends Error {}

type ByteOrder = "LE" | "BE";

const HIGH = 2 ** 32;
const TEXT_BYTES_MAX = 0xffff;

export class ByteWriter {
  readonly #isBigEndian: boolean;
  #buffer: Buffer;
  #length = 0;

  /** `buffer` is replaced if it turns out too small. */
  constructor(buffer: Buffer = Buffer.alloc(256), order: ByteOrder = "LE") {
    this.#buffer = buffer;
    this.#isBigEndian = order === "BE";
  }

  /**
   * Starts again in the same memory, which invalidates earlier results of `bytes`. Frees memory beyond `keepBytesMax`.
   */
  reset(keepBytesMax: number): void {
    this.#length = 0;
    if (this.#buffer.length > keepBytesMax) this.#buffer = Buffer.alloc(keepBytesMax);
  }

  get length(): number {
    return this.#length;
  }

  u8(value: number): this {
    return this.#number(value, 1);
  }

  u16(value: number): this {
    return this.#number(value, 2);
  }

  u32(value: number): this {
    return this.#number(value, 4);
  }

  u64(value: number): this {
    checkU64(value);
    const high = Math.floor(value / HIGH);
    return this.#isBigEndian ? this.u32(high).u32(value % HIGH) : this.u32(value % HIGH).u32(high);
  }

  /** Writes a u16 length, then the encoded text. */
  text(value: string, encoding: "utf8" | "latin1" = "utf8"): this {
    const length = encoding === "utf8" ? Buffer.byteLength(value) : value.length;
    if (length > TEXT_BYTES_MAX) throw new RangeError(`a text of ${length} bytes is too long to store`);
    const at = this.u16(length).#grow(length);
    this.#buffer.write(value, at, encoding);
    return this;
  }

  raw(bytes: Uint8Array): this {
    const at = this.#grow(bytes.length);
    this.#buffer.set(bytes, at);
    return this;
  }

  zeros(count: number): void {
    const at = this.#grow(count);
    this.#buffer.fill(0, at, at + count);
  }

  /** Overwrites the u32 at `at`. This fills in a length that was unknown when its field was written. */
  patchU32(value: number, at: number): void {
    this.#write(value, at, 4);
  }

  /** Returns a view of the written bytes, without copying them. */
  bytes(from = 0, to = this.#length): Buffer {
    return from === 0 && to === this.#buffer.length ? this.#buffer : this.#buffer.subarray(from, to);
  }

  #number(value: number, size: number): this {
    this.#write(value, this.#grow(size), size);
    return this;
  }

  #write(value: number, at: number, size: number): void {
    if (this.#isBigEndian) this.#buffer.writeUIntBE(value, at, size);
    else this.#buffer.writeUIntLE(value, at, size);
  }

  #grow(count: number): number {
    const at = this.#length;
    this.#length += count;
    if (this.#length > this.#buffer.length) {
      const larger = Buffer.allocUnsafe(Math.max(this.#length, this.#buffer.length * 2));
      this.#buffer.copy(larger, 0, 0, at);
      this.#buffer = larger;
    }
    return at;
  }
}

export class ByteReader<Bytes extends Uint8Array = Buffer> {
  protected readonly bytes: Bytes;
  /** The offset of the next byte. */
  protected at = 0;
  readonly #isBigEndian: boolean;

  constructor(bytes: Bytes, order: ByteOrder = "LE") {
    this.bytes = bytes;
    this.#isBigEndian = order === "BE";
  }

  get left(): number {
    return this.bytes.length - this.at;
  }

  u8(): number {
    return this.#number(1);
  }

  u16(): number {
    return this.#number(2);
  }

  u32(): number {
    return this.#number(4);
  }

  u64(): number {
    const value = this.#number(8);
    if (Number.isSafeInteger(value)) return value;
    this.fail("a number is not a safe integer");
    return 0;
  }

  text(this: ByteReader): string {
    const bytes = this.view(this.u16());
    if (!isUtf8(bytes)) this.fail("a text is not valid UTF-8");
    return bytes.toString("utf8");
  }

  /** Returns the next `count` bytes, without copying them. */
  view(this: ByteReader, count: number): Buffer {
    const from = this.at;
    this.skip(count);
    return this.bytes.subarray(from, this.at);
  }

  /** Moves past the next `count` bytes. Fails, and returns false, if fewer are left. */
  protected skip(count: number): boolean {
    const isThere = count <= this.left;
    if (isThere) this.at += count;
    else this.fail("a value longer than its bytes");
    return isThere;
  }

  /** A subclass may note the failure instead. The read then returns zero. */
  protected fail(reason: string): void {
    throw new MalformedBytes(reason);
  }

  #number(size: number): number {
    const { bytes, at } = this;
    if (!this.skip(size)) return 0;
    let value = 0;
    for (let place = 0; place < size; place += 1)
      value = value * 256 + (bytes[this.#isBigEndian ? at + place : at + size - 1 - place] ?? 0);
    return value;
  }
}

function checkU64(value: number): void {
  if (!Number.isSafeInteger(value) || value < 0) throw new RangeError(`${value} is not a safe unsigned integer`);
}

export function writeU64LE(buffer: Buffer, value: number, at: number): void {
  checkU64(value);
  buffer.writeUInt32LE(value % HIGH, at);
  buffer.writeUInt32LE(Math.floor(value / HIGH), at + 4);
}

/** Returns null if the value is not a safe integer. */
export function readU64LE(buffer: Buffer, at: number): number | null {
  const value = buffer.readUInt32LE(at + 4) * HIGH + buffer.readUInt32LE(at);
  return Number.isSafeInteger(value) ? value : null;
}
