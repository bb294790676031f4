/**
 * Splits the arguments of a NATS control line and parses the numbers among them.
 *
 * Arguments are decoded as latin1, one character per byte, and are written out the same way. So a UTF-8 subject passes
 * through unchanged without being decoded.
 */
const TAB = 9;
const CR = 13;
const SPACE = 32;
const ZERO = 48;
const SIZE_DIGITS_MAX = 9;
const NOTHING: Buffer = Buffer.alloc(0);

/** No verb takes more than four arguments. The fifth slot only detects that there are too many. */
const ARGUMENTS_MAX = 5;

/** Returns whether the byte separates arguments. nats-server treats a carriage return as a separator too. */
export const isBlank = (byte: number | undefined): boolean => byte === SPACE || byte === TAB || byte === CR;

/** The arguments of one control line. The object is reused for the next line. */
export class LineArguments {
  count = 0;
  #bytes: Buffer = NOTHING;
  readonly #starts = new Int32Array(ARGUMENTS_MAX);
  readonly #ends = new Int32Array(ARGUMENTS_MAX);

  /** Splits `bytes` in [start, end) without copying. The arguments are valid only while those bytes are unchanged. */
  split(bytes: Buffer, start: number, end: number): void {
    this.#bytes = bytes;
    this.count = 0;
    let at = start;
    while (at < end && this.count < ARGUMENTS_MAX) {
      while (at < end && isBlank(bytes[at])) at++;
      if (at === end) return;
      this.#starts[this.count] = at;
      while (at < end && !isBlank(bytes[at])) at++;
      this.#ends[this.count++] = at;
    }
  }

  text(position: number): string {
    return this.#bytes.toString("latin1", this.#starts[position], this.#ends[position]);
  }

  /** Like `text`, but returns `known` if it is equal. That saves an allocation when one subject repeats. */
  textLike(position: number, known: string): string {
    const start = this.#starts[position] ?? 0;
    if ((this.#ends[position] ?? 0) - start !== known.length) return this.text(position);
    for (let i = 0; i < known.length; i++) {
      if (this.#bytes[start + i] !== known.charCodeAt(i)) return this.text(position);
    }
    return known;
  }

  /** Parses a decimal size of at most nine digits. Returns -1 for anything else. */
  size(position: number): number {
    const start = this.#starts[position] ?? 0;
    const end = this.#ends[position] ?? 0;
    if (end - start > SIZE_DIGITS_MAX || end === start) return -1;
    let value = 0;
    for (let i = start; i < end; i++) {
      const digit = (this.#bytes[i] ?? 0) - ZERO;
      if (digit < 0 || digit > 9) return -1;
      value = value * 10 + digit;
    }
    return value;
  }

  /** Releases the reference to the bytes. */
  clear(): void {
    this.#bytes = NOTHING;
    this.count = 0;
  }
}
