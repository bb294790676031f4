/**
 * The kinds of log entries.
 *
 * Invariant: an entry never changes, and (`index`, `term`) identifies one entry in the whole cluster (§5.3).
 */
import type { Configuration, Index, LogPosition, Term } from "./types.ts";

interface At {
  readonly index: Index;
  readonly term: Term;
}

/**
 * A leader's first entry. By committing it, the leader learns which entries are committed (§8, "a blank no-op entry").
 */
export interface NoOp extends At {
  readonly type: "noOp";
}

/** A command for the state machine. */
export interface Command extends At {
  readonly type: "command";
  readonly command: Uint8Array;
}

/** A new configuration. It takes effect as soon as it is in the log, whether or not it is committed (§6). */
export interface ConfigurationEntry extends At {
  readonly type: "configuration";
  readonly configuration: Configuration;
}

export type Entry = NoOp | Command | ConfigurationEntry;

const ENTRY_OVERHEAD_BYTES = 32;
const MEMBER_BYTES = 144;

/**
 * Returns the size of an entry in a batch, in bytes with overhead. For a configuration the result is an upper bound.
 */
export function entryBytes(entry: Entry): number {
  switch (entry.type) {
    case "noOp":
      return ENTRY_OVERHEAD_BYTES;
    case "command":
      return ENTRY_OVERHEAD_BYTES + entry.command.length;
    case "configuration": {
      const { voters, outgoing, learners } = entry.configuration;
      return ENTRY_OVERHEAD_BYTES + MEMBER_BYTES * (voters.length + outgoing.length + learners.length);
    }
  }
}

export const positionOf = ({ index, term }: Entry): LogPosition => ({ index, term });
