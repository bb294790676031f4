/** Records a scenario's writes, to compute the values that each key may hold (see `checkers/last-values.ts`). */

import { groupedBy } from "../checkers/coordination/events.ts";
import { KvHistory, type KvOperation, type KvOutcome } from "../checkers/history.ts";
import { lastValues } from "../checkers/last-values.ts";
import type { ScenarioAnswer } from "./backend.ts";

/** The name under which a backend's history records the scenario's own requests. */
export const SCENARIO_CLIENT = "scenario";

export class WriteHistory {
  readonly #history = new KvHistory();
  /** The answer to the most recently started write to each key. */
  readonly #answers = new Map<string, { answer: ScenarioAnswer | null }>();

  /** Records the start of a write, or of a delete if `value` is null. Call the result with the answer. */
  begin(key: string, value: string | null, nowMs: number): (answer: ScenarioAnswer, nowMs: number) => void {
    const id = this.#history.begin(
      SCENARIO_CLIENT,
      key,
      value === null ? { type: "delete" } : { type: "put", value },
      nowMs,
    );
    const last: { answer: ScenarioAnswer | null } = { answer: null };
    this.#answers.set(key, last);
    return (answer, answeredMs) => {
      last.answer = answer;
      this.#history.end(id, outcomeOf(answer), answeredMs);
    };
  }

  /** Allows `key` to be absent from now on, because a TTL or a lease may delete it. */
  mayExpire(key: string, nowMs: number): void {
    this.#history.end(this.#history.begin("expiry", key, { type: "delete" }, nowMs), { type: "unknown" }, nowMs);
  }

  /**
   * Returns the answer to the last write to `key`: undefined if there was no write, null if the write is still pending.
   */
  answer(key: string): ScenarioAnswer | null | undefined {
    return this.#answers.get(key)?.answer;
  }

  /** Returns the keys that have an acknowledged write. */
  keys(): string[] {
    return acknowledgedKeys(this.#history.operations());
  }

  /** Returns, for each key, the values that a read may return. */
  allowed(): Map<string, (string | null)[]> {
    const byKey = groupedBy(this.#history.operations(), ({ key }) => key);
    return new Map(Array.from(byKey, ([key, operations]) => [key, [...lastValues(operations)]]));
  }
}

/** Returns the keys for which a client of `clients N` has had a write acknowledged, given a backend's history. */
export const loadKeysIn = (history: KvHistory): string[] =>
  acknowledgedKeys(history.operations().filter(({ client }) => client !== SCENARIO_CLIENT));

function acknowledgedKeys(operations: readonly KvOperation[]): string[] {
  const acknowledged = operations.filter(({ outcome }) => outcome.type === "done");
  return [...new Set(acknowledged.map(({ key }) => key))];
}

const outcomeOf = (answer: ScenarioAnswer): KvOutcome =>
  answer.type === "done" ? { type: "done", revision: null } : answer;
