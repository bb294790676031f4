/** Reads a stream of chunks by lengths that the caller chooses. */
export class ChunkReader {
  readonly #chunks: AsyncIterator<Buffer>;
  #buffered: Buffer = Buffer.alloc(0);

  constructor(chunks: AsyncIterable<Buffer>) {
    this.#chunks = chunks[Symbol.asyncIterator]();
  }

  /** Returns the next `length` bytes without consuming them. It returns fewer only at the end of the stream. */
  async peek(length: number): Promise<Buffer> {
    const parts = this.#buffered.length > 0 ? [this.#buffered] : [];
    for (let bytes = this.#buffered.length; bytes < length; ) {
      const next = await this.#chunks.next();
      if (next.done === true) break;
      parts.push(next.value);
      bytes += next.value.length;
    }
    this.#buffered = parts.length > 1 ? Buffer.concat(parts) : (parts[0] ?? this.#buffered);
    return this.#buffered.subarray(0, length);
  }

  /** Like `peek`, but consumes the bytes. */
  async read(length: number): Promise<Buffer> {
    const bytes = await this.peek(length);
    this.#buffered = this.#buffered.subarray(bytes.length);
    return bytes;
  }

  /** Yields the remaining bytes. The stream is closed when the caller stops. */
  async *rest(): AsyncGenerator<Buffer> {
    try {
      while ((await this.peek(1)).length > 0) yield await this.read(this.#buffered.length);
    } finally {
      await this.#chunks.return?.();
    }
  }
}
