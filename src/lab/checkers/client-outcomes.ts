/**
 * Checks that the outcomes reported to clients are true (docs/internals/architecture.md, rule 10). An acknowledged
 * write was executed at the reported revision, a refused write was never executed, no command was executed twice, and
 * even a stale read returns a value that was really written.
 */

import { groupedBy } from "./coordination/events.ts";
import { type KvOperation, operationText } from "./history.ts";
import type { ReportViolation } from "./server-view.ts";

/** A put or cas that took effect on some server. */
export interface ExecutedWrite {
  readonly key: string;
  readonly value: string;
  readonly revision: number;
}

/** Each value is written to a key only once, so the pair identifies a write. */
const nameOf = (key: string, value: string): string => JSON.stringify([key, value]);

export class ClientOutcomes {
  readonly #report: ReportViolation;

  constructor(report: ReportViolation) {
    this.#report = report;
  }

  /** `executed` lists the executed writes in log order. */
  finish(operations: readonly KvOperation[], executed: readonly ExecutedWrite[]): void {
    const byName = groupedBy(executed, ({ key, value }) => nameOf(key, value));
    for (const writes of byName.values()) {
      const [first] = writes;
      const at = writes.map(({ revision }) => revision).join(", ");
      if (first !== undefined && writes.length > 1)
        this.#report(`the write of ${first.value} to ${first.key} is executed ${writes.length} times: at ${at}`);
    }
    for (const operation of operations) this.#check(operation, byName);
  }

  #check(operation: KvOperation, byName: ReadonlyMap<string, readonly ExecutedWrite[]>): void {
    const { call, outcome } = operation;
    if (outcome.type === "read" && outcome.value !== null) {
      const writes = byName.get(nameOf(operation.key, outcome.value)) ?? [];
      const written = writes.some(({ revision }) => revision === outcome.revision);
      if (!written) this.#report(`a read returned a value that was never written: ${operationText(operation)}`);
    }
    if (!("value" in call)) return;
    const writes = byName.get(nameOf(operation.key, call.value)) ?? [];
    if (outcome.type === "refused" && writes.length > 0)
      this.#report(`a refused write was executed at ${writes[0]?.revision}: ${operationText(operation)}`);
    if (outcome.type === "done" && !writes.some(({ revision }) => revision === outcome.revision))
      this.#report(`an acknowledged write is not in the cluster's log: ${operationText(operation)}`);
  }
}
