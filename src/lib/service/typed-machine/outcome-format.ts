/**
 * The bytes of an *outcome*, which is what a command of a typed state machine did: its result, and its change of the
 * state. Numbers are big-endian.
 *
 *     outcome   id | base | state bytes u64 | parts u32 | result length u32 | result | end of the change
 *     part      id | number u32 | bytes of the change
 *     id        term u64 | serial u64
 *
 * The change is the JSON of a delta (`delta.ts`), and is empty if the state stays as it is. A change that does not fit
 * into one entry begins in parts, which are numbered from 0 and precede their outcome in the log.
 *
 * `base` is the id of the outcome that produced the state from which this one was computed. The first outcome has the
 * base zero, and its change is the whole state in the format of `snapshot.ts`.
 */
import { readU32, readU64, writeU64 } from "../../platform/big-endian.ts";
import type { OutcomeId } from "./outcomes.ts";

export const NO_OUTCOME: OutcomeId = { term: 0, serial: 0 };

export const isSameId = (one: OutcomeId, other: OutcomeId): boolean =>
  one.serial === other.serial && one.term === other.term;

export interface LoggedOutcome {
  readonly id: OutcomeId;
  readonly base: OutcomeId;
  /** The size of the state after the outcome, as `jsonBytesOf` counts it. */
  readonly stateBytes: number;
  readonly partCount: number;
  readonly result: Uint8Array;
  readonly change: Uint8Array;
}

export interface LoggedPart {
  readonly id: OutcomeId;
  readonly number: number;
  readonly change: Uint8Array;
}

const OUTCOME_HEADER_BYTES = 48;
const PART_HEADER_BYTES = 20;

export function encodeOutcome({ id, base, stateBytes, partCount, result, change }: LoggedOutcome): Uint8Array {
  const bytes = Buffer.allocUnsafe(OUTCOME_HEADER_BYTES + result.length + change.length);
  writeId(bytes, id, 0);
  writeId(bytes, base, 16);
  writeU64(bytes, stateBytes, 32);
  bytes.writeUInt32BE(partCount, 40);
  bytes.writeUInt32BE(result.length, 44);
  bytes.set(result, OUTCOME_HEADER_BYTES);
  bytes.set(change, OUTCOME_HEADER_BYTES + result.length);
  return bytes;
}

/** The result and the change are views of `bytes`. */
export function decodeOutcome(bytes: Uint8Array): LoggedOutcome {
  const changeAt = OUTCOME_HEADER_BYTES + readU32(bytes, 44);
  if (changeAt > bytes.length) throw new Error("the outcome is malformed");
  return {
    id: readId(bytes, 0),
    base: readId(bytes, 16),
    stateBytes: readU64(bytes, 32),
    partCount: readU32(bytes, 40),
    result: bytes.subarray(OUTCOME_HEADER_BYTES, changeAt),
    change: bytes.subarray(changeAt),
  };
}

export function encodePart({ id, number, change }: LoggedPart): Uint8Array {
  const bytes = Buffer.allocUnsafe(PART_HEADER_BYTES + change.length);
  writeId(bytes, id, 0);
  bytes.writeUInt32BE(number, 16);
  bytes.set(change, PART_HEADER_BYTES);
  return bytes;
}

/** The change is a view of `bytes`. */
export const decodePart = (bytes: Uint8Array): LoggedPart => ({
  id: readId(bytes, 0),
  number: readU32(bytes, 16),
  change: bytes.subarray(PART_HEADER_BYTES),
});

function writeId(bytes: Uint8Array, { term, serial }: OutcomeId, at: number): void {
  writeU64(bytes, term, at);
  writeU64(bytes, serial, at + 8);
}

const readId = (bytes: Uint8Array, at: number): OutcomeId => ({
  term: readU64(bytes, at),
  serial: readU64(bytes, at + 8),
});
