/**
 * Checks that membership changes happen one at a time (§6; thesis 4.1): no leader's log holds two uncommitted
 * configurations. A configuration may be committed without this leader knowing, so the check uses the ledger.
 */
import type { Ledger } from "./ledger.ts";
import type { ReportViolation, ServerView } from "./server-view.ts";

export class OneChange {
  readonly #report: ReportViolation;
  readonly #ledger: Ledger;

  constructor(report: ReportViolation, ledger: Ledger) {
    this.#report = report;
    this.#ledger = ledger;
  }

  /** Must be called after the ledger has recorded this server's commits. */
  check({ instance, state }: ServerView): void {
    if (state.role.name !== "leader") return;
    const { lastIndex } = this.#ledger;
    const open = state.log.configurations.filter(({ index }) => index > lastIndex);
    if (open.length < 2) return;
    const places = open.map(({ index }) => index).join(" and ");
    this.#report(`${instance} leads term ${state.term} with changes of members at ${places}, none of them committed`);
  }
}
