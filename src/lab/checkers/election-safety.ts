/**
 * Checks Election Safety: "at most one leader can be elected in a given term" (Figure 3). A leader that restarts after
 * a crash counts as a different server. It has lost its leader state and must win a new election in a new term.
 */
import type { Term } from "../../lib/raft/core/types.ts";
import type { ReportViolation, ServerView } from "./server-view.ts";

export class ElectionSafety {
  readonly #report: ReportViolation;
  readonly #leaders = new Map<Term, string>();

  constructor(report: ReportViolation) {
    this.#report = report;
  }

  check({ instance, state }: ServerView): void {
    if (state.role.name === "leader") this.leads(instance, state.term);
  }

  leads(instance: string, term: Term): void {
    const before = this.#leaders.get(term);
    if (before === undefined) this.#leaders.set(term, instance);
    else if (before !== instance) this.#report(`${before} and ${instance} both lead term ${term}`);
  }
}
