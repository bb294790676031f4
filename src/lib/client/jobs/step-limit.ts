/**
 * Limits the writes that the schedules of a client have under way. Thousands may be due at the same moment, and a write that waits in the
 * session takes far more memory than a place in this queue. Runs begin before anything else is done.
 *
 * A few writes keep a fast cluster busy, but not one on slow disks or lines. So the limit doubles whenever no write has ended for a while.
 */
import { Fifo } from "../../platform/fifo.ts";
import type { Clock, Timer } from "../../raft/ports/clock.ts";
import { onAbort } from "../calls/signals.ts";

const STEPS_MIN = 32;
const STEPS_MAX = 1024;
const GROW_AFTER_MS = 100;

export class StepLimit {
  readonly #waiting = { start: new Fifo<() => void>(), other: new Fifo<() => void>() };
  readonly #clock: Clock;
  #running = 0;
  #ended = 0;
  #limit = STEPS_MIN;
  #growTimer: Timer | null = null;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Once `stop` has aborted, the step waits no longer. */
  async run<T>(kind: "start" | "other", stop: AbortSignal, step: () => Promise<T>): Promise<T> {
    if (this.#running < this.#limit || stop.aborted) this.#running += 1;
    else await this.#turn(this.#waiting[kind], stop);
    try {
      return await step();
    } finally {
      this.#running -= 1;
      this.#ended += 1;
      this.#admitWaiting();
      if (this.#running === 0) this.#limit = STEPS_MIN;
    }
  }

  #admitWaiting(): void {
    const { start, other } = this.#waiting;
    while (this.#running < this.#limit && start.size + other.size > 0) (start.shift() ?? other.shift())?.();
    if (start.size + other.size > 0) this.#growLater();
  }

  #growLater(): void {
    if (this.#growTimer !== null || this.#limit === STEPS_MAX) return;
    const ended = this.#ended;
    // Answers that have arrived while the event loop was busy are counted first.
    const check = (): void => {
      this.#growTimer = null;
      if (this.#ended === ended) this.#limit *= 2;
      this.#admitWaiting();
    };
    this.#growTimer = this.#clock.at(this.#clock.nowMs() + GROW_AFTER_MS, () => this.#clock.afterInput(check));
  }

  #turn(queue: Fifo<() => void>, stop: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const admit = (): void => {
        cancel();
        this.#running += 1;
        resolve();
      };
      const cancel = onAbort(stop, admit);
      queue.push(() => stop.aborted || admit());
      this.#growLater();
    });
  }
}
