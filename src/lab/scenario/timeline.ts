/**
 * Decides when each line of a scenario is due, and notices an expectation whose time earlier lines have used up.
 *
 * On a live host every line takes a little longer than planned. Such delays must not add up to a warning, so lateness
 * is measured on a second clock, the planned time. It advances by the times that the scenario names, and by the
 * duration of any other line only if that is more than a small delay. The simulator has no such delays, so there every
 * duration counts, except between lines with the same `at`: their author means them to run one after the other.
 */

import type { Backend } from "./backend.ts";
import type { Action, Statement } from "./language/syntax.ts";
import type { Unchecked } from "./warnings.ts";

const SMALL_DELAY_MS = 250;
/** A smaller difference is a rounding error. */
const PRECISION_MS = 0.001;

export class Timeline {
  readonly #backend: Pick<Backend, "kind" | "nowMs" | "until">;
  /** When the latest line began. */
  #beganMs = 0;
  /** When the latest line began, in planned time. */
  #plannedBeganMs = 0;
  /** The latest line that has ended, and how long it took. */
  #previous: { readonly statement: Statement; readonly tookMs: number } | null = null;

  constructor(backend: Pick<Backend, "kind" | "nowMs" | "until">) {
    this.#backend = backend;
  }

  /** Waits until the statement is due. Returns a warning if it is an expectation whose time is already over. */
  async begin({ due, action }: Statement): Promise<Unchecked | null> {
    const { nowMs } = this.#backend;
    const dueMs = timeOf(due, this.#beganMs);
    if (dueMs > nowMs) await this.#backend.until(() => false, dueMs - nowMs);
    this.#beganMs = Math.max(dueMs, this.#backend.nowMs);
    const tookMs = this.#countedDurationOfPrevious(due);
    const warning = isExpectation(action) ? this.#lateness(due, tookMs) : null;
    this.#plannedBeganMs = Math.max(timeOf(due, this.#plannedBeganMs), this.#plannedBeganMs + tookMs);
    return warning;
  }

  end(statement: Statement): void {
    this.#previous = { statement, tookMs: this.#backend.nowMs - this.#beganMs };
  }

  /** Returns how far the previous line advances the planned time. `nextDue` is when the following line is due. */
  #countedDurationOfPrevious(nextDue: Statement["due"]): number {
    if (this.#previous === null) return 0;
    const { statement, tookMs } = this.#previous;
    const { action, due } = statement;
    // These lines count with the duration that the scenario gives them, however long they have really taken.
    if (action.type === "pass" || action.type === "expect") return action.forMs ?? 0;
    if (tookMs > SMALL_DELAY_MS) return tookMs;
    if (this.#backend.kind === "live") return 0;
    const haveSameAt = due?.type === "at" && nextDue?.type === "at" && due.ms === nextDue.ms;
    return haveSameAt ? 0 : tookMs;
  }

  /**
   * Returns a warning if the previous line, which took `tookMs`, has used up the time of a line that is `due`. When the
   * previous line ends exactly at that time, a line with `at` is still on time. A line with `after` gets the warning,
   * because it was meant to wait and does not.
   */
  #lateness(due: Statement["due"], tookMs: number): Unchecked | null {
    if (due === null) return null;
    if (due.type === "after") return due.ms > 0 && tookMs > due.ms - PRECISION_MS ? { type: "usedUp", tookMs } : null;
    const lateMs = this.#plannedBeganMs + tookMs - due.ms;
    return lateMs > PRECISION_MS ? { type: "overdue", lateMs } : null;
  }
}

/** Returns when a line is due, given when the previous one began. */
const timeOf = (due: Statement["due"], previousMs: number): number =>
  due?.type === "at" ? due.ms : previousMs + (due?.ms ?? 0);

function isExpectation(action: Action): boolean {
  if (action.type !== "operate") return action.type === "expect" || action.type === "wait" || action.type === "audit";
  const { operation, isExpectation } = action;
  return isExpectation === true || (operation.type === "read" && operation.value !== undefined);
}
