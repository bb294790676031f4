/**
 * Limits the writes that the schedules of a client have under way. Thousands may be due at the same moment, and a write that waits in the
 * session takes far more memory than a place in this queue. Runs begin before anything else is done.
 */
import { Fifo } from "../../platform/fifo.ts";
import { onAbort } from "../calls/signals.ts";

const STEPS_MAX = 256;

export class StepLimit {
  readonly #waiting = { start: new Fifo<() => void>(), other: new Fifo<() => void>() };
  #running = 0;

  /** Once `stop` has aborted, the step waits no longer. */
  async run<T>(kind: "start" | "other", stop: AbortSignal, step: () => Promise<T>): Promise<T> {
    if (this.#running < STEPS_MAX || stop.aborted) this.#running += 1;
    else await this.#turn(this.#waiting[kind], stop);
    try {
      return await step();
    } finally {
      const { start, other } = this.#waiting;
      this.#running -= 1;
      while (this.#running < STEPS_MAX && start.size + other.size > 0) (start.shift() ?? other.shift())?.();
    }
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
    });
  }
}
