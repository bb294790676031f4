/** Work that nobody asked for, so that a thread's event loop is late. Law: between two pieces of it the loop turns. */
export interface BusyPattern {
  readonly busyMs: number;
  readonly everyMs: number;
}

export class BusyLoop {
  #busy: BusyPattern | null = null;
  #timer: NodeJS.Timeout | undefined;

  /** Of the same again: it goes on as it was, or one that is told often would never come to its work. */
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
