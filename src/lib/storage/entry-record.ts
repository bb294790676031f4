/**
 * The disk format of log entries and configurations.
 *
 * The entries of a record have consecutive indexes, so only the first index is stored. If an entry has an unknown type
 * or does not end where its length says, the whole record is malformed.
 *
 *   entries        first index u64 | count u32 | each: type u8 | term u64 | length u32 | body of that length
 *   body           noOp 1: none | command 2: its bytes | configuration 3: a configuration
 *   configuration  voters | outgoing | learners, each: count u16 | members, each: id text | incarnation text;
 *                  lease ms u64;
 *                  from feature level 2 on: feature level u32 | lease changing u8 (0, 1) | if 1: next lease ms u64
 */

import { ByteReader, type ByteWriter, MalformedBytes } from "../platform/bytes.ts";
import type { Entry } from "../raft/core/entry.ts";
import { type Configuration, featureLevelOf, type Member } from "../raft/core/types.ts";

const NO_OP = 1;
const COMMAND = 2;
const CONFIGURATION = 3;

export function writeMember(writer: ByteWriter, member: Member): void {
  writer.text(member.id);
  writer.text(member.incarnation);
}

export const readMember = (reader: ByteReader): Member => ({ id: reader.text(), incarnation: reader.text() });

function writeMembers(writer: ByteWriter, members: readonly Member[]): void {
  writer.u16(members.length);
  for (const member of members) writeMember(writer, member);
}

function readMembers(reader: ByteReader): Member[] {
  const members: Member[] = [];
  for (let count = reader.u16(); count > 0; count--) members.push(readMember(reader));
  return members;
}

export function writeConfiguration(writer: ByteWriter, configuration: Configuration): void {
  writeMembers(writer, configuration.voters);
  writeMembers(writer, configuration.outgoing);
  writeMembers(writer, configuration.learners);
  writer.u64(configuration.leaseMs);
  if (featureLevelOf(configuration) === 1) return;
  writer.u32(featureLevelOf(configuration));
  writer.u8(configuration.nextLeaseMs === undefined ? 0 : 1);
  if (configuration.nextLeaseMs !== undefined) writer.u64(configuration.nextLeaseMs);
}

/**
 * The configuration must be the last value in `reader`: the bytes that are left show whether it has a feature level.
 */
export function readConfiguration(reader: ByteReader): Configuration {
  const configuration = {
    voters: readMembers(reader),
    outgoing: readMembers(reader),
    learners: readMembers(reader),
    leaseMs: reader.u64(),
  };
  if (reader.left === 0) return configuration;
  const featureLevel = reader.u32();
  const isLeaseChanging = reader.u8();
  if (featureLevel < 2 || isLeaseChanging > 1) throw new MalformedBytes("a configuration has invalid settings");
  return { ...configuration, featureLevel, ...(isLeaseChanging === 1 ? { nextLeaseMs: reader.u64() } : {}) };
}

/** `entries` must not be empty. Throws RangeError if their indexes have a gap. */
export function writeEntries(writer: ByteWriter, entries: readonly Entry[]): void {
  const first = entries[0]?.index ?? 0;
  writer.u64(first);
  writer.u32(entries.length);
  let expected = first;
  for (const entry of entries) {
    if (entry.index !== expected) throw new RangeError(`expected entry ${expected}, but got entry ${entry.index}`);
    writeEntry(writer, entry);
    expected += 1;
  }
}

function writeEntry(writer: ByteWriter, entry: Entry): void {
  writer.u8(entry.type === "command" ? COMMAND : entry.type === "noOp" ? NO_OP : CONFIGURATION);
  writer.u64(entry.term);
  if (entry.type === "command") {
    writer.u32(entry.command.length);
    writer.raw(entry.command);
    return;
  }
  const lengthAt = writer.length;
  writer.u32(0);
  if (entry.type === "configuration") writeConfiguration(writer, entry.configuration);
  writer.patchU32(writer.length - lengthAt - 4, lengthAt);
}

/**
 * The returned commands are views of a single copy of the record. They do not keep the whole segment in memory, and do
 * not need one copy each.
 */
export function readEntries(record: Buffer): Entry[] {
  const reader = new ByteReader(Buffer.from(record));
  const entries: Entry[] = [];
  let index = reader.u64();
  for (let count = reader.u32(); count > 0; count--) {
    if (!Number.isSafeInteger(index)) throw new MalformedBytes("an index is not a safe integer");
    entries.push(readEntry(reader, index));
    index += 1;
  }
  if (entries.length === 0 || reader.left > 0) throw new MalformedBytes("the count of entries is wrong");
  return entries;
}

function readEntry(reader: ByteReader, index: number): Entry {
  const type = reader.u8();
  const term = reader.u64();
  const body = reader.view(reader.u32());
  if (type === COMMAND) return { type: "command", index, term, command: body };
  if (type === NO_OP && body.length === 0) return { type: "noOp", index, term };
  if (type !== CONFIGURATION) throw new MalformedBytes("an entry has an unknown type");
  const bodyReader = new ByteReader(body);
  const configuration = readConfiguration(bodyReader);
  if (bodyReader.left > 0) throw new MalformedBytes("a configuration has trailing bytes");
  return { type: "configuration", index, term, configuration };
}
