/**
 * Converts log entries to and from their wire form. An entry travels without its index, which follows from its
 * position.
 *
 * The entries of one message have consecutive indexes, and their terms never decrease. Encoding throws otherwise.
 * Decoding also rejects an entry whose term is above the leader's.
 */

import { copyEntry } from "../platform/entry-pages.ts";
import type { Entry } from "../raft/core/entry.ts";
import type { LogPosition, Term } from "../raft/core/types.ts";
import type { DecodeProblem } from "./codec-types.ts";
import { configurationFrom, wireConfiguration } from "./configurations.ts";
import { checkedCount, isCount } from "./counts.ts";
import { bytesFrom } from "./protobuf.ts";
import type { WireEntry } from "./schema.ts";
import { ENTRIES_MAX } from "./shapes.ts";

/** `entries` must follow `prev`. */
export function wireEntries(entries: readonly Entry[], prev: LogPosition): WireEntry[] {
  if (entries.length > ENTRIES_MAX) throw new RangeError(`${entries.length} entries: at most ${ENTRIES_MAX}`);
  let before = { index: prev.index, term: 0 };
  for (const entry of entries) {
    checkedCount(entry.index, "entry.index");
    checkedCount(entry.term, "entry.term");
    if (entry.index !== before.index + 1) throw new TypeError(`entry ${entry.index} follows entry ${before.index}`);
    if (entry.term < before.term) throw new TypeError(`the term falls from ${before.term} to ${entry.term}`);
    before = entry;
  }
  return entries.map(wireEntry);
}

function wireEntry(entry: Entry): WireEntry {
  const { term } = entry;
  if (entry.type === "command") return { term, command: entry.command };
  return entry.type === "noOp" ? { term, noOp: {} } : { term, configuration: wireConfiguration(entry.configuration) };
}

/**
 * Returns the entries that follow `prev`. `leaderTerm` is the term of the envelope. Commands are copied, because they
 * outlive the socket's buffer.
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
      return { type: "command", index, term, command: copyEntry(bytesFrom(wire.command)) };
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
