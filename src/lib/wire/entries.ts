/**
 * Converts log entries to and from their wire form. An entry travels without its index, which follows from its
 * position.
 *
 * The entries of one message have consecutive indexes, and their terms never decrease. Encoding throws otherwise.
 * Decoding also rejects an entry whose term is above the leader's.
 *
 * The bytes of `AppendEntries.entries` (raft.proto) are written here without protobufjs, which avoids an object for
 * each entry. The same run of entries goes to every follower, so it is encoded once and cached.
 */
import type { Entry } from "../raft/core/entry.ts";
import type { LogPosition, Term } from "../raft/core/types.ts";
import type { DecodeProblem } from "../raft/ports/codec.ts";
import { configurationFrom, wireConfiguration } from "./configurations.ts";
import { checkedCount, isCount } from "./counts.ts";
import { bytesFrom } from "./protobuf.ts";
import { Configuration, type WireEntry } from "./schema.ts";
import { ENTRIES_MAX } from "./shapes.ts";

/** A tag is the field number * 8 + the wire type. */
const ENTRIES_TAG = 0x22;
const TERM_TAG = 0x08;
const NO_OP_TAG = 0x12;
const COMMAND_TAG = 0x1a;
const CONFIGURATION_TAG = 0x22;

/** The tag and length of the entry, the tag and value of its term, and the tag and length of its content. */
const OVERHEAD_BYTES_MAX = 6 + 9 + 6;

/** How many runs are cached for the other followers. A run is one batch, and takes a few hundred KiB at most. */
const RUNS = 8;

interface Run {
  readonly entries: readonly Entry[];
  readonly bytes: Uint8Array;
}

/** Caches the most recently encoded runs of entries. Entries are immutable, so the cache compares them by identity. */
export class EntryRuns {
  readonly #runs: (Run | undefined)[] = new Array<Run | undefined>(RUNS).fill(undefined);
  #next = 0;

  /** Returns the encoded entries. The caller must not modify the result, which is valid until the next call. */
  bytesOf(entries: readonly Entry[]): Uint8Array {
    for (const run of this.#runs) if (run !== undefined && sameEntries(run.entries, entries)) return run.bytes;
    // The buffer of the oldest run is reused, because large allocations set off full garbage collections.
    const spare = this.#runs[this.#next]?.bytes.buffer;
    this.#runs[this.#next] = undefined;
    const bytes = encodeEntries(entries, spare);
    this.#runs[this.#next] = { entries, bytes };
    this.#next = (this.#next + 1) % RUNS;
    return bytes;
  }
}

function sameEntries(a: readonly Entry[], b: readonly Entry[]): boolean {
  if (a.length !== b.length) return false;
  for (let place = 0; place < a.length; place += 1) if (a[place] !== b[place]) return false;
  return true;
}

/** Writes into `spare` if that is large enough. */
export function encodeEntries(entries: readonly Entry[], spare?: ArrayBufferLike): Uint8Array {
  if (entries.length > ENTRIES_MAX) throw new RangeError(`${entries.length} entries: at most ${ENTRIES_MAX}`);
  const contents = entries.map(contentOf);
  let capacity = 0;
  for (const content of contents) capacity += OVERHEAD_BYTES_MAX + content.length;
  const bytes = spare !== undefined && spare.byteLength >= capacity ? new Uint8Array(spare) : new Uint8Array(capacity);
  let at = 0;
  let previous: Entry | null = null;
  let place = 0;
  for (const entry of entries) {
    checkOrder(previous, entry);
    at = writeEntry(bytes, at, entry, contents[place] ?? NOTHING);
    previous = entry;
    place += 1;
  }
  return bytes.subarray(0, at);
}

const NOTHING = new Uint8Array();

function contentOf(entry: Entry): Uint8Array {
  if (entry.type === "command") return entry.command;
  if (entry.type === "noOp") return NOTHING;
  return Configuration.encode(wireConfiguration(entry.configuration)).finish();
}

function checkOrder(previous: Entry | null, entry: Entry): void {
  checkedCount(entry.index, "entry.index");
  checkedCount(entry.term, "entry.term");
  if (previous === null) return;
  if (entry.index !== previous.index + 1) throw new TypeError(`entry ${entry.index} follows entry ${previous.index}`);
  if (entry.term < previous.term) throw new TypeError(`the term falls from ${previous.term} to ${entry.term}`);
}

function tagOf({ type }: Entry): number {
  if (type === "command") return COMMAND_TAG;
  return type === "noOp" ? NO_OP_TAG : CONFIGURATION_TAG;
}

function writeEntry(bytes: Uint8Array, start: number, entry: Entry, content: Uint8Array): number {
  const length = 1 + varintBytes(entry.term) + 1 + varintBytes(content.length) + content.length;
  bytes[start] = ENTRIES_TAG;
  let position = writeVarint(bytes, start + 1, length);
  bytes[position] = TERM_TAG;
  position = writeVarint(bytes, position + 1, entry.term);
  bytes[position] = tagOf(entry);
  position = writeVarint(bytes, position + 1, content.length);
  bytes.set(content, position);
  return position + content.length;
}

function varintBytes(value: number): number {
  let bytes = 1;
  for (let rest = value; rest >= 0x80; rest = Math.floor(rest / 0x80)) bytes += 1;
  return bytes;
}

/** Writes a count as a varint, and returns the offset after it. */
export function writeVarint(bytes: Uint8Array, start: number, value: number): number {
  let position = start;
  let rest = value;
  for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) {
    bytes[position] = (rest % 0x80) | 0x80;
    position += 1;
  }
  bytes[position] = rest;
  return position + 1;
}

/** Returns the encoded size of a varint field with its tag. The size is 0 for the value 0, which proto3 omits. */
export const countBytes = (value: number): number => (value === 0 ? 0 : 1 + varintBytes(value));

/** Writes a varint field unless its value is 0, and returns the offset after it. */
export function writeCount(bytes: Uint8Array, at: number, tag: number, value: number): number {
  if (value === 0) return at;
  bytes[at] = tag;
  return writeVarint(bytes, at + 1, value);
}

/**
 * Returns the entries that follow `prev`. `leaderTerm` is the term of the envelope. Commands are views of the decoded
 * bytes.
 */
export function entriesFrom(
  wire: readonly WireEntry[],
  prev: LogPosition,
  leaderTerm: Term,
): readonly Entry[] | DecodeProblem {
  if (wire.length > ENTRIES_MAX || !isCount(prev.index + wire.length) || prev.term > leaderTerm) return "outOfRange";
  const entries: Entry[] = [];
  let term = Math.max(prev.term, 1);
  for (const one of wire) {
    const own = one.term ?? 0;
    if (!isCount(own) || own < term || own > leaderTerm) return "outOfRange";
    term = own;
    const entry = entryFrom(one, prev.index + entries.length + 1, term);
    if (typeof entry === "string") return entry;
    entries.push(entry);
  }
  return entries;
}

function entryFrom(wire: WireEntry, index: number, term: Term): Entry | DecodeProblem {
  switch (wire.kind) {
    case "command":
      return { type: "command", index, term, command: bytesFrom(wire.command) };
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
