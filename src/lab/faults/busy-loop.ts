/**
 * Blocks a thread for `busyMs` out of every `everyMs`, to delay its event loop. The loop runs between two busy periods.
 */
export interface BusyPattern {
  readonly busyMs: number;
  readonly everyMs: number;
}

export class BusyLoop {
  #busy: BusyPattern | null = null;
  #timer: NodeJS.Timeout | undefined;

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
        const untilMs = performance.now() + busy.busyMs;
        while (performance.now() < untilMs);
        if (this.#busy === busy) this.#work(busy);
      },
      Math.max(0, busy.everyMs - busy.busyMs),
    ).unref();
  }
}
