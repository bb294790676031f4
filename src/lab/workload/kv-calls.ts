/**
 * The calls of one client of the key-value workload, in the simulator and in chaos runs. Every written value is unique,
 * as `checkers/history.ts` requires.
 */
import type { Call, KvOutcome } from "../checkers/history.ts";

/** A long run keeps moving to new keys. */
const SEEN_KEYS_MAX = 1_000;

export class KvCalls {
  readonly #client: string;
  /** The last value seen for each key, which the next compare-and-set expects. */
  readonly #seen = new Map<string, string | null>();
  #count = 0;

  constructor(client: string) {
    this.#client = client;
  }

  /** `kind` is a random number in [0, 1). From 0.6 on, the call is a read. */
  choose(key: string, kind: number): Call {
    if (kind < 0.4) return this.put();
    if (kind < 0.55) return { type: "cas", expected: this.#seen.get(key) ?? null, value: this.#newValue() };
    return { type: kind < 0.6 ? "delete" : "get" };
  }

  put(): Call {
    return { type: "put", value: this.#newValue() };
  }

  ended(key: string, call: Call, outcome: KvOutcome): void {
    if (this.#seen.size > SEEN_KEYS_MAX) this.#seen.clear();
    if (outcome.type === "read") this.#seen.set(key, outcome.value);
    if (outcome.type === "done" && "value" in call) this.#seen.set(key, call.value);
    if (outcome.type === "conflict") this.#seen.delete(key);
  }

  #newValue(): string {
    this.#count += 1;
    return `${this.#client}-${this.#count}`;
  }
}
