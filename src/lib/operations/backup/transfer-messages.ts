/**
 * The messages of the operator's verb `backup`. The client pulls, and may repeat any request, so a lost
 * message costs only time.
 *
 *     request  {"type":"open","clusterId":...,"transfer":...}    `transfer` is a random name that the client chooses
 *              {"type":"read","clusterId":...,"transfer":...,"offset":0,"length":65536}
 *              {"type":"close","clusterId":...,"transfer":...}   it gets no reply
 *     reply    0 | data                                          to `read`
 *              1 | bytes written so far u64                      to `open`, while the node prepares its snapshot
 *              2 | crc32 of the data u32 | largest length u32 | head (see backup-header.ts)    to `open`, from then on
 *              {"type":"error",...}
 *
 * `operator/addressing.ts` adds a field to each request.
 */
import { reasonError } from "../../errors.ts";
import { ByteReader, ByteWriter, MalformedBytes } from "../../platform/bytes.ts";
import { isCount } from "../../wire/counts.ts";
import { objectIn } from "../../wire/json.ts";
import { isName } from "../../wire/names.ts";
import { type BackupHeader, decodeHead, encodeHead } from "./backup-header.ts";

export const BACKUP_VERB = "backup";
/** The most data in one reply. */
export const CHUNK_BYTES_MAX = 256 * 1024;
/** The size of a reply to `read` without its data. */
export const DATA_OVERHEAD_BYTES = 1;
/** A node answers `open` after this time at the latest. */
export const OPEN_HOLD_MS = 250;

export type TransferStep =
  | { readonly type: "open" | "close" }
  | { readonly type: "read"; readonly offset: number; readonly length: number };

export type TransferRequest = TransferStep & { readonly clusterId: string; readonly transfer: string };

export interface ReadyReply {
  readonly type: "ready";
  readonly header: BackupHeader;
  readonly dataCrc: number;
  readonly chunkBytesMax: number;
}

export type TransferReply =
  | { readonly type: "data"; readonly data: Uint8Array }
  | { readonly type: "preparing"; readonly bytes: number }
  | ReadyReply;

const TAGS = { data: 0, preparing: 1, ready: 2 } as const;

export const encodeRequest = (request: TransferRequest): Uint8Array => Buffer.from(JSON.stringify(request));

/** @throws GraftError INVALID_REQUEST */
export function decodeRequest(bytes: Uint8Array): TransferRequest {
  const { type, clusterId, transfer, offset, length } = objectIn(bytes) ?? {};
  if (typeof clusterId === "string" && isName(transfer)) {
    if (type === "open" || type === "close") return { type, clusterId, transfer };
    if (type === "read" && isCount(offset) && isCount(length) && length <= CHUNK_BYTES_MAX)
      return { type, clusterId, transfer, offset, length };
  }
  const reason = `a backup request is open, close, or a read of at most ${CHUNK_BYTES_MAX} bytes`;
  throw reasonError("INVALID_REQUEST", reason);
}

export function encodeReply(reply: TransferReply): Uint8Array {
  if (reply.type === "data") return Buffer.concat([Uint8Array.of(TAGS.data), reply.data]);
  const writer = new ByteWriter();
  writer.u8(TAGS[reply.type]);
  if (reply.type === "preparing") writer.u64(reply.bytes);
  else {
    writer.u32(reply.dataCrc);
    writer.u32(reply.chunkBytesMax);
    writer.raw(encodeHead(reply.header));
  }
  return writer.bytes();
}

/** Returns null if the reply is malformed, or comes from a version whose backups this one cannot read. */
export function decodeReply(bytes: Uint8Array): TransferReply | null {
  const reader = new ByteReader(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length));
  try {
    const tag = reader.u8();
    if (tag === TAGS.data) return { type: "data", data: reader.view(reader.left) };
    if (tag === TAGS.preparing) return { type: "preparing", bytes: reader.u64() };
    const dataCrc = reader.u32();
    const chunkBytesMax = reader.u32();
    const head = decodeHead(reader.view(reader.left));
    if (tag !== TAGS.ready || typeof head === "string" || chunkBytesMax === 0) return null;
    return { type: "ready", header: head.header, dataCrc, chunkBytesMax };
  } catch (error) {
    if (error instanceof MalformedBytes) return null;
    throw error;
  }
}
