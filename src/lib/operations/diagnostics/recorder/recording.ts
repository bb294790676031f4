/**
 * The file format of a recording, which holds the core's recent steps. `flight-recorder.ts` writes recordings, and the
 * replay reads them. The reader accepts a file only if it is complete.
 *
 * Each chunk starts with the core's whole state, so it does not depend on earlier chunks. The events follow in order,
 * each with the time of its step and a checksum of the step's effects. Values use the encoding of `plain-values.ts`,
 * which omits the contents of commands.
 *
 *   file       "GRAFTREC" | format u8 (2) | blocks: first a header, then chunks, the oldest first
 *   block      kind u8 | length u32 | CRC-32 of the body u32 | body of that length
 *   header  1  a value: RecordingHeader
 *   chunk   2  the core's state, a graph | steps, each: now ms f64 | event, a value | outcome
 *   outcome    1 | CRC-32 u32 of the effects, encoded as an array by a separate writer that is new for each chunk
 *              0: the step threw an exception and has no effects
 *
 * Numbers are little-endian. A file ends after the number of chunks that its header states. The header's `stateHash` is
 * the `hashOfState` of the state after the last step. Format 1 has the same layout, but its header names no version.
 *
 * Any later version of the program can list the events. The states and the checksums follow the core's fields and
 * behaviour, so only the version that made the recording can replay it.
 */
import { createHash } from "node:crypto";
import { crc32 } from "node:zlib";
import { GraftError, isRecord } from "../../../errors.ts";
import { MalformedBytes } from "../../../platform/bytes.ts";
import type { Event } from "../../../raft/core/event.ts";
import type { ServerState } from "../../../raft/core/state.ts";
import type { RecordedFailure } from "../../../raft/ports/step-recorder.ts";
import { ValueReader } from "./value-reader.ts";
import { ValueWriter } from "./value-writer.ts";

const MAGIC = Buffer.from("GRAFTREC");
const FORMAT = 2;
const HEADER = 1;
const CHUNK = 2;
const BLOCK_HEAD_BYTES = 9;
/** The largest file that is read. It is far more than a recorder may keep. */
export const RECORDING_BYTES_MAX = 512 * 1024 * 1024;
const CHUNKS_MAX = 4096;

export interface RecordingHeader {
  /** The version of the package that made the recording. Absent in format 1, which versions up to 0.15.0 wrote. */
  readonly version?: string;
  readonly cluster: string;
  readonly node: string;
  /** The wall-clock time, in milliseconds since 1970. */
  readonly writtenAtMs: number;
  /** Null if the recording was requested from a running node. */
  readonly fault: RecordedFailure | null;
  /** The number of the first recorded step. Earlier steps were dropped. */
  readonly firstStep: number;
  readonly steps: number;
  readonly chunks: number;
  readonly stateHash: string;
}

export interface RecordedStep {
  readonly nowMs: number;
  readonly event: Event;
  /** The CRC-32 of the effects, or null if the step threw an exception. */
  readonly effects: number | null;
}

export interface RecordedChunk {
  /** It has this type only if this version made the recording. */
  readonly state: ServerState;
  readonly steps: readonly RecordedStep[];
}

export interface Recording {
  readonly header: RecordingHeader;
  readonly chunks: readonly RecordedChunk[];
}

/** Returns the SHA-256 of the core's state, in hex. Object identity does not affect the hash. */
export function hashOfState(state: ServerState): string {
  const writer = new ValueWriter();
  writer.write(state);
  return createHash("sha256").update(writer.bytes()).digest("hex");
}

export function encodeRecording(header: RecordingHeader, chunks: readonly Uint8Array[]): Buffer {
  const writer = new ValueWriter();
  writer.write(header);
  const blocks = chunks.flatMap((chunk) => block(CHUNK, chunk));
  return Buffer.concat([MAGIC, Buffer.from([FORMAT]), ...block(HEADER, writer.bytes()), ...blocks]);
}

function block(kind: number, body: Uint8Array): Uint8Array[] {
  const head = Buffer.alloc(BLOCK_HEAD_BYTES);
  head.writeUInt8(kind);
  head.writeUInt32LE(body.length, 1);
  head.writeUInt32LE(crc32(body), 5);
  return [head, body];
}

const unreadable = (reason: string): GraftError =>
  new GraftError("RECORDING_UNREADABLE", `the recording cannot be read: ${reason}`, { reason });

