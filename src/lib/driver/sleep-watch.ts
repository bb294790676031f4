/**
 * Notices that the machine has slept: the calendar went on then, and the clock stood still. That somebody set the calendar cannot be
 * told from it, and is taken for the same.
 *
 * Law: a thread that is kept from its core between a look at the one and a look at the other is not taken for a machine that slept; it
 * looks again. On a busy machine that happens every few seconds, and would cost the leader its lease each time.
 */
import type { Clock, WallClock } from "../ports/clock.ts";

const READINGS_MAX = 10;
/** Two looks that nothing came between take less. */
const READING_MS = 1;
/** The calendar is read in whole ms, twice. */
const WALL_CLOCK_STEP_MS = 2;

export class SleepWatch {
  readonly #clock: Clock & WallClock;
  /** By how much the calendar was ahead of the clock when last looked at. */
  #aheadMs: number;

  constructor(clock: Clock & WallClock) {
    this.#clock = clock;
    this.#aheadMs = wallClockAheadMs(clock);
  }

  /** Whether the machine has slept for more than `marginMs` since the last call. `nowMs`: the clock, read just now. */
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
