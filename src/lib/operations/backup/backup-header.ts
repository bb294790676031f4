/**
 * Encodes and decodes the head of a backup file, which describes the data after it. Numbers are little-endian.
 *
 *     head    "GRAFTBAK" | version u16 | header bytes u32 | header | crc32 u32 over all before it
 *             the head keeps this form in every version, so a damaged version field is not mistaken for a newer version
 *     header  feature level u32 | cluster name text | cluster id text | node id text | time u64 | index u64 |
 *             term u64 | data bytes u64 | has a state machine u8 | configuration (see storage/entry-record.ts)
 *     text    length u16 | UTF-8
 */
import { crc32 } from "node:zlib";
import { ByteReader, ByteWriter, MalformedBytes } from "../../platform/bytes.ts";
import { FEATURE_LEVEL_MAX, featureLevelOf, type NodeId, type SnapshotMeta } from "../../raft/core/types.ts";
import { readConfiguration, writeConfiguration } from "../../storage/entry-record.ts";
import type { BackupDefect } from "./backup-errors.ts";

/**
 * Describes a backup. `last`, `configuration` (the members and the feature level) and `bytes`
 * are those of its snapshot.
 */
export interface BackupHeader extends SnapshotMeta {
  readonly clusterName: string;
  readonly clusterId: string;
  /** The node that supplied the snapshot. */
  readonly nodeId: NodeId;
  /** When the backup was taken, in milliseconds since 1970, by the clock of that node. */
  readonly createdAtMs: number;
  /** Whether the node ran a state machine of the application. */
  readonly hasStateMachine: boolean;
}

export const BACKUP_MAGIC = Buffer.from("GRAFTBAK");
export const BACKUP_VERSION = 1;
const PREFIX_BYTES = BACKUP_MAGIC.length + 2 + 4;
const CRC_BYTES = 4;
/** The largest head of any version. */
export const HEAD_BYTES_MAX = 256 * 1024;
/** The latest time that a `Date` can hold. */
const TIME_MS_MAX = 8.64e15;

export function encodeHead(header: BackupHeader): Buffer {
  const writer = new ByteWriter();
  writer.raw(BACKUP_MAGIC);
  writer.u16(BACKUP_VERSION);
  writer.u32(0);
  writer.u32(featureLevelOf(header.configuration));
  for (const text of [header.clusterName, header.clusterId, header.nodeId]) writer.text(text);
  for (const number of [header.createdAtMs, header.last.index, header.last.term, header.bytes]) writer.u64(number);
  writer.u8(header.hasStateMachine ? 1 : 0);
  writeConfiguration(writer, header.configuration);
  writer.patchU32(writer.length - PREFIX_BYTES, PREFIX_BYTES - 4);
  writer.u32(crc32(writer.bytes()));
  return writer.bytes();
}

export interface BackupHead {
  readonly header: BackupHeader;
  readonly bytes: Buffer;
}

/**
 * Decodes the head at the start of `start`, which holds the first HEAD_BYTES_MAX bytes of a file,
 * or all of a shorter one.
 */
export function decodeHead(start: Buffer): BackupHead | BackupDefect {
  const magic = start.subarray(0, BACKUP_MAGIC.length);
  if (!magic.equals(BACKUP_MAGIC.subarray(0, magic.length))) return "foreign";
  if (start.length < PREFIX_BYTES) return "truncated";
  const crcAt = PREFIX_BYTES + start.readUInt32LE(PREFIX_BYTES - 4);
  if (crcAt + CRC_BYTES > HEAD_BYTES_MAX) return "altered";
  if (crcAt + CRC_BYTES > start.length) return "truncated";
  if (crc32(start.subarray(0, crcAt)) !== start.readUInt32LE(crcAt)) return "altered";
  if (start.readUInt16LE(BACKUP_MAGIC.length) !== BACKUP_VERSION) return "newer";
  try {
    const reader = new ByteReader(start.subarray(PREFIX_BYTES, crcAt));
    if (reader.u32() > FEATURE_LEVEL_MAX) return "newer";
    return { header: readHeader(reader), bytes: start.subarray(0, crcAt + CRC_BYTES) };
  } catch (error) {
    if (error instanceof MalformedBytes) return "altered";
    throw error;
  }
}

function readHeader(reader: ByteReader): BackupHeader {
  const header: BackupHeader = {
    clusterName: reader.text(),
    clusterId: reader.text(),
    nodeId: reader.text(),
    createdAtMs: reader.u64(),
    last: { index: reader.u64(), term: reader.u64() },
    bytes: reader.u64(),
    hasStateMachine: reader.u8() === 1,
    configuration: readConfiguration(reader),
  };
  if (reader.left > 0 || header.createdAtMs > TIME_MS_MAX) throw new MalformedBytes("the header is malformed");
  return header;
}
