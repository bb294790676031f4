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
import { ByteReader, ByteWriter } from "../../platform/bytes.ts";

/** The UTF-8 bytes of a key, each as one character from U+0000 to U+00FF. */
export type ByteString = string;

/** Whether `text` is ASCII, as most keys are. An ASCII text is its own byte string, and needs no conversion. */
const isAscii = (text: string): boolean => !/[\u0080-\uffff]/.test(text);

export const byteStringOf = (text: string): ByteString =>
  isAscii(text) ? text : Buffer.from(text, "utf8").toString("latin1");
export const textOf = (key: ByteString): string => (isAscii(key) ? key : Buffer.from(key, "latin1").toString("utf8"));

/** The default size of a writer's buffer. It is enough for every result that holds no value. */
const INITIAL_CAPACITY_BYTES = 32;

export class KvWriter extends ByteWriter {
  /** If `bytesExpected` is large enough, the buffer is never reallocated. */
  constructor(bytesExpected = INITIAL_CAPACITY_BYTES) {
    super(Buffer.allocUnsafe(bytesExpected), "BE");
  }

  /** Writes a u16 length, then the bytes. */
  key(key: ByteString): this {
    return this.text(key, "latin1");
  }

  /** Writes a u32 length, then the bytes. */
  value(value: Uint8Array): this {
    return this.u32(value.length).raw(value);
  }
}

/** A scratch buffer for keys. Creating a view of each command just to decode its key would cost more than the copy. */
const keyBytes = Buffer.alloc(2 ** 16);

export class KvReader extends ByteReader<Uint8Array> {
  #isValid = true;

  constructor(bytes: Uint8Array) {
    super(bytes, "BE");
  }

  /** True if every read was valid and no bytes are left. */
  get finished(): boolean {
    return this.#isValid && this.left === 0;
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
    const { bytes, at } = this;
    if (!this.#isValid || !this.skip(length)) return "";
    let hasOnlyAscii = true;
    for (let place = 0; place < length; place += 1) {
      const byte = bytes[at + place] ?? 0;
      keyBytes[place] = byte;
      if (byte >= 0x80) hasOnlyAscii = false;
    }
    if (!hasOnlyAscii && !isUtf8(keyBytes.subarray(0, length))) this.#isValid = false;
    return keyBytes.toString("latin1", 0, length);
  }

  /** Reads a value into its own ArrayBuffer, which users of the library may transfer to another thread. */
  value(bytesMax: number): Uint8Array {
    return new Uint8Array(this.valueView(bytesMax));
  }

  /** Reads a value as a view of the input. A caller that keeps the value must copy it. */
  valueView(bytesMax: number): Uint8Array {
    const length = this.u32();
    if (!this.skip(length)) return new Uint8Array();
    if (length > bytesMax) this.#isValid = false;
    return new Uint8Array(this.bytes.buffer, this.bytes.byteOffset + this.at - length, length);
  }

  protected override fail(): void {
    this.#isValid = false;
  }
}
