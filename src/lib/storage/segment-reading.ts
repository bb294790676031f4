/**
 * Reads one segment, from its checkpoint to its last valid batch.
 *
 * A segment of this version is intact up to its seal or last batch, or damaged, or unfinished.
 */
import { type BatchRecords, type DecodedRecords, decodeRecords } from "./record.ts";
import { type Batch, batchAt, findBatches, SEGMENT_HEADER_BYTES, tornBytesAt } from "./segment.ts";

export interface SegmentBytes {
  readonly name: string;
  readonly bytes: Buffer;
}

export interface ReadableSegment extends SegmentBytes {
  readonly generation: number;
  readonly size: number;
}

export interface Damage {
  readonly type: "damaged";
  readonly file: string;
  readonly offset: number;
}

/** The segment was written by another version. */
export interface OtherVersion {
  readonly type: "otherVersion";
  readonly file: string;
  readonly what: string;
}

export interface IntactSegment {
  readonly type: "whole";
  readonly segment: ReadableSegment;
  /** The batches, starting with the checkpoint. The seal is not included. */
  readonly batches: readonly { readonly records: BatchRecords; readonly position: number }[];
  readonly firstSequence: number;
  /** The sequence of the last batch before the seal. */
  readonly sequence: number;
  /** The offset of the next batch or of the seal. */
  readonly end: number;
  /** The generation of the next segment, or null if this one is not sealed. */
  readonly sealedBy: number | null;
  readonly tornBytes: number;
}

/** A segment is "unfinished" if it has neither a checkpoint nor any later batch of its generation. */
export type SegmentReading = IntactSegment | { readonly type: "unfinished" } | Damage | OtherVersion;

export const writtenByOtherVersion = (segment: SegmentBytes, what: string): OtherVersion => ({
  type: "otherVersion",
  file: segment.name,
  what,
});

export function readSegment(segment: ReadableSegment): SegmentReading {
  const { name, bytes, generation, size } = segment;
  const first = batchAt(bytes, SEGMENT_HEADER_BYTES);
  if (first === null || first.generation !== generation) {
    const later = hasBatchAfter(segment, SEGMENT_HEADER_BYTES, 0);
    return later ? { type: "damaged", file: name, offset: SEGMENT_HEADER_BYTES } : { type: "unfinished" };
  }
  const batches: { records: BatchRecords; position: number }[] = [];
  let end = first.position;
  let sequence = first.sequence - 1;
  let sealedBy: number | null = null;
  let readTo = { end, sequence };
  for (let next: Batch | null = first; next !== null && sealedBy === null; next = successor(segment, next)) {
    const decoded = decodeRecords(next.records);
    if (!decoded.ok) return unreadable(segment, next, decoded);
    sealedBy = decoded.records.sealedBy;
    readTo = next;
    if (sealedBy !== null) break;
    batches.push({ records: decoded.records, position: next.position });
    ({ end, sequence } = next);
  }
  if (bytes.length < size) return { type: "damaged", file: name, offset: bytes.length };
  if (hasBatchAfter(segment, readTo.end, readTo.sequence)) return { type: "damaged", file: name, offset: readTo.end };
  const tornBytes = sealedBy === null ? tornBytesAt(bytes, end, generation) : 0;
  return { type: "whole", segment, batches, firstSequence: first.sequence, sequence, end, sealedBy, tornBytes };
}

function successor(segment: ReadableSegment, last: Batch): Batch | null {
  const next = batchAt(segment.bytes, last.end);
  if (next === null || next.generation !== segment.generation || next.sequence !== last.sequence + 1) return null;
  return next;
}

function hasBatchAfter(segment: ReadableSegment, position: number, sequence: number): boolean {
  for (const batch of findBatches(segment.bytes, position)) {
    if (batch.generation === segment.generation && batch.sequence > sequence) return true;
  }
  return false;
}

function unreadable(
  segment: ReadableSegment,
  batch: Batch,
  decoded: DecodedRecords & { ok: false },
): Damage | OtherVersion {
  if (decoded.problem === "unknownKind") return writtenByOtherVersion(segment, `record kind ${decoded.kind}`);
  return { type: "damaged", file: segment.name, offset: batch.position };
}
