/**
 * Remembers each server's state at its previous check, so that unchanged servers can be skipped. Comparing by identity
 * is safe because entries, members and roles are replaced, never mutated. A log with the same base and last entry is
 * the same log, by the log's own invariants.
 */
import type { Entry } from "../../lib/raft/core/entry.ts";
import type { ServerState } from "../../lib/raft/core/state.ts";
import type { Configuration, Index, Term } from "../../lib/raft/core/types.ts";
import type { ServerView } from "./server-view.ts";

/** Each instance has one outline, which is overwritten when its state changes. */
interface Outline {
  role: ServerState["role"];
  term: Term;
  commitIndex: Index;
  verifiedIndex: Index;
  appliedIndex: Index;
  snapshot: ServerState["snapshot"];
  base: ServerState["log"]["base"];
  length: number;
  last: Entry | undefined;
  configurations: number;
  configuration: Configuration | undefined;
}

const outlineOf = ({ role, term, commitIndex, verifiedIndex, appliedIndex, snapshot, log }: ServerState): Outline => ({
  role,
  term,
  commitIndex,
  verifiedIndex,
  appliedIndex,
  snapshot,
  base: log.base,
  length: log.entries.length,
  last: log.entries[log.entries.length - 1],
  configurations: log.configurations.length,
  configuration: log.configurations[log.configurations.length - 1]?.configuration,
});

/** Like `outlineOf`, but overwrites an existing outline. */
function update(outline: Outline, state: ServerState): void {
  const { entries, base, configurations } = state.log;
  outline.role = state.role;
  outline.term = state.term;
  outline.commitIndex = state.commitIndex;
  outline.verifiedIndex = state.verifiedIndex;
  outline.appliedIndex = state.appliedIndex;
  outline.snapshot = state.snapshot;
  outline.base = base;
  outline.length = entries.length;
  outline.last = entries[entries.length - 1];
  outline.configurations = configurations.length;
  outline.configuration = configurations[configurations.length - 1]?.configuration;
}

/** Compares field by field without allocating, because it runs after every event. */
function isAsIn(before: Outline, state: ServerState): boolean {
  const { entries, base, configurations } = state.log;
  return (
    before.role === state.role &&
    before.term === state.term &&
    before.commitIndex === state.commitIndex &&
    before.verifiedIndex === state.verifiedIndex &&
    before.appliedIndex === state.appliedIndex &&
    before.snapshot === state.snapshot &&
    before.base === base &&
    before.length === entries.length &&
    before.last === entries[entries.length - 1] &&
    before.configurations === configurations.length &&
    before.configuration === configurations[configurations.length - 1]?.configuration
  );
}

export class LastChecked {
  readonly #outlines = new Map<string, Outline>();

  /** Returns whether the state has changed since the previous call, and remembers the current state. */
  isNew({ instance, state }: ServerView): boolean {
    const before = this.#outlines.get(instance);
    if (before === undefined) this.#outlines.set(instance, outlineOf(state));
    else if (isAsIn(before, state)) return false;
    else update(before, state);
    return true;
  }
}
