/**
 * Checks State Machine Safety at the level of the log (Figure 3): all servers commit the same entry at each index,
 * commitIndex and term never decrease within an instance, and a leader advances commitIndex only to an entry of its own
 * term (§5.4.2).
 */
import type { Index, Term } from "../../lib/raft/core/types.ts";
import type { Ledger } from "./ledger.ts";
import { entryText, findEntry, findTerm, type ReportViolation, type ServerView, sameEntry } from "./server-view.ts";

interface Seen {
  commitIndex: Index;
  term: Term;
  /** Whether the server was the leader at the previous check. */
  leads: boolean;
}

export class Commitment {
  readonly #report: ReportViolation;
  readonly #ledger: Ledger;
  readonly #seen = new Map<string, Seen>();

  constructor(report: ReportViolation, ledger: Ledger) {
    this.#report = report;
    this.#ledger = ledger;
  }

  check(view: ServerView): void {
    const { instance, state } = view;
    const seen = this.#seen.get(instance) ?? { commitIndex: 0, term: 0, leads: false };
    const leads = state.role.name === "leader";
    if (state.term < seen.term) this.#report(`the term of ${instance} goes back from ${seen.term} to ${state.term}`);
    if (state.commitIndex < seen.commitIndex)
      this.#report(`the commitIndex of ${instance} goes back from ${seen.commitIndex} to ${state.commitIndex}`);
    if (state.commitIndex > seen.commitIndex) this.#compare(view, seen.commitIndex);
    if (state.commitIndex > seen.commitIndex && leads && seen.leads && seen.term === state.term) this.#ownTerm(view);
    seen.commitIndex = state.commitIndex;
    seen.term = state.term;
    seen.leads = leads;
    this.#seen.set(instance, seen);
  }

  #ownTerm({ instance, state: { log, commitIndex, term } }: ServerView): void {
    const committed = findTerm(log, commitIndex);
    if (committed !== null && committed !== term)
      this.#report(`${instance} leads term ${term} and commits ${commitIndex}, an entry of term ${committed}`);
  }

  /**
   * Entries that a snapshot has replaced cannot be compared here. `state-machine-safety.ts` compares the state
   * machines.
   */
  #compare({ instance, state }: ServerView, before: Index): void {
    const from = Math.max(before, state.log.base.index) + 1;
    for (let index = from; index <= state.commitIndex; index++) {
      const entry = findEntry(state.log, index);
      const known = this.#ledger.at(index);
      if (entry === undefined) this.#report(`${instance} commits ${index}, which its log does not hold`);
      else if (known !== undefined && !sameEntry(known.entry, entry))
        this.#report(`${instance} commits ${entryText(entry)}, and ${known.by} committed ${entryText(known.entry)}`);
      else if (known === undefined && index === this.#ledger.lastIndex + 1)
        this.#ledger.add(entry, state.term, instance);
      else if (known === undefined)
        this.#report(`${instance} commits ${index} before anybody has committed ${index - 1}`);
    }
  }
}
