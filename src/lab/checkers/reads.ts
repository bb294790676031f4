/**
 * Checks that a linearizable read sees everything that was committed before the read was requested (thesis 6.4). The
 * serving node must have applied the log at least as far as any server had committed it at that moment. This is
 * stricter than checking the clients' history, because clients may not know of a committed write yet, and it detects a
 * stale read immediately.
 */
import type { Index } from "../../lib/raft/core/types.ts";
import type { Ledger } from "./ledger.ts";
import type { ReportViolation } from "./server-view.ts";

export class Reads {
  readonly #report: ReportViolation;
  readonly #ledger: Ledger;

  constructor(report: ReportViolation, ledger: Ledger) {
    this.#report = report;
    this.#ledger = ledger;
  }

  /** Records the start of a read. Call the result with the `appliedIndex` at which the read was served. */
  begin(instance: string): (appliedIndex: Index) => void {
    const { lastIndex } = this.#ledger;
    return (appliedIndex) => {
      if (appliedIndex < lastIndex)
        this.#report(
          `${instance} serves a read at index ${appliedIndex}, but index ${lastIndex} was committed before the read was requested`,
        );
    };
  }
}
