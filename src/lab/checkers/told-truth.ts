/**
 * What clients are told is true (DESIGN 3.10): what was acknowledged has been executed, at the revision that was told, and is
 * in what every server executes; what was said to be surely not executed never was; no command was executed twice; and a stale
 * read shows a state that there was.
 */
import { type KvOperation, operationText } from "./history.ts";
import type { ReportViolation } from "./server-view.ts";

/** A command that was executed somewhere: of a put or a cas that took effect. */
export interface ExecutedWrite {
  readonly key: string;
  readonly value: string;
  readonly revision: number;
}

/** Under one key each value is written once. */
const nameOf = (key: string, value: string): string => JSON.stringify([key, value]);

export class ClientOutcomes {
  readonly #report: ReportViolation;

  constructor(report: ReportViolation) {
    this.#report = report;
  }

  /** `executed`: of every put and cas that was executed, in the order of the log; a cas may have changed nothing. */
  finish(operations: readonly KvOperation[], executed: readonly ExecutedWrite[]): void {
    const byName = new Map<string, ExecutedWrite[]>();
    for (const write of executed) {
      const name = nameOf(write.key, write.value);
      byName.set(name, [...(byName.get(name) ?? []), write]);
    }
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
      if (!written) this.#report(`nobody wrote what was read: ${operationText(operation)}`);
    }
    if (!("value" in call)) return;
    const writes = byName.get(nameOf(operation.key, call.value)) ?? [];
    if (outcome.type === "refused" && writes.length > 0)
      this.#report(`said not to be executed, and executed at ${writes[0]?.revision}: ${operationText(operation)}`);
    if (outcome.type === "done" && !writes.some(({ revision }) => revision === outcome.revision))
      this.#report(`acknowledged, and not in the log of the cluster: ${operationText(operation)}`);
  }
}
