/**
 * Blocks a thread for `busyMs` out of every `everyMs`, to delay its event loop. The loop runs between two busy periods.
 */
export interface BusyPattern {
  readonly busyMs: number;
  readonly everyMs: number;
}

/**
 * Returns a shared cell that limits the length of a busy period, in ms. A busy thread reads no messages, so another
 * thread ends the period that is under way by lowering this limit.
 */
export const newBusyLimit = (): Int32Array =>
  new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT)).fill(2 ** 31 - 1);

export const setBusyLimit = (limit: Int32Array, busy: BusyPattern | null): void =>
  void Atomics.store(limit, 0, Math.ceil(busy?.busyMs ?? 0));

export class BusyLoop {
  readonly #limit: Int32Array;
  #busy: BusyPattern | null = null;
  #timer: NodeJS.Timeout | undefined;

  constructor(limit = newBusyLimit()) {
    this.#limit = limit;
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
    this.#timer = setTimeout(
      () => {
        const beganMs = performance.now();
        while (performance.now() - beganMs < Math.min(busy.busyMs, Atomics.load(this.#limit, 0)));
        if (this.#busy === busy) this.#work(busy);
      },
      Math.max(0, busy.everyMs - busy.busyMs),
    ).unref();
  }
}
