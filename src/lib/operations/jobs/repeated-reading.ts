/**
 * Runs a reading of the store on request. It runs in the Raft thread, so it works in short slices and lets the thread
 * handle other input between them. The result of a long reading is reused for a while.
 */
import { type Clock, nextTurn } from "../../platform/clock.ts";
import type { Reading } from "./reading.ts";

/** The cost of one slice, in the unit of `Reading`. It covers about a hundred schedules. */
const SLICE_COST = 160 * 1024;
/** A result is reused for this long, multiplied by the number of slices that its survey took after the first. */
const REUSE_MS_PER_SLICE = 50;

export type ReadingClock = Pick<Clock, "nowMs" | "afterInput">;

export class RepeatedReading<Result> {
  latest: Result | null = null;
  readonly #clock: ReadingClock;
  readonly #begin: () => Reading<Result>;
  #result: Promise<Result> | null = null;
  #validUntilMs = 0;

  constructor(clock: ReadingClock, begin: () => Reading<Result>) {
    this.#clock = clock;
    this.#begin = begin;
  }

  get isRunning(): boolean {
    return this.#validUntilMs === Number.POSITIVE_INFINITY;
  }

  /**
   * Returns the result of the latest reading, or begins a new reading if that result has expired. The first slice of a
   * new reading runs before this method returns.
   */
  refresh(): Promise<Result> {
    if (this.#result === null || this.#clock.nowMs() >= this.#validUntilMs) this.#result = this.#run();
    return this.#result;
  }

  async #run(): Promise<Result> {
    this.#validUntilMs = Number.POSITIVE_INFINITY;
    const reading = this.#begin();
    let pauses = 0;
    try {
      let step = reading.next();
      for (let cost = 0; !step.done; step = reading.next()) {
        cost += step.value;
        if (cost < SLICE_COST) continue;
        cost = 0;
        pauses += 1;
        await nextTurn(this.#clock);
      }
      this.latest = step.value;
      return step.value;
    } finally {
      this.#validUntilMs = this.#clock.nowMs() + pauses * REUSE_MS_PER_SLICE;
    }
  }
}
