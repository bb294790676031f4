/**
 * Tracks the intervals of true time in which `isLeader()` could have returned true on a node.
 *
 * It models the lease cell that a node's threads share. A lease holds once it is written to the cell, from its start to
 * its end on the host's monotonic clock. If the wall clock jumps ahead of that clock, as it does during a suspension,
 * the lease ends earlier by that much. A suspension itself belongs to no interval, because a suspended host runs no
 * code.
 */
import type { Lease } from "../../../lib/raft/core/effect.ts";
import type { Host } from "./host.ts";

/** The largest step of the wall clock that is not a jump. Two readings, each rounded to a ms, can err by this much. */
const WALL_STEP_MS = 2;

export class LeaseHold {
  readonly #host: Host;
  readonly #nowMs: () => number;
  readonly #held: (fromMs: number, untilMs: number) => void;
  #lease: Lease | null = null;
  #openedMs = 0;
  /** The wall clock minus the monotonic clock at the last `pause`. */
  #wallAheadMs = 0;
  /**
   * How far the wall clock has jumped ahead since the lease was set. Drift is left out: the lease has a margin for it.
   */
  #jumpedMs = 0;

  /** `nowMs` returns true time. `held` is called with each interval after the interval ends. */
  constructor(host: Host, nowMs: () => number, held: (fromMs: number, untilMs: number) => void) {
    this.#host = host;
    this.#nowMs = nowMs;
    this.#held = held;
  }

  /** Whether the lease holds at this moment. */
  get isHeld(): boolean {
    const nowMs = this.#nowMs();
    const lease = this.#lease;
    return lease !== null && this.#host.trueTimeMs(lease.fromMs) <= nowMs && nowMs < this.#endOf(lease);
  }

  set(lease: Lease | null): void {
    this.pause();
    this.#lease = lease;
    this.#openedMs = this.#nowMs();
    this.#jumpedMs = 0;
  }

  /** Ends the current interval. Called before a suspension, a clock change or the end of the instance. */
  pause(): void {
    this.#wallAheadMs = this.#aheadMs();
    if (this.#lease === null) return;
    const fromMs = Math.max(this.#openedMs, this.#host.trueTimeMs(this.#lease.fromMs));
    const untilMs = Math.min(this.#nowMs(), this.#endOf(this.#lease));
    this.#held(fromMs, untilMs);
    this.#openedMs = this.#nowMs();
  }

  /** Begins a new interval after a suspension or a clock change. */
  resume(): void {
    this.#openedMs = this.#nowMs();
    this.#jumpedMs += this.#aheadMs() - this.#wallAheadMs;
  }

  /** Returns the end of `lease` in true time. */
  #endOf({ untilMs }: Lease): number {
    return this.#host.trueTimeMs(untilMs - (this.#jumpedMs > WALL_STEP_MS ? this.#jumpedMs : 0));
  }

  #aheadMs(): number {
    const { clock } = this.#host;
    return clock.wallMs() - clock.nowMs();
  }
}
