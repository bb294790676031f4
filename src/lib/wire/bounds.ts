/**
 * Checks the sizes in a protobuf message before protobufjs decodes it.
 *
 * Invariant: a message that passes has no name or list above its limit, and no number that a decoder would truncate.
 * protobufjs keeps only the low 64 bits of a longer varint, so 2^64 would be read as 0. It also rounds values between
 * 2^53 and 2^64. `Number.isSafeInteger` detects the rounding after decoding, but only this scan can detect the
 * truncation.
 *
 * The scan descends into the nested messages that `shapes.ts` lists, and skips other fields. It checks only sizes, and
 * leaves the meaning of fields to the decoder. Groups (wire types 3 and 4) do not occur in proto3 and are rejected. A
 * list is counted across all occurrences of its parent field, because a decoder merges them.
 */
import { FEATURE_LEVEL_MAX } from "../raft/core/types.ts";
import type { DecodeProblem } from "./codec-types.ts";
import { type Bound, COUNTERS, ENTRIES, ENVELOPE, FIRST_MEMBERS, type Shape } from "./shapes.ts";

/** The version of formation messages, and of frames that need no more than feature level 1. */
export const PROTOCOL_VERSION = 1;

/** The version of a frame is the feature level that its receiver must understand. */
export const isKnownVersion = (version: number): boolean => version >= PROTOCOL_VERSION && version <= FEATURE_LEVEL_MAX;

const VARINT = 0;
const FIXED64 = 1;
const LENGTH_DELIMITED = 2;
const FIXED32 = 5;

/** A 64-bit varint has at most nine bytes of 7 bits and one byte of 1 bit. */
const VARINT_BYTES_MAX = 10;

/** Returns the first problem of an envelope, or null. An unknown version takes precedence over every other problem. */
export function envelopeProblem(envelope: Uint8Array): DecodeProblem | null {
  const scan = new Scan(envelope);
  const problem = scan.message(ENVELOPE, envelope.length);
  return scan.version === null || isKnownVersion(scan.version) ? problem : "unknownVersion";
}

/** Scans a message that has no version field. Returns the first problem, or null. */
export const boundsProblem = (bytes: Uint8Array, shape: Shape): DecodeProblem | null =>
  new Scan(bytes).message(shape, bytes.length);

class Scan {
  readonly #bytes: Uint8Array;
  /** Allocated on first use, because most messages have no lists. */
  #counts: number[] | null = null;
  #position = 0;
  /** The last version field wins, as in protobuf. The value is null if there is none, and -1 if it is not a uint32. */
  version: number | null = null;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  message(shape: Shape, end: number): DecodeProblem | null {
    while (this.#position < end) {
      const tag = this.#uint32(end);
      if (tag < 8) return "malformed";
      const number = tag >>> 3;
      const bound = number < shape.length ? shape[number] : undefined;
      const problem = bound === undefined ? this.#skip(tag & 7, end) : this.#field(bound, tag & 7, end);
      if (problem !== null) return problem;
    }
    return null;
  }

  #field(bound: Bound, wireType: number, end: number): DecodeProblem | null {
    if (wireType === VARINT) return this.#number(bound, end);
    if (wireType !== LENGTH_DELIMITED) return this.#skip(wireType, end);
    const length = this.#uint32(end);
    if (length < 0 || length > end - this.#position) return "malformed";
    const fieldEnd = this.#position + length;
    if (bound.kind === "message")
      return this.#counted(bound.counter, bound.countMax) ?? this.message(bound.shape, fieldEnd);
    if (bound.kind === "text" && length > bound.bytesMax) return "malformed";
    this.#position = fieldEnd;
    return bound.kind === "bytesList" ? this.#counted(bound.counter, bound.countMax) : null;
  }

  #counted(counter: number, countMax: number): DecodeProblem | null {
    if (counter < 0) return null;
    this.#counts ??= new Array<number>(COUNTERS).fill(0);
    const counts = this.#counts;
    const count = (counts[counter] ?? 0) + 1;
    if (count > countMax) return "outOfRange";
    counts[counter] = count;
    if (counter === ENTRIES) counts.fill(0, FIRST_MEMBERS);
    return null;
  }

  #number(bound: Bound, end: number): DecodeProblem | null {
    if (bound.kind !== "version" && bound.kind !== "short") return this.#varint(end);
    const start = this.#position;
    const value = this.#uint32(end);
    this.#position = start;
    if (bound.kind === "version") this.version = value;
    const problem = this.#varint(end);
    return problem === null && bound.kind === "short" && value < 0 ? "outOfRange" : problem;
  }

  #skip(wireType: number, end: number): DecodeProblem | null {
    if (wireType === VARINT) return this.#varint(end);
    let length = -1;
    if (wireType === LENGTH_DELIMITED) length = this.#uint32(end);
    else if (wireType === FIXED64) length = 8;
    else if (wireType === FIXED32) length = 4;
    if (length < 0 || length > end - this.#position) return "malformed";
    this.#position += length;
    return null;
  }

  /** Skips a varint. Returns "outOfRange" if the varint has more than 64 bits. */
  #varint(end: number): DecodeProblem | null {
    for (let count = 1; count <= VARINT_BYTES_MAX && this.#position < end; count += 1) {
      const byte = this.#bytes[this.#position] ?? 0;
      this.#position += 1;
      if (byte >= 0x80) continue;
      return count === VARINT_BYTES_MAX && byte > 1 ? "outOfRange" : null;
    }
    return "malformed";
  }

  /** Reads a varint of at most five bytes and 32 bits. Returns -1 for anything else. */
  #uint32(end: number): number {
    let value = 0;
    for (let shift = 0; shift < 35 && this.#position < end; shift += 7) {
      const byte = this.#bytes[this.#position] ?? 0;
      this.#position += 1;
      if (shift === 28 && byte > 0x0f) return -1;
      value = (value | ((byte & 0x7f) << shift)) >>> 0;
      if (byte < 0x80) return value;
    }
    return -1;
  }
}
