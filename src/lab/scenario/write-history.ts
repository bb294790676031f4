/** What a scenario has written, and what must therefore be there. Law: as in `last-values`. */
import { lastValues } from "../chaos/last-values.ts";
import { History, type KvOutcome } from "../checkers/history.ts";
import type { ScenarioAnswer } from "./backend.ts";

export class WriteHistory {
  readonly #history = new History();
  /** To the last write to each key that was begun. */
  readonly #answers = new Map<string, { answer: ScenarioAnswer | null }>();

  /** `value` null: deletes. To be told the answer. */
  begin(key: string, value: string | null, nowMs: number): (answer: ScenarioAnswer, nowMs: number) => void {
    const id = this.#history.begin(
      "scenario",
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

  /** Of the last write to `key` that was begun; undefined: there was none. null: it has no answer yet. */
  answer(key: string): ScenarioAnswer | null | undefined {
    return this.#answers.get(key)?.answer;
  }

  /** Those of which a write was acknowledged. */
  keys(): string[] {
    const acknowledged = this.#history.operations().filter(({ outcome }) => outcome.type === "done");
    return [...new Set(acknowledged.map(({ key }) => key))];
  }

  /** What may be read under a key of which a write was acknowledged. */
  allowed(key: string): (string | null)[] {
    return [...lastValues(this.#history.operations().filter((one) => one.key === key))];
  }
}

const outcomeOf = (answer: ScenarioAnswer): KvOutcome =>
  answer.type === "done" ? { type: "done", revision: null } : answer;
