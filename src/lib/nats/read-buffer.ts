/**
 * The memory into which a socket reads the NATS protocol. It is reused, and hands out whole operations only.
 *
 * By itself, Node.js allocates a buffer for each read, and the client's parser another for each message that spans
 * two reads. V8 answers a few megabytes of such buffers with a full garbage collection, which took a quarter of
 * the time of large writes.
 *
 * Invariant: the bytes that `take` returns do not change before the next read has been taken. Two buffers
 * alternate for that reason.
 */
const INITIAL_BYTES = 16 * 1024;
/** A buffer grows to this size while reads fill it, and further only to hold one message. */
const READ_BYTES_MAX = 512 * 1024;
/** A longer line is passed on without waiting for its end, so that its reader can refuse it. */
export const LINE_BYTES_MAX = 1024 * 1024;

const LINE_FEED = 0x0a;
const CRLF_BYTES = 2;
const ZERO = 0x30;
const SIZE_DIGITS_MAX = 10;
/** The first letters of MSG and HMSG, the only operations with a payload. */
const WITH_PAYLOAD: ReadonlySet<number | undefined> = new Set(Buffer.from("MHmh"));

export class ReadBuffer {
  #current: Buffer = Buffer.allocUnsafeSlow(INITIAL_BYTES);
  #other: Buffer = Buffer.allocUnsafeSlow(INITIAL_BYTES);
  /** The length of the incomplete operation at the start of `#current`. */
  #pending = 0;

  /** Where the next read goes. */
  get space(): Buffer {
    return this.#pending === 0 ? this.#current : this.#current.subarray(this.#pending);
  }

  /** Takes a read of `count` bytes, and returns the operations that it completes, if any. */
  take(count: number): Buffer {
    const buffer = this.#current;
    const length = this.#pending + count;
    const end = endOfOperations(buffer, length);
    this.#pending = length - end;
    const isFull = length === buffer.length;
    if (end === 0 && !isFull) return buffer.subarray(0, 0);
    const size = isFull && (end === 0 || length < READ_BYTES_MAX) ? 2 * length : buffer.length;
    this.#current = this.#other.length >= size ? this.#other : Buffer.allocUnsafeSlow(size);
    this.#other = buffer;
    if (end < length) buffer.copy(this.#current, 0, end, length);
    return buffer.subarray(0, end);
  }
}

/** Returns the end of the last whole operation within the first `length` bytes. */
function endOfOperations(bytes: Buffer, length: number): number {
  for (let start = 0; ; ) {
    let lineFeed = start;
    while (lineFeed < length && bytes[lineFeed] !== LINE_FEED) lineFeed += 1;
    if (lineFeed === length) return length - start > LINE_BYTES_MAX ? length : start;
    const end = lineFeed + 1 + (WITH_PAYLOAD.has(bytes[start]) ? payloadBytes(bytes, lineFeed - 1) : 0);
    if (end > length) return start;
    start = end;
  }
}

/**
 * Reads the size with which the line of a message ends, and adds the CRLF behind the payload. Returns 0 for a line
 * without a size, which the client's parser then refuses.
 */
function payloadBytes(bytes: Buffer, lineEnd: number): number {
  let size = 0;
  for (let place = 0; place <= SIZE_DIGITS_MAX; place += 1) {
    const digit = (bytes[lineEnd - 1 - place] ?? 0) - ZERO;
    if (digit < 0 || digit > 9) return place === 0 ? 0 : size + CRLF_BYTES;
    size += digit * 10 ** place;
  }
  return 0;
}
