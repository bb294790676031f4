/**
 * A connection's line, which can be slow or silent. Like TCP, it loses nothing and keeps the order. A new delay also applies to what is
 * in transit, so a line that heals delivers everything at once.
 */

export class SlowLine {
  readonly #inTransit = new Set<{ readonly sentAtMs: number; readonly arrive: () => void }>();
  #delayMs = 0;
  #timer: NodeJS.Timeout | undefined;

  /** Whether `send` delivers at once. */
  get isClear(): boolean {
    return this.#delayMs === 0 && this.#inTransit.size === 0;
  }

  /** Infinity makes the line silent. */
  setDelay(delayMs: number): void {
    this.#delayMs = delayMs;
    this.#deliverDue();
  }

  send(arrive: () => void): void {
    if (this.isClear) return arrive();
    this.#inTransit.add({ sentAtMs: performance.now(), arrive });
    if (this.#inTransit.size === 1) this.#deliverDue();
  }

  #deliverDue(): void {
    for (const item of this.#inTransit) {
      clearTimeout(this.#timer);
      const leftMs = item.sentAtMs + this.#delayMs - performance.now();
      if (leftMs > 0) {
        if (Number.isFinite(leftMs)) this.#timer = setTimeout(() => this.#deliverDue(), leftMs).unref();
        return;
      }
      this.#inTransit.delete(item);
      item.arrive();
    }
  }
}
