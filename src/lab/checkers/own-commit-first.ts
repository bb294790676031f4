/**
 * Checks that no leader starts a membership change before it has committed an entry of its own term (Ongaro, 2015;
 * docs/internals/architecture.md, rule 3). Until then, the leader does not know which of the changes in its log are
 * committed.
 */
import type { ReportViolation, ServerView } from "./server-view.ts";

export class OwnCommitFirst {
  readonly #report: ReportViolation;

  constructor(report: ReportViolation) {
    this.#report = report;
  }

  check({ instance, state: { role, term, commitIndex, log } }: ServerView): void {
    if (role.name !== "leader" || commitIndex >= role.firstIndex) return;
    const latest = log.configurations.at(-1)?.index ?? 0;
    if (latest > role.firstIndex)
      this.#report(
        `${instance} leads term ${term} and changes members at ${latest}, before it has committed ${role.firstIndex}`,
      );
  }
}
