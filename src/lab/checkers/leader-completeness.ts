/**
 * Checks Leader Completeness: "if a log entry is committed in a given term, then that entry will be present in the logs
 * of the leaders for all higher-numbered terms" (Figure 3). One check at the start of each leadership suffices, because
 * a leader never removes entries.
 */
import type { Term } from "../../lib/raft/core/types.ts";
import type { Ledger } from "./ledger.ts";
import { entryText, findTerm, type ReportViolation, type ServerView } from "./server-view.ts";

export class LeaderCompleteness {
  readonly #report: ReportViolation;
  readonly #ledger: Ledger;
  /** The latest term in which each instance was checked as leader. */
  readonly #checked = new Map<string, Term>();

  constructor(report: ReportViolation, ledger: Ledger) {
    this.#report = report;
    this.#ledger = ledger;
  }

  check({ instance, state }: ServerView): void {
    if (state.role.name !== "leader") return;
    if (this.#checked.get(instance) === state.term) return;
    this.#checked.set(instance, state.term);
    for (let index = this.#ledger.lastIndex; index > state.log.base.index; index--) {
      const committed = this.#ledger.at(index);
      // A leader of a later term may have committed entries before this leader learned of that term.
      if (committed === undefined || committed.inTerm >= state.term) continue;
      if (findTerm(state.log, index) === committed.entry.term) continue;
      this.#report(
        `${instance} leads term ${state.term} without ${entryText(committed.entry)}, which ${committed.by} committed in term ${committed.inTerm}`,
      );
      return;
    }
  }
}
