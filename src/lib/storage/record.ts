/**
 * The records that a batch of the log can hold, and the state that results from them.
 *
 * Invariant: term and vote are one record, so a crash cannot separate them (Raft paper, Figure 2: both are persistent,
 * and a vote is meaningless without its term).
 *
 *   record     kind u8 | length u32 | body of that length
 *
 *   identity   1   clusterName text | nodeId text | incarnation text
 *   hardState  3   term u64 | voted u8 (0, 1) | if 1: id text | incarnation text
 *   restart    5   index u64 | term u64: all entries are dropped, and the log starts after this position
 *   extent     9   base index u64 | base term u64 | oldest u64: entries up to the base are compacted, and segments
 *                  with a generation below `oldest` are not needed
 *   entries   10   see entry-record.ts: replaces the log from the first entry's index on
 *   seal      11   generation u64: the log continues in the segment with that generation
 *   formation 12   clusterId text | configuration, see entry-record.ts
 *   level     13   feature level u32: comes first in a batch that holds a configuration above level 1, so that a
 *                  version which does not understand that level refuses the folder before it reads the configuration
 *   admitted 128   index u64: belongs to the preceding formation record, on a node that joined an existing cluster
 *
 *   text       length u16 | UTF-8
 *
 * Within a batch, the extent applies first, then the restart, then the entries. A reader may skip an unknown kind of
 * 128 or above. Any other unknown kind comes from another version, and the folder is refused. The body of a kind is
 * never extended; new fields need a new kind.
 */

import { ByteReader, type ByteWriter, MalformedBytes } from "../platform/bytes.ts";
import type { Entry } from "../raft/core/entry.ts";
import { FEATURE_LEVEL_MAX, featureLevelOf, type HardState, type LogPosition } from "../raft/core/types.ts";
import type { Formation, Identity, StorageBatch } from "../raft/ports/storage.ts";
import {
  readConfiguration,
  readEntries,
  readMember,
  writeConfiguration,
  writeEntries,
  writeMember,
} from "./entry-record.ts";

const IDENTITY = 1;
const HARD_STATE = 3;
const RESTART = 5;
const EXTENT = 9;
const ENTRIES = 10;
const SEAL = 11;
const FORMATION = 12;
const FEATURE_LEVEL = 13;
const FIRST_SKIPPABLE = 128;
const ADMITTED = 128;

/** The state that every checkpoint repeats. */
export interface LogState {
  readonly identity: Identity;
  readonly formation: Formation | null;
  readonly hardState: HardState;
}

/** How far back the log reaches. */
export interface Extent {
  readonly base: LogPosition;
  /** The generation of the oldest segment that is still needed. */
  readonly oldest: number;
}

/** The records of one batch. A field is null, or empty, if the batch has no such record. */
export interface BatchRecords {
  readonly identity: Identity | null;
  readonly formation: Formation | null;
  readonly hardState: HardState | null;
  readonly extent: Extent | null;
  readonly restartFrom: LogPosition | null;
  readonly entries: readonly Entry[];
  /** The generation of the segment in which the log continues. */
  readonly sealedBy: number | null;
}

export const NO_RECORDS: BatchRecords = {
  identity: null,
  formation: null,
  hardState: null,
  extent: null,
  restartFrom: null,
  entries: [],
  sealedBy: null,
};

export type DecodedRecords =
  | { readonly ok: true; readonly records: BatchRecords }
  | { readonly ok: false; readonly problem: "malformed" }
  | { readonly ok: false; readonly problem: "unknownKind"; readonly kind: number };

export const applyBatch = (state: LogState, batch: Pick<StorageBatch, "formation" | "hardState">): LogState => ({
  identity: state.identity,
  formation: batch.formation ?? state.formation,
  hardState: batch.hardState ?? state.hardState,
});

/**
 * Returns the state of a checkpoint, or null if the batch is not one. A checkpoint holds everything but the entries, so
 * earlier segments are needed only for their entries.
 */
export function checkpointState(records: BatchRecords): LogState | null {
  if (records.identity === null || records.hardState === null) return null;
  return { identity: records.identity, formation: records.formation, hardState: records.hardState };
}

