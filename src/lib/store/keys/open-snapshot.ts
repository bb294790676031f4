/**
 * A snapshot of the keys that is read while writes go on. It copies nothing when it begins, and reads the live map in
 * key order.
 *
 * Invariant: the snapshot holds exactly the records that existed when it began. It skips records that were written
 * later, which have a higher generation. If an older record is about to be replaced before it has been read, the
 * snapshot saves a copy. So it takes extra memory only for such copies, and only until it has read them.
 */
import { type ByteString, KvWriter } from "./bytes.ts";
import type { KeyRecord } from "./record.ts";
import { RecordMap } from "./record-map.ts";
import { encodeHeader } from "./snapshot.ts";

/**
 * A chunk ends with the first record that brings it to this size. The size must not change, because the hashes that
 * members compare include the lengths of the chunks.
 */
const CHUNK_BYTES = 64 * 1024;
const CHUNK_SLACK_BYTES = 4096;

/** A caller that does not read the snapshot to its end must call `return`, or the snapshot keeps saving records. */
export class OpenSnapshot implements IterableIterator<Uint8Array> {
  readonly #live: RecordMap;
  readonly #generation: number;
  readonly #onEnd: () => void;
  /** The copies of records that were replaced before they were read. It is null once the snapshot has ended. */
  #saved: RecordMap | null = new RecordMap();
  /** The snapshot's header, or null once it has been read. */
  #header: Uint8Array | null;
  /** The lowest key that has not been read yet. */
  #unreadFrom: ByteString = "";

  /**
   * `generation` must be at least that of every record in `live`, and lower than that of every record written from now
   * on.
   */
  constructor(live: RecordMap, generation: number, onEnd: () => void) {
    this.#live = live;
    this.#generation = generation;
    this.#onEnd = onEnd;
    this.#header = encodeHeader(live.size);
  }

  get allocatedBytes(): number {
    return this.#saved?.allocatedBytes ?? 0;
  }

  /**
   * Saves `record` if the snapshot still needs it. Call this before a record of the live map is overwritten or deleted.
   */
  beforeChange(record: KeyRecord): void {
    if (record.generation <= this.#generation && record.compare(this.#unreadFrom) >= 0)
      this.#saved?.set(record, this.#generation);
  }

  next(): IteratorResult<Uint8Array> {
    if (this.#saved === null) return this.return();
    const chunk =
      this.#header === null ? new KvWriter(CHUNK_BYTES + CHUNK_SLACK_BYTES) : new KvWriter().raw(this.#header);
    this.#header = null;
    if (!this.#fill(chunk, this.#saved)) this.return();
    return chunk.length === 0 ? this.return() : { done: false, value: chunk.bytes() };
  }

  return(): IteratorResult<Uint8Array> {
    this.#saved = null;
    this.#onEnd();
    return { done: true, value: undefined };
  }

  [Symbol.iterator](): this {
    return this;
  }

  /** Merges the live records with the saved ones. Returns false if both end before the chunk is full. */
  #fill(chunk: KvWriter, saved: RecordMap): boolean {
    const liveRecords = this.#live.from(this.#unreadFrom, this.#generation);
    let live = nextOf(liveRecords);
    let old = nextOf(saved.from(""));
    for (let oldKey = old?.key ?? ""; ; ) {
      const record = old !== null && (live === null || live.compare(oldKey) > 0) ? old : live;
      if (record === null) return false;
      chunk.raw(record.encoded);
      const isFull = chunk.length >= CHUNK_BYTES;
      if (isFull) this.#unreadFrom = `${record.key}\0`;
      if (record === old) {
        saved.delete(oldKey);
        old = nextOf(saved.from(""));
        oldKey = old?.key ?? "";
      } else live = nextOf(liveRecords);
      if (isFull) return true;
    }
  }
}

const nextOf = (records: Iterator<KeyRecord>): KeyRecord | null => records.next().value ?? null;
