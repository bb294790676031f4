/**
 * A clock that can run fast or slow, with a wall clock that can jump.
 *
 * `nowMs` never decreases or jumps, even when the rate changes. No timer fires before its time on this clock, and a
 * new rate also applies to the timers that are already set. Without a fault, the clock equals the host's.
 */
import type { Clock, Timer, WallClock } from "../../lib/platform/clock.ts";

export interface ClockFaults {
  readonly clockRate: number;
  readonly wallAheadMs: number;
}

export class FaultyClock implements Clock, WallClock {
  readonly #inner: Clock & WallClock;
  /** The readings of the inner clock and of this clock when the rate last changed. */
  #innerBaseMs = 0;
  #baseMs = 0;
  #rate = 1;
  #wallAheadMs = 0;
  /** The rate has never been changed. */
  #isUnaltered = true;
  /** For each pending timer, the function that sets it again. */
  readonly #pending = new Set<() => void>();

  constructor(inner: Clock & WallClock) {
    this.#inner = inner;
  }

  setFaults({ clockRate, wallAheadMs }: ClockFaults): void {
    this.#wallAheadMs = wallAheadMs;
    if (clockRate === this.#rate) return;
    const innerMs = this.#inner.nowMs();
    this.#baseMs = this.#at(innerMs);
    this.#innerBaseMs = innerMs;
    this.#rate = clockRate;
    this.#isUnaltered = false;
    for (const arm of this.#pending) arm();
  }

  nowMs(): number {
    return this.#isUnaltered ? this.#inner.nowMs() : this.#at(this.#inner.nowMs());
  }

  wallMs(): number {
    return this.#inner.wallMs() + this.wallOffsetMs;
  }

  /**
   * How far the wall clock is ahead of the host's. It drifts along with the monotonic clock, because one oscillator
   * drives both.
   */
  get wallOffsetMs(): number {
    if (this.#isUnaltered) return this.#wallAheadMs;
    const innerMs = this.#inner.nowMs();
    return this.#wallAheadMs + this.#at(innerMs) - innerMs;
  }

  at(atMs: number, callback: () => void): Timer {
    let timer: Timer | undefined;
    const fire = (): void => {
      if (!this.#isUnaltered && this.nowMs() < atMs) return arm();
      this.#pending.delete(arm);
      callback();
    };
    const arm = (): void => {
      timer?.cancel();
      timer = this.#inner.at(this.#innerBaseMs + (atMs - this.#baseMs) / this.#rate, fire);
    };
    this.#pending.add(arm);
    arm();
    return {
      cancel: () => {
        this.#pending.delete(arm);
        timer?.cancel();
      },
    };
  }

  afterInput(callback: () => void): void {
    this.#inner.afterInput(callback);
  }

  #at(innerMs: number): number {
    return this.#baseMs + (innerMs - this.#innerBaseMs) * this.#rate;
  }
}
