/**
 * Stops the application's `lead()` work before a planned hand-over, and waits for it to return.
 *
 * The node stays an ordinary leader while it waits: it renews its lease and accepts writes. The deadline
 * runs on the driver's clock, so a blocked application thread cannot extend it. Hand-overs that overlap
 * share one drain and one deadline.
 */
import type { Clock } from "../../../platform/clock.ts";
import type { DriverDeps, LeaderWork } from "../driver-deps.ts";

/** The work may run in another thread, so the driver polls its shared counters at this interval. */
const POLL_MS = 2;

const OVERDUE =
  "lead() work did not return within drainMs: the hand-over continues, and the work may overlap the next leader's";

/** Resolves once `condition` holds or the clock reaches `deadlineMs`, and returns whether the condition holds. */
export async function pollUntil(clock: Clock, deadlineMs: number, condition: () => boolean): Promise<boolean> {
  while (!condition()) {
    if (clock.nowMs() >= deadlineMs) return false;
    await new Promise<void>((resolve) => clock.at(Math.min(clock.nowMs() + POLL_MS, deadlineMs), resolve));
  }
  return true;
}

export class WorkDrain {
  readonly #deps: Pick<DriverDeps, "state" | "clock" | "log">;
  readonly #work: LeaderWork;
  /** The number of hand-overs in progress. No work starts while it is above 0. */
  #handovers = 0;
  /** Set while the drain waits for the work. */
  #waiting: { readonly deadlineMs: number; readonly done: Promise<void> } | null = null;

  constructor(deps: Pick<DriverDeps, "state" | "clock" | "log">, work: LeaderWork) {
    this.#deps = deps;
    this.#work = work;
  }

  /** Whether a drain would interrupt any work. */
  get hasWork(): boolean {
    return this.#work.isRunning();
  }

  /** How much longer the drain may wait, or null if it is not waiting. */
  get leftMs(): number | null {
    if (this.#waiting === null) return null;
    return Math.max(0, Math.ceil(this.#waiting.deadlineMs - this.#deps.clock.nowMs()));
  }

  /**
   * Drains, then calls `handOver`, and lets work start again when that has settled. Without work to wait for,
   * `handOver` is called synchronously. The wait ends early if the node loses leadership.
   */
  async before<T>(handOver: (hasWaited: boolean) => Promise<T>): Promise<T> {
    this.#handovers += 1;
    try {
      if (this.#handovers === 1) this.#begin();
      const hasWaited = this.#waiting !== null;
      if (this.#waiting !== null) await this.#waiting.done;
      return await handOver(hasWaited);
    } finally {
      this.#handovers -= 1;
      if (this.#handovers === 0) this.#work.setDraining(false);
    }
  }

  #begin(): void {
    const { state, clock, log } = this.#deps;
    const { drainMs } = this.#work;
    const isOver = (): boolean => !this.#work.isAwaited() || state.role.name !== "leader";
    this.#work.setDraining(true);
    if (isOver()) return;
    const deadlineMs = clock.nowMs() + drainMs;
    const done = pollUntil(clock, deadlineMs, isOver).then((isInTime) => {
      this.#waiting = null;
      if (!isInTime && drainMs > 0) log.warn({ drainMs }, OVERDUE);
    });
    this.#waiting = { deadlineMs, done };
  }
}
