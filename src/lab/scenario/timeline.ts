/**
 * Decides when each line of a scenario is due, and notices an expectation whose time earlier lines have used up.
 *
 * On a live host every line takes a little longer than planned. Such delays must not add up to a warning, so lateness
 * is measured on a second clock, the planned time. It advances by the times that the scenario names, and by the
 * duration of any other line only if that is more than a small delay.
 */

import type { Backend } from "./backend.ts";
import type { Action, Statement } from "./language/syntax.ts";
import type { Unchecked } from "./warnings.ts";

const SMALL_DELAY_MS: Readonly<Record<Backend["kind"], number>> = { simulator: 0, live: 250 };
/** A smaller difference is a rounding error. */
const PRECISION_MS = 0.001;

export class Timeline {
  readonly #backend: Pick<Backend, "kind" | "nowMs" | "until">;
  /** When the latest line began. */
  #beganMs = 0;
  #plannedBeganMs = 0;
  /** The planned duration of the latest line that has ended. */
  #plannedTookMs = 0;

  constructor(backend: Pick<Backend, "kind" | "nowMs" | "until">) {
    this.#backend = backend;
  }

  /** Waits until the statement is due. Returns a warning if it is an expectation whose time is already over. */
  async begin({ due, action }: Statement): Promise<Unchecked | null> {
    const { nowMs } = this.#backend;
    const dueMs = timeOf(due, this.#beganMs);
    if (dueMs > nowMs) await this.#backend.until(() => false, dueMs - nowMs);
    this.#beganMs = Math.max(dueMs, this.#backend.nowMs);
    const warning = isExpectation(action) ? this.#lateness(due) : null;
    this.#plannedBeganMs = Math.max(timeOf(due, this.#plannedBeganMs), this.#plannedBeganMs + this.#plannedTookMs);
    return warning;
  }

  end({ action }: Statement): void {
    const { kind, nowMs } = this.#backend;
    const tookMs = nowMs - this.#beganMs;
    if (action.type === "pass" || action.type === "expect") this.#plannedTookMs = action.forMs ?? 0;
    else this.#plannedTookMs = tookMs > SMALL_DELAY_MS[kind] ? tookMs : 0;
  }

  /** An `at` that has just come is on time. An `after` that has just come would not wait at all, which is a mistake. */
  #lateness(due: Statement["due"]): Unchecked | null {
    if (due === null) return null;
    const tookMs = this.#plannedTookMs;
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
