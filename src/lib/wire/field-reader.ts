/**
 * Steps through the fields of one protobuf message, known or not, without copying them.
 *
 * Invariant: nothing is read beyond the end of the message. Groups (wire types 3 and 4) do not occur in proto3 and count as malformed.
 */
const VARINT = 0;
const FIXED64 = 1;
const LENGTH_DELIMITED = 2;
const FIXED32 = 5;

const VARINT_BYTES_MAX = 10;
const TAG_MIN = 8;
const TAG_MAX = 2 ** 32 - 1;

export class FieldReader {
  /** The tag of the current field: field number * 8 + wire type. */
  tag = 0;
  /** The value of the current field if it is a varint. It is rounded above 2^53. */
  number = 0;
  /** True if `next` stopped at bytes that are not a field. */
  isMalformed = false;
  readonly #bytes: Uint8Array;
  #contentAt = 0;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  /** Moves to the next field. Returns false at the end of the message and at malformed bytes. */
  next(): boolean {
    if (this.isMalformed || this.#at === this.#bytes.length) return false;
    this.tag = this.#varint();
    const length = this.tag < TAG_MIN || this.tag > TAG_MAX ? -1 : this.#contentLength();
    this.isMalformed = length < 0 || length > this.#bytes.length - this.#at;
    if (this.isMalformed) return false;
    this.#contentAt = this.#at;
    this.#at += length;
    return true;
  }

  /** Returns a view of the current field if it is length-delimited. */
  content(): Uint8Array {
    return this.#bytes.subarray(this.#contentAt, this.#at);
  }

  /** Reads the varint behind the tag, if there is one. Returns how many more bytes the field has, or -1 if it is malformed. */
  #contentLength(): number {
    switch (this.tag & 7) {
      case VARINT:
        this.number = this.#varint();
        return this.number < 0 ? -1 : 0;
      case LENGTH_DELIMITED:
        return this.#varint();
      case FIXED64:
        return 8;
      case FIXED32:
        return 4;
      default:
        return -1;
    }
  }

  /** Returns -1 if the varint is cut short or too long. */
  #varint(): number {
    let value = 0;
    for (let count = 0, scale = 1; count < VARINT_BYTES_MAX; count += 1, scale *= 128) {
      const byte = this.#bytes[this.#at];
      if (byte === undefined) break;
      this.#at += 1;
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
    }
    return -1;
  }
}
