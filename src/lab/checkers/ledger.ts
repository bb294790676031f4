/**
 * The cluster's committed log: each entry as the first server committed it. Entries are never changed. If another
 * server disagrees, one of the two servers is wrong, and either case is a violation.
 */
import type { Entry } from "../../lib/raft/core/entry.ts";
import type { Configuration, Index, Term } from "../../lib/raft/core/types.ts";

export interface Committed {
  readonly entry: Entry;
  /** The current term of the first server that committed the entry. */
  readonly inTerm: Term;
  readonly by: string;
}

export class Ledger {
  /** committed[i] holds the entry at index i + 1. */
  readonly #committed: Committed[] = [];
  readonly #configurations: { readonly index: Index; readonly configuration: Configuration }[] = [];

  get lastIndex(): Index {
    return this.#committed.length;
  }

  at(index: Index): Committed | undefined {
    return this.#committed[index - 1];
  }

  /** Appends the next entry. */
  add(entry: Entry, inTerm: Term, by: string): void {
    if (entry.index !== this.lastIndex + 1)
      throw new RangeError(`entry ${entry.index} cannot follow ${this.lastIndex} in the ledger`);
    this.#committed.push({ entry, inTerm, by });
    if (entry.type === "configuration")
      this.#configurations.push({ index: entry.index, configuration: entry.configuration });
  }

  /**
   * Returns the configuration in force at `index`, or null if that is the initial one or `index` is not committed yet.
   */
  configurationAt(index: Index): Configuration | null {
    if (index > this.lastIndex) return null;
    return this.#configurations.findLast((entry) => entry.index <= index)?.configuration ?? null;
  }
}
