/**
 * Converts log entries to and from their wire form. An entry travels without its index, which follows from its
 * position.
 *
 * The entries of one message have consecutive indexes, and their terms never decrease. Encoding throws otherwise.
 * Decoding also rejects an entry whose term is above the leader's.
 *
 * The entries are written straight into their frame, because protobufjs would move each command once more for every
 * message around it.
 */
import type { Entry } from "../raft/core/entry.ts";
import type { AppendEntries } from "../raft/core/message.ts";
import type { LogPosition, Term } from "../raft/core/types.ts";
import { copyCommands } from "../raft/driver/apply/entry-pages.ts";
import type { DecodeProblem } from "../raft/ports/codec.ts";
import { configurationFrom, wireConfiguration } from "./configurations.ts";
import { checkedCount, isCount } from "./counts.ts";
import { bytesFrom } from "./protobuf.ts";
import { AppendEntries as AppendEntriesSchema, Configuration, type WireEntry } from "./schema.ts";
import { ENTRIES_MAX } from "./shapes.ts";

/** A tag is the field number * 8 + the wire type. */
const APPEND_ENTRIES_TAG = 0x102;
const ENTRIES_TAG = 0x22;
const TERM_TAG = 0x08;
const NO_OP_TAG = 0x12;
const COMMAND_TAG = 0x1a;
const CONFIGURATION_TAG = 0x22;

/** Returns a frame of `start`, which holds an envelope without a body, and the field `Envelope.appendEntries`. */
export function withAppendEntries(start: Uint8Array, { prev, entries, commitIndex }: AppendEntries): Uint8Array {
  checkOrder(prev, entries);
  const counts = AppendEntriesSchema.encode({
    prevIndex: checkedCount(prev.index, "prev.index"),
    prevTerm: checkedCount(prev.term, "prev.term"),
    commitIndex: checkedCount(commitIndex, "commitIndex"),
  }).finish(true);
  const length = entries.reduce((sum, entry) => sum + fieldBytes(ENTRIES_TAG, lengthOf(entry)), counts.length);
  const frame = Buffer.allocUnsafe(start.length + fieldBytes(APPEND_ENTRIES_TAG, length));
  frame.set(start);
  let at = writeTagged(frame, start.length, APPEND_ENTRIES_TAG, length);
  frame.set(counts, at);
  at += counts.length;
  for (const entry of entries) at = writeEntry(frame, at, entry);
  return frame;
}

const NOTHING = new Uint8Array();

function contentOf(entry: Entry): Uint8Array {
  if (entry.type === "command") return entry.command;
  if (entry.type === "noOp") return NOTHING;
  return Configuration.encode(wireConfiguration(entry.configuration)).finish();
}

function checkOrder(prev: LogPosition, entries: readonly Entry[]): void {
  if (entries.length > ENTRIES_MAX) throw new RangeError(`${entries.length} entries: at most ${ENTRIES_MAX}`);
  let previous = { index: prev.index, term: 0 };
  for (const entry of entries) {
    checkedCount(entry.index, "entry.index");
    checkedCount(entry.term, "entry.term");
    if (entry.index !== previous.index + 1) throw new TypeError(`entry ${entry.index} follows entry ${previous.index}`);
    if (entry.term < previous.term) throw new TypeError(`the term falls from ${previous.term} to ${entry.term}`);
    previous = entry;
  }
}

function tagOf({ type }: Entry): number {
  if (type === "command") return COMMAND_TAG;
  return type === "noOp" ? NO_OP_TAG : CONFIGURATION_TAG;
}

const lengthOf = (entry: Entry): number =>
  varintBytes(TERM_TAG) + varintBytes(entry.term) + fieldBytes(tagOf(entry), contentOf(entry).length);

const fieldBytes = (tag: number, length: number): number => varintBytes(tag) + varintBytes(length) + length;

function writeEntry(bytes: Uint8Array, start: number, entry: Entry): number {
  const content = contentOf(entry);
  let at = writeTagged(bytes, start, ENTRIES_TAG, lengthOf(entry));
  at = writeTagged(bytes, at, TERM_TAG, entry.term);
  at = writeTagged(bytes, at, tagOf(entry), content.length);
  bytes.set(content, at);
  return at + content.length;
}

/** Writes a tag and a number or a length, and returns the offset after them. */
const writeTagged = (bytes: Uint8Array, at: number, tag: number, value: number): number =>
  writeVarint(bytes, writeVarint(bytes, at, tag), value);

function varintBytes(value: number): number {
  let bytes = 1;
  for (let rest = value; rest >= 0x80; rest = Math.floor(rest / 0x80)) bytes += 1;
  return bytes;
}

/** Writes a count as a varint, and returns the offset after it. */
function writeVarint(bytes: Uint8Array, start: number, value: number): number {
  let position = start;
  let rest = value;
  for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) {
    bytes[position] = (rest % 0x80) | 0x80;
    position += 1;
  }
  bytes[position] = rest;
  return position + 1;
}

/** Returns the entries that follow `prev`, with copies of their commands. `leaderTerm` is the term of the envelope. */
export function entriesFrom(
  wire: readonly WireEntry[],
  prev: LogPosition,
  leaderTerm: Term,
): readonly Entry[] | DecodeProblem {
  if (wire.length > ENTRIES_MAX || !isCount(prev.index + wire.length) || prev.term > leaderTerm) return "outOfRange";
  const commands = copyCommands(wire.map(({ command }) => bytesFrom(command)));
  const entries: Entry[] = [];
  let term = Math.max(prev.term, 1);
  for (const one of wire) {
    const own = one.term ?? 0;
    if (!isCount(own) || own < term || own > leaderTerm) return "outOfRange";
    term = own;
    const entry = entryFrom(one, prev.index + entries.length + 1, term, commands[entries.length] ?? NOTHING);
    if (typeof entry === "string") return entry;
    entries.push(entry);
  }
  return entries;
}

function entryFrom(wire: WireEntry, index: number, term: Term, command: Uint8Array): Entry | DecodeProblem {
  switch (wire.kind) {
    case "command":
      return { type: "command", index, term, command };
    case "noOp":
      return { type: "noOp", index, term };
    case "configuration": {
      const configuration = configurationFrom(wire.configuration);
      return typeof configuration === "string" ? configuration : { type: "configuration", index, term, configuration };
    }
    default:
      return "unknownBody";
  }
}
