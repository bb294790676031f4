/** Plays `audit`, which reads every key that was written and compares it with the acknowledged writes. */
import type { Backend, ScenarioAnswer } from "./backend.ts";
import type { ScenarioOperations } from "./operations.ts";
import { LineFailed } from "./result.ts";
import type { OnUnchecked } from "./warnings.ts";
import type { WriteHistory } from "./write-history.ts";

const AUDIT_MS = 30_000;
const AUDIT_RETRY_MS = 500;

export class WriteAudit {
  readonly #backend: Backend;
  readonly #operations: ScenarioOperations;
  readonly #writes: WriteHistory;
  readonly #onUnchecked: OnUnchecked;

  constructor(backend: Backend, operations: ScenarioOperations, writes: WriteHistory, onUnchecked: OnUnchecked) {
    this.#backend = backend;
    this.#operations = operations;
    this.#writes = writes;
    this.#onUnchecked = onUnchecked;
  }

  /**
   * Checks that no acknowledged write was lost. The clients of `clients N` may still be writing, so their keys need
   * only an answer here. The reads join the backend's history, whose check of linearizability judges their values.
   * @throws LineFailed
   */
  async run(): Promise<void> {
    const ofLoad = new Set(this.#backend.loadKeys());
    const keys = [...new Set([...this.#writes.keys(), ...ofLoad])];
    if (keys.length === 0) this.#onUnchecked({ type: "nothingWritten" });
    const answers = await this.#readAll(keys);
    const allowed = this.#writes.allowed();
    for (const [key, answer] of answers) {
      if (answer?.type !== "done") throw new LineFailed({ type: "answer", withinMs: AUDIT_MS, answer });
      if (ofLoad.has(key)) continue;
      const expected = allowed.get(key) ?? [];
      if (!expected.includes(answer.value)) throw new LineFailed({ type: "value", key, expected, value: answer.value });
    }
  }

  /** Returns the last answer for each key. A read that fails is repeated, because an outage may end in time. */
  async #readAll(keys: readonly string[]): Promise<Map<string, ScenarioAnswer | null>> {
    const deadlineMs = this.#backend.nowMs + AUDIT_MS;
    const answers = new Map<string, ScenarioAnswer | null>();
    for (let unread = keys; ; await this.#backend.until(() => false, AUDIT_RETRY_MS)) {
      const latest = await this.#operations.read(unread, Math.max(0, deadlineMs - this.#backend.nowMs));
      for (const [at, key] of unread.entries()) answers.set(key, latest[at] ?? answers.get(key) ?? null);
      unread = unread.filter((key) => answers.get(key)?.type !== "done");
      if (unread.length === 0 || this.#backend.nowMs + AUDIT_RETRY_MS >= deadlineMs) return answers;
    }
  }
}