/** @throws GraftError RECORDING_UNREADABLE */
export function decodeRecording(bytes: Buffer): Recording {
  if (bytes.length > RECORDING_BYTES_MAX) throw unreadable(`${bytes.length} bytes are more than a recording has`);
  if (!bytes.subarray(0, MAGIC.length).equals(MAGIC)) throw unreadable("it is none");
  const format = bytes[MAGIC.length] ?? 0;
  if (format < 1 || format > FORMAT)
    throw unreadable(`it has format ${format}, and this program reads the formats 1 to ${FORMAT}`);
  const [first, ...rest] = blocksOf(bytes, MAGIC.length + 1);
  if (first?.kind !== HEADER) throw unreadable("it does not begin with a header");
  const header = checked(first, readHeader);
  if (rest.length !== header.chunks) throw unreadable(`${rest.length} of ${header.chunks} chunks are there`);
  const chunks = rest.map((one) => checked(one, readChunk));
  const steps = chunks.reduce((sum, chunk) => sum + chunk.steps.length, 0);
  if (steps !== header.steps) throw unreadable(`${steps} of ${header.steps} steps are there`);
  return { header, chunks };
}

interface Block {
  readonly kind: number;
  readonly body: Buffer;
  /** The offset of the body in the file. */
  readonly offset: number;
}

function blocksOf(bytes: Buffer, from: number): Block[] {
  const blocks: Block[] = [];
  for (let at = from; at < bytes.length; ) {
    if (bytes.length - at < BLOCK_HEAD_BYTES || blocks.length > CHUNKS_MAX) throw damaged(at, "no block fits there");
    const kind = bytes.readUInt8(at);
    const offset = at + BLOCK_HEAD_BYTES;
    const body = bytes.subarray(offset, offset + bytes.readUInt32LE(at + 1));
    if (body.length !== bytes.readUInt32LE(at + 1)) throw damaged(at, "the file ends within a block");
    if (crc32(body) !== bytes.readUInt32LE(at + 5)) throw damaged(at, "a checksum is wrong");
    if (kind !== (blocks.length === 0 ? HEADER : CHUNK)) throw damaged(at, `a block of kind ${kind}`);
    blocks.push({ kind, body, offset });
    at = offset + body.length;
  }
  return blocks;
}

const damaged = (offset: number, what: string): GraftError => unreadable(`${what}, at byte ${offset}`);

function checked<T>({ body, offset }: Block, read: (reader: ValueReader) => T): T {
  const reader = new ValueReader(body);
  try {
    return read(reader);
  } catch (error) {
    if (error instanceof MalformedBytes) throw damaged(offset + body.length - reader.left, error.message);
    throw error;
  }
}

function readHeader(reader: ValueReader): RecordingHeader {
  const header = reader.read();
  if (!isHeader(header) || reader.left > 0) throw new MalformedBytes("a header that is none");
  return header;
}

function readChunk(reader: ValueReader): RecordedChunk {
  const state = reader.readGraph();
  if (!isState(state)) throw new MalformedBytes("a state that is none");
  const steps: RecordedStep[] = [];
  while (reader.left > 0) steps.push(readStep(reader));
  return { state, steps };
}

function readStep(reader: ValueReader): RecordedStep {
  const nowMs = reader.f64();
  const event = reader.read();
  if (!isEvent(event)) throw new MalformedBytes("an event that is none");
  const outcome = reader.u8();
  if (outcome > 1) throw new MalformedBytes(`no outcome begins with ${outcome}`);
  return { nowMs, event, effects: outcome === 0 ? null : reader.u32() };
}

const isFault = (value: unknown): boolean =>
  value === null || (isRecord(value) && typeof value.code === "string" && typeof value.message === "string");

const isHeader = (value: unknown): value is RecordingHeader =>
  isRecord(value) &&
  ["cluster", "node", "stateHash"].every((key) => typeof value[key] === "string") &&
  ["writtenAtMs", "firstStep", "steps", "chunks"].every((key) => Number.isSafeInteger(value[key])) &&
  (value.version === undefined || typeof value.version === "string") &&
  isFault(value.fault);

/** No field is checked, because another version may name its fields differently. */
const isState = (value: unknown): value is ServerState => isRecord(value);

const isEvent = (value: unknown): value is Event => isRecord(value) && typeof value.type === "string";