/** Throws RangeError if a number is not a safe integer, a text is too long, or the entries have a gap. */
export function writeRecords(writer: ByteWriter, records: BatchRecords): void {
  const featureLevel = featureLevelIn(records);
  if (featureLevel > 1) writeRecord(writer, FEATURE_LEVEL, featureLevel, (to, level) => to.u32(level));
  if (records.identity !== null) writeRecord(writer, IDENTITY, records.identity, writeIdentity);
  if (records.formation !== null) writeRecord(writer, FORMATION, records.formation, writeFormation);
  const admittedIndex = records.formation?.admittedIndex;
  if (admittedIndex !== undefined) writeRecord(writer, ADMITTED, admittedIndex, (to, index) => to.u64(index));
  if (records.hardState !== null) writeRecord(writer, HARD_STATE, records.hardState, writeHardState);
  if (records.extent !== null) writeRecord(writer, EXTENT, records.extent, writeExtent);
  if (records.restartFrom !== null) writeRecord(writer, RESTART, records.restartFrom, writePosition);
  if (records.entries.length > 0) writeRecord(writer, ENTRIES, records.entries, writeEntries);
  if (records.sealedBy !== null) writeRecord(writer, SEAL, records.sealedBy, (to, generation) => to.u64(generation));
}

function featureLevelIn({ formation, entries }: BatchRecords): number {
  let level = formation === null ? 1 : featureLevelOf(formation.configuration);
  for (const entry of entries)
    if (entry.type === "configuration") level = Math.max(level, featureLevelOf(entry.configuration));
  return level;
}

export function decodeRecords(bytes: Buffer): DecodedRecords {
  try {
    return readRecords(new ByteReader(bytes));
  } catch (error) {
    if (error instanceof MalformedBytes) return { ok: false, problem: "malformed" };
    throw error;
  }
}

function readRecords(reader: ByteReader): DecodedRecords {
  let records = NO_RECORDS;
  while (reader.left > 0) {
    const kind = reader.u8();
    const bytes = reader.view(reader.u32());
    const record = readRecord(kind, bytes, records);
    if (record === null && kind < FIRST_SKIPPABLE) return { ok: false, problem: "unknownKind", kind };
    records = { ...records, ...record };
  }
  return { ok: true, records };
}

/** Returns null for an unknown kind. `before` holds the earlier records of the batch. */
function readRecord(kind: number, bytes: Buffer, before: BatchRecords): Partial<BatchRecords> | null {
  if (kind === ENTRIES) return { entries: readEntries(bytes) };
  const body = new ByteReader(bytes);
  const record = readSmallRecord(kind, body, before);
  if (record !== null && body.left > 0) throw new MalformedBytes("a record has trailing bytes");
  return record;
}

function readSmallRecord(kind: number, body: ByteReader, { formation }: BatchRecords): Partial<BatchRecords> | null {
  switch (kind) {
    case IDENTITY:
      return { identity: readIdentity(body) };
    case HARD_STATE:
      return { hardState: readHardState(body) };
    case FORMATION:
      return { formation: { clusterId: body.text(), configuration: readConfiguration(body) } };
    case ADMITTED:
      return formation === null ? null : { formation: { ...formation, admittedIndex: body.u64() } };
    case EXTENT:
      return { extent: { base: readPosition(body), oldest: body.u64() } };
    case RESTART:
      return { restartFrom: readPosition(body) };
    case SEAL:
      return { sealedBy: body.u64() };
    case FEATURE_LEVEL:
      return body.u32() <= FEATURE_LEVEL_MAX ? {} : null;
    default:
      return null;
  }
}

function writeRecord<T>(
  writer: ByteWriter,
  kind: number,
  value: T,
  write: (writer: ByteWriter, value: T) => void,
): void {
  writer.u8(kind);
  const lengthAt = writer.length;
  writer.u32(0);
  const start = writer.length;
  write(writer, value);
  writer.patchU32(writer.length - start, lengthAt);
}

function writeIdentity(writer: ByteWriter, identity: Identity): void {
  writer.text(identity.clusterName);
  writer.text(identity.nodeId);
  writer.text(identity.incarnation);
}

const readIdentity = (reader: ByteReader): Identity => ({
  clusterName: reader.text(),
  nodeId: reader.text(),
  incarnation: reader.text(),
});

function writeFormation(writer: ByteWriter, formation: Formation): void {
  writer.text(formation.clusterId);
  writeConfiguration(writer, formation.configuration);
}

export function writePosition(writer: ByteWriter, position: LogPosition): void {
  writer.u64(position.index);
  writer.u64(position.term);
}

export const readPosition = (reader: ByteReader): LogPosition => ({ index: reader.u64(), term: reader.u64() });

function writeExtent(writer: ByteWriter, extent: Extent): void {
  writePosition(writer, extent.base);
  writer.u64(extent.oldest);
}

function writeHardState(writer: ByteWriter, hardState: HardState): void {
  writer.u64(hardState.term);
  writer.u8(hardState.votedFor === null ? 0 : 1);
  if (hardState.votedFor !== null) writeMember(writer, hardState.votedFor);
}

function readHardState(reader: ByteReader): HardState {
  const term = reader.u64();
  const voted = reader.u8();
  if (voted > 1) throw new MalformedBytes("the vote flag is neither 0 nor 1");
  return { term, votedFor: voted === 1 ? readMember(reader) : null };
}
