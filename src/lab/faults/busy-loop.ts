/**
 * Blocks a thread for `busyMs` out of every `everyMs`, to delay its event loop. The loop runs between two busy periods.
 */
export interface BusyPattern {
  readonly busyMs: number;
  readonly everyMs: number;
}

/** A shared cell that counts the interruptions of a busy loop. A busy thread reads no messages, so only this can reach it. */
export const newInterruptions = (): Int32Array => new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));

/** Ends the busy period that is under way. Any thread may call this. */
export const interruptBusyLoop = (interruptions: Int32Array): void => void Atomics.add(interruptions, 0, 1);

export class BusyLoop {
  readonly #interruptions: Int32Array;
  #busy: BusyPattern | null = null;
  #timer: NodeJS.Timeout | undefined;

  constructor(interruptions = newInterruptions()) {
    this.#interruptions = interruptions;
  }

  /**
   * Setting the same pattern again does not restart the timer. Otherwise frequent calls would postpone the busy period
   * forever.
   */
  set(busy: BusyPattern | null): void {
    if (busy?.busyMs === this.#busy?.busyMs && busy?.everyMs === this.#busy?.everyMs) return;
    clearTimeout(this.#timer);
    this.#busy = busy;
    if (busy !== null) this.#work(busy);
  }

  #work(busy: BusyPattern): void {
    const seen = Atomics.load(this.#interruptions, 0);
    this.#timer = setTimeout(
      () => {
        const untilMs = performance.now() + busy.busyMs;
        while (performance.now() < untilMs && Atomics.load(this.#interruptions, 0) === seen);
        if (this.#busy === busy) this.#work(busy);
      },
      Math.max(0, busy.everyMs - busy.busyMs),
    ).unref();
  }
}
