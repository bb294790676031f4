/**
 * Limits how often a node that dies is restarted: at most `max` times within any `withinMs`. Further restarts would
 * only hide the defect. Attempts that fail because NATS is unreachable do not count.
 */
import { GraftError, isGraftError } from "../../lib/errors.ts";
import type { RestartOptions } from "./options.ts";

/** The pause before the second restart within `withinMs`. It doubles for each further restart. */
const PAUSE_MS = 50;
const PAUSE_MS_MAX = 5_000;
/** The pause between two attempts to start a node while NATS is unreachable. */
export const NATS_AGAIN_MS = 500;

export const isNatsAway = (error: unknown): boolean => isGraftError(error) && error.code === "NATS_UNREACHABLE";

export class Restarts {
  readonly #options: RestartOptions;
  readonly #atMs = new Map<string, number[]>();

  constructor(options: RestartOptions) {
    this.#options = options;
  }

  /** Returns the pause before the node's next restart, or null if the limit is reached. */
  next(node: string, nowMs: number): number | null {
    const { max, withinMs } = this.#options;
    const recent = (this.#atMs.get(node) ?? []).filter((atMs) => nowMs - atMs < withinMs);
    this.#atMs.set(node, recent);
    if (recent.length >= max) return null;
    recent.push(nowMs);
    return recent.length === 1 ? 0 : Math.min(PAUSE_MS_MAX, PAUSE_MS * 2 ** (recent.length - 2));
  }

  exhausted(node: string): GraftError {
    const { max, withinMs } = this.#options;
    const message = `${node} has died more than ${max} times within ${withinMs} ms, and is not started again`;
    return new GraftError("RESTARTS_EXHAUSTED", message, { node, max, withinMs });
  }
}
