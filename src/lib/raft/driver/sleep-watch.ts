/**
 * Detects that the host was suspended. During a suspend the wall clock advances while the monotonic clock stands still.
 * Setting the wall clock forward looks the same and is treated as a suspend.
 *
 * A thread that is descheduled between reading the two clocks also sees a gap. On a busy host that happens every few
 * seconds and would cost the leader its lease each time, so such a reading is repeated.
 */
import type { Clock, WallClock } from "../ports/clock.ts";

const READINGS_MAX = 10;
/** An uninterrupted reading of both clocks takes less time than this. */
const READING_MS = 1;
/** The rounding error of comparing two wall-clock readings, each in whole milliseconds. */
const WALL_CLOCK_STEP_MS = 2;

export class SleepWatch {
  readonly #clock: Clock & WallClock;
  /** How far the wall clock was ahead of the monotonic clock at the last check. */
  #aheadMs: number;

  constructor(clock: Clock & WallClock) {
    this.#clock = clock;
    this.#aheadMs = wallClockAheadMs(clock);
  }

  /**
   * Returns whether the host has slept for more than `marginMs` since the last call. `nowMs` must be a fresh reading.
   */
  hasSlept(nowMs: number, marginMs: number): boolean {
    const estimateMs = this.#clock.wallMs() - nowMs;
    const isAsBefore = Math.abs(estimateMs - this.#aheadMs) <= WALL_CLOCK_STEP_MS;
    const aheadMs = isAsBefore ? estimateMs : wallClockAheadMs(this.#clock);
    const gainedMs = aheadMs - this.#aheadMs;
    this.#aheadMs = aheadMs;
    return gainedMs > marginMs + WALL_CLOCK_STEP_MS;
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
