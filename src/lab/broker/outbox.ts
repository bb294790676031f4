/**
 * Buffers the bytes to be written to one client.
 *
 * Invariant: bytes leave once and in order, and the retained memory is at most about twice the counted bytes. Small
 * writes are copied into pages, so that the messages of one turn leave in few chunks. A large payload is referenced
 * instead of copied for each receiver, but only if it fills at least half of the buffer that the reference retains.
 */
const PAGE_BYTES = 16 * 1024;
const REFER_FROM_BYTES = 16 * 1024;

export class Outbox {
  #chunks: Uint8Array[] = [];
  #page: Buffer | null = null;
  /** The bytes of the page before `#sealed` have been turned into chunks, and those in [sealed, filled) have not. */
  #sealed = 0;
  #filled = 0;
  #bytes = 0;

  /** The number of bytes that were added and not yet taken. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Adds one byte for each character. */
  addText(text: string): void {
    const page = this.#reserve(text.length);
    page.write(text, this.#filled, "latin1");
    this.#filled += text.length;
    this.#bytes += text.length;
  }

  /** Adds `source` in [start, end). The caller must never change those bytes afterwards. */
  addBytes(source: Buffer, start: number, end: number): void {
    const length = end - start;
    if (length === 0) return;
    if (length >= REFER_FROM_BYTES && length * 2 >= source.buffer.byteLength) {
      this.#seal();
      this.#chunks.push(source.subarray(start, end));
    } else {
      source.copy(this.#reserve(length), this.#filled, start, end);
      this.#filled += length;
    }
    this.#bytes += length;
  }

  /** Returns everything that was added since the last call, in order. */
  take(): Uint8Array[] {
    this.#seal();
    const chunks = this.#chunks;
    this.#chunks = [];
    this.#bytes = 0;
    return chunks;
  }

  clear(): void {
    this.#chunks = [];
    this.#page = null;
    this.#bytes = 0;
  }

  /** Returns a page with space for `length` bytes at `#filled`. */
  #reserve(length: number): Buffer {
    if (this.#page !== null && this.#page.length - this.#filled >= length) return this.#page;
    this.#seal();
    // Avoid Node's shared pool, so that a page belongs to one client.
    this.#page = Buffer.allocUnsafeSlow(Math.max(PAGE_BYTES, length));
    this.#sealed = 0;
    this.#filled = 0;
    return this.#page;
  }

  #seal(): void {
    if (this.#page === null || this.#sealed === this.#filled) return;
    this.#chunks.push(this.#page.subarray(this.#sealed, this.#filled));
    this.#sealed = this.#filled;
  }
}
