/** What a scenario has written, and what must therefore be there. Law: as in `last-values`. */
import { lastValues } from "../chaos/last-values.ts";
import { History, type Outcome } from "../checkers/history.ts";
import type { Answer } from "./backend.ts";

export class WriteBook {
  readonly #history = new History();
  /** To the last write to each key that was begun. */
  readonly #answers = new Map<string, { answer: Answer | null }>();

  /** `value` null: deletes. To be told the answer. */
  begin(key: string, value: string | null, nowMs: number): (answer: Answer, nowMs: number) => void {
    const id = this.#history.begin(
      "scenario",
      key,
      value === null ? { type: "delete" } : { type: "put", value },
      nowMs,
    );
    const last: { answer: Answer | null } = { answer: null };
    this.#answers.set(key, last);
    return (answer, answeredMs) => {
      last.answer = answer;
      this.#history.end(id, outcomeOf(answer), answeredMs);
    };
  }

  /** Of the last write to `key` that was begun; undefined: there was none. null: it has no answer yet. */
  answer(key: string): Answer | null | undefined {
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

const outcomeOf = (answer: Answer): Outcome => (answer.type === "done" ? { type: "done", revision: null } : answer);
