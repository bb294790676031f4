/**
 * Detects that the host was suspended. During a suspend the wall clock advances while the monotonic clock stands still.
 * Setting the wall clock forward looks the same, and healthy hosts do that in small steps. A small step therefore
 * counts as time that has passed, and shortens the lease by its length. Only a large one ends the lease.
 *
 * A thread that is descheduled between reading the two clocks also sees a gap. On a busy host that happens every few
 * seconds and would cost the leader its lease each time, so such a reading is repeated.
 */

import type { Clock, WallClock } from "../../platform/clock.ts";
import type { Lease } from "../core/effect.ts";

const READINGS_MAX = 10;
/** An uninterrupted reading of both clocks takes less time than this. */
const READING_MS = 1;
/** The rounding error of comparing two wall-clock readings, each in whole milliseconds. */
const ROUNDING_MS = 2;
/** Steps may take this share of a lease. With the holder's margin that leaves 65%, or almost two heartbeats. */
const LEASE_SHARE_MAX = 1 / 4;

interface Step {
  readonly noticedAtMs: number;
  readonly gainedMs: number;
}

export class SleepWatch {
  readonly #clock: Clock & WallClock;
  /** How far the wall clock was ahead of the monotonic clock at the last check. */
  #aheadMs: number;
  /**
   * The steps that are younger than one lease. A lease that rests on a heartbeat from before an older step has expired.
   */
  #steps: Step[] = [];

  constructor(clock: Clock & WallClock) {
    this.#clock = clock;
    this.#aheadMs = wallClockAheadMs(clock);
  }

  /** Returns what the wall clock has done since the last call. `nowMs` must be a fresh reading. */
  check(nowMs: number, leaseMs: number): "steady" | "stepped" | "suspended" {
    if (this.#steps.length > 0) this.#steps = this.#steps.filter(({ noticedAtMs }) => nowMs < noticedAtMs + leaseMs);
    const gainedMs = this.#takeGainMs(nowMs);
    if (gainedMs <= ROUNDING_MS) return "steady";
    this.#steps.push({ noticedAtMs: nowMs, gainedMs });
    if (this.#steppedMs <= leaseMs * LEASE_SHARE_MAX) return "stepped";
    // The core forgets all earlier heartbeats now, so these steps concern no later lease.
    this.#steps = [];
    return "suspended";
  }

  /** Takes the recent steps out of a lease, which the core has computed on the monotonic clock alone. */
  shorten(lease: Lease | null): Lease | null {
    return lease && { ...lease, untilMs: lease.untilMs - this.#steppedMs };
  }

  get #steppedMs(): number {
    return this.#steps.reduce((sum, { gainedMs }) => sum + gainedMs, 0);
  }

  #takeGainMs(nowMs: number): number {
    const estimateMs = this.#clock.wallMs() - nowMs;
    const isAsBefore = Math.abs(estimateMs - this.#aheadMs) <= ROUNDING_MS;
    const aheadMs = isAsBefore ? estimateMs : wallClockAheadMs(this.#clock);
    const gainedMs = aheadMs - this.#aheadMs;
    this.#aheadMs = aheadMs;
    return gainedMs;
  }
}

function wallClockAheadMs(clock: Clock & WallClock): number {
  let aheadMs = 0;
  for (let readings = 0; readings < READINGS_MAX; readings += 1) {
    const beforeMs = clock.nowMs();
    aheadMs = clock.wallMs() - beforeMs;
    if (clock.nowMs() - beforeMs < READING_MS) break;
  }
  return aheadMs;
}
