/**
 * A checker's read-only view of a server. The view shows the state after a complete event, never in the middle of one.
 */
import { isDeepStrictEqual } from "node:util";
import { crc32 } from "node:zlib";
import type { Entry } from "../../lib/raft/core/entry.ts";
import type { ServerState } from "../../lib/raft/core/state.ts";
import type { Index, LogPosition, Term } from "../../lib/raft/core/types.ts";

export interface ServerView {
  /** Names one run of one member's process. A restart or a new incarnation gets a new name. */
  readonly instance: string;
  readonly id: string;
  readonly incarnation: string;
  readonly state: ServerState;
}

/** Receives a one-sentence description of each violation. */
export type ReportViolation = (violation: string) => void;

type Log = ServerState["log"];

export const findEntry = (log: Log, index: Index): Entry | undefined => log.entries[index - log.base.index - 1];

/** Returns null if the log does not hold `index`, or has compacted it away. */
export const findTerm = (log: Log, index: Index): Term | null =>
  index === log.base.index ? log.base.term : (findEntry(log, index)?.term ?? null);

export const lastOf = (log: Log): LogPosition => log.entries.at(-1) ?? log.base;

/** Compares two entries directly, which is cheaper than comparing their texts. */
export function sameEntry(one: Entry, other: Entry): boolean {
  if (one === other) return true;
  if (one.index !== other.index || one.term !== other.term) return false;
  if (one.type === "command") return other.type === "command" && Buffer.compare(one.command, other.command) === 0;
  if (one.type === "noOp") return other.type === "noOp";
  return other.type === "configuration" && isDeepStrictEqual(one.configuration, other.configuration);
}

/** Formats an entry for people, with shortened incarnations and a checksum in place of a command. */
export function entryText(entry: Entry): string {
  const at = `${entry.index}:t${entry.term}`;
  if (entry.type === "command") return `${at} command ${crc32(entry.command).toString(16)}/${entry.command.length}`;
  if (entry.type === "noOp") return `${at} no-op`;
  const { voters, outgoing, learners, leaseMs, nextLeaseMs } = entry.configuration;
  const names = (members: typeof voters): string =>
    members.map(({ id, incarnation }) => `${id}~${incarnation.slice(0, 4)}`).join(",");
  const lease = nextLeaseMs === undefined ? `lease ${leaseMs} ms` : `lease ${leaseMs} to ${nextLeaseMs} ms`;
  return `${at} members ${names(voters)}/${names(outgoing)}/${names(learners)} ${lease}`;
}
