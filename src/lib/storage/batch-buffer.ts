/**
 * The buffer in which the log's batches are encoded, one at a time.
 *
 * The bytes that `batch` and `segment` return are valid until the next call of `encode`. An append finishes before the
 * next one starts, so one buffer serves all appends and nothing is copied. The buffer holds:
 *
 *   segment header | batch header | records | end mark | zeros to the end of a block
 */
import { ByteWriter } from "../platform/bytes.ts";
import { type BatchRecords, writeRecords } from "./record.ts";
import {
  BATCH_HEADER_BYTES,
  type BatchPlace,
  encodeSegmentHeader,
  finishBatch,
  SEGMENT_HEADER_BYTES,
  zerosAfter,
} from "./segment.ts";

/** After a larger batch, the buffer shrinks back to this size. */
const KEPT_BYTES_MAX = 4 * 1024 * 1024;

export class BatchBuffer {
  readonly #writer = new ByteWriter();
  #length = 0;

  /** Encodes the records and returns the length of the batch. Throws RangeError if they cannot be encoded. */
  encode(records: BatchRecords): number {
    this.#writer.reset(KEPT_BYTES_MAX);
    this.#writer.zeros(SEGMENT_HEADER_BYTES + BATCH_HEADER_BYTES);
    writeRecords(this.#writer, records);
    this.#length = this.#writer.length - SEGMENT_HEADER_BYTES;
    return this.#length;
  }

  /** Returns the batch and its end mark, to be written at `at.position`. */
  batch(at: BatchPlace, blockBytes = 1): Buffer {
    const end = SEGMENT_HEADER_BYTES + this.#length;
    const zeros = zerosAfter(at, this.#length, blockBytes);
    this.#writer.zeros(zeros);
    finishBatch(this.#writer.bytes(SEGMENT_HEADER_BYTES, end), at);
    return this.#writer.bytes(SEGMENT_HEADER_BYTES, end + zeros);
  }

  /** Returns a segment header followed by the batch, to be written at the start of a new segment. */
  segment(at: BatchPlace, blockBytes = 1): Buffer {
    const batch = this.batch(at, blockBytes);
    const bytes = this.#writer.bytes();
    encodeSegmentHeader(at.generation, at.size).copy(bytes);
    return bytes.subarray(0, SEGMENT_HEADER_BYTES + batch.length);
  }
}
