/**
 * The format of snapshots of the key-value store, and its decoder. `open-snapshot.ts` writes them. Equal states
 * always produce equal bytes.
 *
 *     snapshot = record(version u8 = 1 | count u64) | count x record(key | revision u64 | value), by key bytes
 *     record   = length u32 | bytes
 *
 * A stream may be split into chunks anywhere. The storage layer verifies checksums. The decoder rejects a stream that
 * ends early or that a newer version wrote.
 */
import { GraftError } from "../../errors.ts";
import { KvReader, KvWriter } from "./bytes.ts";
import { KEY_BYTES_MAX, VALUE_BYTES_MAX } from "./format.ts";
import { contentBytesOf, isValidBody } from "./record.ts";
import type { RecordMap } from "./record-map.ts";

const VERSION = 1;
const LENGTH_BYTES = 4;
const RECORD_BYTES_MAX = KEY_BYTES_MAX + VALUE_BYTES_MAX + 64;

export const encodeHeader = (count: number): Uint8Array =>
  new KvWriter().value(new KvWriter().u8(VERSION).u64(count).bytes()).bytes();

/**
 * Copies as many records as the snapshot's header announces into the empty `map`. Returns the size
 * of their keys and values.
 * @throws GraftError SNAPSHOT_UNREADABLE
 */
export async function readKeyRecords(records: RecordReader, map: RecordMap): Promise<number> {
  const header = await records.next();
  if (header === null) throw unreadable("it ends before its keys");
  const expected = recordCountOf(header);
  let bytes = 0;
  for (let read = 0; read < expected; read += 1) {
    const record = records.take() ?? (await records.next());
    if (record === null) throw unreadable(`it holds ${read} keys of ${expected}`);
    if (!isValidBody(record)) throw unreadable(`record ${read + 1} is malformed`);
    if (!map.append(record)) throw unreadable(`record ${read + 1} is out of order`);
    bytes += contentBytesOf(record);
  }
  return bytes;
}

export function recordCountOf(header: Uint8Array): number {
  const reader = new KvReader(header);
  const version = reader.u8();
  const count = reader.u64();
  if (version !== VERSION || !reader.finished) throw unreadable(`its version ${version} is unknown here`);
  return count;
}

/** Splits a stream into its records. Its methods throw GraftError SNAPSHOT_UNREADABLE. */
export class RecordReader {
  readonly #chunks: AsyncIterator<Uint8Array>;
  /** The latest chunk, of which `#at` bytes have been read. */
  #chunk: Buffer = Buffer.alloc(0);
  #at = 0;
  /**
   * The chunk's `buffer`, with its `byteOffset` in `#chunkAt`. They are cached, because reading them for each record
   * would cost as much as copying the record.
   */
  #memory: ArrayBufferLike = this.#chunk.buffer;
  #chunkAt = 0;

  constructor(chunks: AsyncIterable<Uint8Array>) {
    this.#chunks = chunks[Symbol.asyncIterator]();
  }

  /** Resolves to the next record, or to null at the end of the stream. Only a record that spans chunks is copied. */
  async next(): Promise<Uint8Array | null> {
    if (!(await this.#hasMore())) return null;
    return this.take() ?? this.#copy(checkedLength((await this.#copy(LENGTH_BYTES)).readUInt32BE()));
  }

  /** Reads to the end of the stream, which must have no further record. */
  async end(): Promise<void> {
    if ((await this.next()) !== null) throw unreadable("it has more records than it announces");
  }

  /**
   * Returns the next record if it lies wholly in the current chunk, and otherwise null. This is faster than `next`,
   * whose promise costs more than reading the record.
   */
  take(): Uint8Array | null {
    const start = this.#at + LENGTH_BYTES;
    if (start > this.#chunk.length) return null;
    const end = start + checkedLength(this.#chunk.readUInt32BE(this.#at));
    if (end > this.#chunk.length) return null;
    this.#at = end;
    return new Uint8Array(this.#memory, this.#chunkAt + start, end - start);
  }

  async #copy(length: number): Promise<Buffer> {
    const bytes = Buffer.allocUnsafe(length);
    for (let filled = 0; filled < length; ) {
      if (!(await this.#hasMore())) throw unreadable("it ends within a record");
      const count = this.#chunk.copy(bytes, filled, this.#at);
      filled += count;
      this.#at += count;
    }
    return bytes;
  }

  async #hasMore(): Promise<boolean> {
    while (this.#at === this.#chunk.length) {
      const { done, value } = await this.#chunks.next();
      if (done === true) return false;
      this.#chunk = Buffer.from(value.buffer, value.byteOffset, value.length);
      this.#memory = value.buffer;
      this.#chunkAt = value.byteOffset;
      this.#at = 0;
    }
    return true;
  }
}

function checkedLength(length: number): number {
  if (length > RECORD_BYTES_MAX) throw unreadable(`a record claims ${length} bytes`);
  return length;
}

export const unreadable = (reason: string): GraftError =>
  new GraftError("SNAPSHOT_UNREADABLE", `the snapshot of the key-value store is unreadable: ${reason}`, { reason });
