/**
 * Limits the writes that the schedules of a client have under way. Thousands may be due at the same moment, and a write that waits in the
 * session takes far more memory than a place in this queue. Runs begin first, then the changes of the watch are applied, and the ends of
 * runs and the releases come last. These cannot starve, because a schedule begins no run before they are done.
 *
 * A few writes keep a fast cluster busy, but not one on slow disks or lines. So the limit grows with the longest time in which no write has ended.
 */
import { Fifo } from "../../platform/fifo.ts";
import type { Clock, Timer } from "../../raft/ports/clock.ts";
import { abortablePause, onAbort } from "../calls/signals.ts";

const STEPS_MIN = 32;
const STEPS_MAX = 1024;
const DOUBLE_AFTER_MS = 100;
/** Starts are always written in batches, so this many times as many of them may be under way. */
const STARTS_FACTOR = 4;
/** After a burst of starts the other steps pause, because they would slow the cluster down for replicas that are not done with theirs. */
const PAUSE_MS_PER_START = 0.4;
const PAUSE_MS_MAX = 1500;

/** In the order of their priority. */
const KINDS = ["start", "watch", "other"] as const;
type Kind = (typeof KINDS)[number];

export class StepLimit {
  readonly #waiting = { start: new Fifo<() => void>(), watch: new Fifo<() => void>(), other: new Fifo<() => void>() };
  readonly #running = { start: 0, watch: 0, other: 0 };
  readonly #clock: Clock;
  readonly #ended: AbortSignal;
  #limit = STEPS_MIN;
  /** How many checks have passed since a write last ended. */
  #idleChecks = 0;
  #growTimer: Timer | null = null;
  /** How many starts have had to wait since the last pause. */
  #burst = 0;
  #pauses = 0;

  /** `ended` cuts a pause short, whose timer would keep the process alive. */
  constructor(clock: Clock, ended: AbortSignal) {
    this.#clock = clock;
    this.#ended = ended;
  }

  get isIdle(): boolean {
    return KINDS.every((kind) => this.#running[kind] + this.#waiting[kind].size === 0);
  }

  /** Once `stop` has aborted, the step waits no longer. */
  async run<T>(kind: Kind, stop: AbortSignal, step: () => Promise<T>): Promise<T> {
    if (this.#hasPlaceFor(kind) || stop.aborted) this.#running[kind] += 1;
    else await this.#turn(kind, stop);
    try {
      return await step();
    } finally {
      this.#running[kind] -= 1;
      if (kind !== "watch") this.#idleChecks = 0;
      this.#admitWaiting();
      if (this.#running.start + this.#running.other === 0) this.#limit = STEPS_MIN;
    }
  }

  #hasPlaceFor(kind: Kind): boolean {
    const { start, other } = this.#running;
    if (kind === "start") return start < STARTS_FACTOR * this.#limit;
    return this.#pauses === 0 && start + (kind === "other" ? other : 0) < this.#limit;
  }

  #admitWaiting(): void {
    for (const kind of KINDS) {
      const queue = this.#waiting[kind];
      while (queue.size > 0 && this.#hasPlaceFor(kind)) queue.shift()?.();
      if (queue.size > 0) this.#growLater();
      else if (kind === "start" && this.#burst > 0) this.#pause();
    }
  }

  #pause(): void {
    this.#pauses += 1;
    void abortablePause(this.#clock, Math.min(PAUSE_MS_PER_START * this.#burst, PAUSE_MS_MAX), this.#ended).then(() => {
      this.#pauses -= 1;
      this.#admitWaiting();
    });
    this.#burst = 0;
  }

  #growLater(): void {
    if (this.#growTimer !== null || this.#pauses > 0 || this.#limit === STEPS_MAX) return;
    // Answers that have arrived while the event loop was busy are counted first.
    const check = (): void => {
      this.#growTimer = null;
      this.#limit = Math.max(this.#limit, STEPS_MIN * 2 ** this.#idleChecks++);
      this.#admitWaiting();
    };
    this.#growTimer = this.#clock.at(this.#clock.nowMs() + DOUBLE_AFTER_MS, () => this.#clock.afterInput(check));
  }

  #turn(kind: Kind, stop: AbortSignal): Promise<void> {
    if (kind === "start") this.#burst += 1;
    return new Promise((resolve) => {
      const admit = (): void => {
        cancel();
        this.#running[kind] += 1;
        resolve();
      };
      const cancel = onAbort(stop, admit);
      this.#waiting[kind].push(() => stop.aborted || admit());
      this.#growLater();
    });
  }
}
