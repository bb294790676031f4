/**
 * Decides when the leader logs the time that has passed, for one term. The sum of these times is the store's clock, by
 * which TTLs of keys are measured (`store/expiries.ts`), and the pause of the locks after a restore.
 *
 * The time after a leader's last entry is lost when the leader changes. A new leader therefore logs often at first, and
 * then less and less, so that at most a fifth of its term is lost. Nothing is logged while no TTL runs.
 */
import { DRIFT_MAX } from "../../../raft/core/types.ts";
import type { StoreState } from "../../../store/state.ts";

/** How soon a new TTL begins. Keys that are written meanwhile share the entry. */
const BEGIN_GAP_MS = 50;
const GAP_MS_MIN = 100;
const GAP_MS_MAX = 10_000;
/** Keys that expire within this time of each other share an entry. */
const EXPIRY_GAP_MS = 10;

/** The leader's clock may run fast, and a TTL must not end early. */
const RATE = 1 - DRIFT_MAX;

export class StoreClock {
  readonly #state: StoreState;
  readonly #sinceMs: number;
  /** The time up to which this leader has logged. */
  #loggedMs: number;
  #loggedBeforeMs = 0;

  constructor(state: StoreState, nowMs: number) {
    this.#state = state;
    this.#sinceMs = nowMs;
    this.#loggedMs = nowMs;
  }

  /** The time at which the next entry is due, or Infinity. */
  get dueAtMs(): number {
    const { keyExpiries, completions, queues, clockMs } = this.#state;
    const resumeMs = queues.pausedUntilMs ?? Number.POSITIVE_INFINITY;
    const leftMs = Math.min(keyExpiries.nextMs, completions.nextMs, resumeMs) - clockMs;
    if (leftMs <= 0) return this.#loggedMs;
    const untilExpiryMs = Math.max(EXPIRY_GAP_MS, (leftMs + 1) / RATE);
    if (keyExpiries.hasNotBegun || completions.hasNotBegun)
      return this.#loggedMs + Math.min(untilExpiryMs, BEGIN_GAP_MS);
    if (leftMs === Number.POSITIVE_INFINITY) return leftMs;
    const gapMs = Math.min(GAP_MS_MAX, Math.max(GAP_MS_MIN, (this.#loggedMs - this.#sinceMs) / 4));
    return this.#loggedMs + Math.min(untilExpiryMs, gapMs);
  }

  /** Undoes the last `takeElapsedMs`, whose entry will never be applied. */
  putBack(): void {
    this.#loggedMs = this.#loggedBeforeMs;
  }

  /** Returns the time that has not been logged yet. */
  unloggedMs(nowMs: number): number {
    return Math.floor((nowMs - this.#loggedMs) * RATE);
  }

  /** Returns the time since the last call, for an entry that is appended now. */
  takeElapsedMs(nowMs: number): number {
    const elapsedMs = this.unloggedMs(nowMs);
    this.#loggedBeforeMs = this.#loggedMs;
    this.#loggedMs = nowMs;
    return elapsedMs;
  }
}
