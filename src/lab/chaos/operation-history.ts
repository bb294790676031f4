/**
 * The history of all client operations in a chaos run. It is checked incrementally so that a run can be long: each key
 * is used for a limited number of operations, then closed and checked on its own. No operation is discarded before it
 * is checked.
 *
 * For a closed key, only the set of possible final values is kept. The key is read once more at the end of the run.
 */
import { type Call, KvHistory, type KvOperation, type KvOutcome } from "../checkers/history.ts";
import { lastValues } from "../checkers/last-values.ts";
import { linearizabilityViolation } from "../checkers/linearizability.ts";

/** A history of this length is quick to check, whatever it contains. */
const OPERATIONS_A_KEY = 200;

export interface OperationHistoryOptions {
  /**
   * Distinguishes this run's keys from those of other runs on the same store. The checker assumes that keys start
   * absent.
   */
  readonly run: string;
  readonly nowMs: () => number;
  readonly slots: number;
  readonly report: (checker: "linearizability" | "acknowledged", what: string) => void;
  readonly onOperation: (operation: KvOperation) => void;
}

interface KeyHistory {
  readonly history: KvHistory;
  begun: number;
}

export interface Outage {
  readonly fromMs: number;
  readonly forMs: number;
}

/** Records the outcome of an operation in progress. */
export type EndOperation = (outcome: KvOutcome) => void;

export class OperationHistory {
  readonly #options: OperationHistoryOptions;
  /** The number of the key that each slot currently uses. */
  readonly #inUse: number[];
  readonly #histories = new Map<string, KeyHistory>();
  /** The possible final values of each key that has been checked. */
  readonly #expected = new Map<string, ReadonlySet<string | null>>();
  operations = 0;
  unknown = 0;
  #lastWriteMs: number;
  #outage: Outage;

  constructor(options: OperationHistoryOptions) {
    this.#options = options;
    this.#inUse = Array.from({ length: options.slots }, () => 0);
    this.#lastWriteMs = options.nowMs();
    this.#outage = { fromMs: this.#lastWriteMs, forMs: 0 };
  }

  /** The longest interval so far in which no write was acknowledged. */
  get longestOutage(): Outage {
    const lasting = { fromMs: this.#lastWriteMs, forMs: this.#options.nowMs() - this.#lastWriteMs };
    return lasting.forMs > this.#outage.forMs ? lasting : this.#outage;
  }

  /** All keys that were ever used. */
  get keys(): readonly string[] {
    return [...this.#expected.keys(), ...this.#histories.keys()];
  }

  /** Returns the key that a slot currently uses. Slots are numbered from 0. */
  key(slot: number): string {
    return `chaos-${this.#options.run}-${slot}.${this.#inUse[slot] ?? 0}`;
  }

  begin(client: string, slot: number, call: Call): EndOperation {
    const key = this.key(slot);
    const page = this.#page(key);
    page.begun += 1;
    const end = this.#begin(page, client, key, call);
    if (page.begun >= OPERATIONS_A_KEY) this.#inUse[slot] = (this.#inUse[slot] ?? 0) + 1;
    return end;
  }

  /** Begins the final read of a key. */
  readBack(client: string, key: string): EndOperation {
    const page = this.#page(key);
    return this.#begin(page, client, key, { type: "get" });
  }

  /** Checks all remaining keys. Operations that are still in progress count as unknown. */
  finish(): void {
    for (const [key, page] of [...this.#histories]) this.#checkKey(key, page);
  }

  #page(key: string): KeyHistory {
    const page = this.#histories.get(key) ?? { history: new KvHistory(), begun: 0 };
    this.#histories.set(key, page);
    return page;
  }

  #begin(page: KeyHistory, client: string, key: string, call: Call): EndOperation {
    const { nowMs } = this.#options;
    const startMs = nowMs();
    const id = page.history.begin(client, key, call, startMs);
    return (outcome) => {
      const endMs = nowMs();
      page.history.end(id, outcome, endMs);
      this.#count(call, outcome, endMs);
      const shownEndMs = outcome.type === "unknown" ? Number.POSITIVE_INFINITY : endMs;
      this.#options.onOperation({ client, key, call, isStale: false, startMs, endMs: shownEndMs, outcome });
      if (page.begun >= OPERATIONS_A_KEY && page.history.underWay === 0) this.#checkKey(key, page);
    };
  }

  #count(call: Call, outcome: KvOutcome, endMs: number): void {
    this.operations += 1;
    if (outcome.type === "unknown") this.unknown += 1;
    if (call.type === "get" || (outcome.type !== "done" && outcome.type !== "conflict")) return;
    this.#outage = this.longestOutage;
    this.#lastWriteMs = endMs;
  }

  #checkKey(key: string, page: KeyHistory): void {
    this.#histories.delete(key);
    const { report } = this.#options;
    const operations = page.history.operations();
    const expected = this.#expected.get(key);
    for (const { outcome } of operations)
      if (expected !== undefined && outcome.type === "read" && !expected.has(outcome.value))
        report("acknowledged", `${key} is ${outcome.value ?? "absent"} at the end, but should be ${namesOf(expected)}`);
    if (expected !== undefined) return;
    const violation = linearizabilityViolation(operations);
    if (violation !== null) report("linearizability", violation);
    this.#expected.set(key, lastValues(operations));
  }
}

const namesOf = (values: ReadonlySet<string | null>): string =>
  [...values].map((value) => value ?? "nothing").join(" or ");
