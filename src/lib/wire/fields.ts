/**
 * Reads the varint fields of a protobuf message in order, for the fast path in `hot-frames.ts`. It never reads past the
 * end, and accepts only safe integers. On NOT_UNDERSTOOD, the caller falls back to protobufjs.
 */
export const NOT_UNDERSTOOD = -1;

export class Fields {
  readonly bytes: Uint8Array;
  /** The offset of the next byte. */
  at: number;

  constructor(bytes: Uint8Array, at = 0) {
    this.bytes = bytes;
    this.at = at;
  }

  /** Consumes the next byte and returns true if that byte is `tag`. */
  takes(tag: number): boolean {
    if (this.bytes[this.at] !== tag) return false;
    this.at += 1;
    return true;
  }

  /**
   * Returns the value of the field, 0 if the field is absent, or NOT_UNDERSTOOD if it is truncated or not a safe
   * integer.
   */
  count(tag: number): number {
    return this.takes(tag) ? this.varint() : 0;
  }

  varint(): number {
    let value = 0;
    for (let scale = 1; scale <= 2 ** 49; scale *= 128) {
      const byte = this.bytes[this.at];
      if (byte === undefined) return NOT_UNDERSTOOD;
      this.at += 1;
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return Number.isSafeInteger(value) ? value : NOT_UNDERSTOOD;
    }
    return NOT_UNDERSTOOD;
  }
}
