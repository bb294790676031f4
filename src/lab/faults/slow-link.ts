/**
 * A link that can be slow or silent: a client's connection, or the way to a disk. Like TCP, it loses nothing and keeps
 * the order. A new delay also applies to what is in transit, so a link that heals delivers everything at once.
 */
import type { Timer } from "../../lib/platform/clock.ts";
import { type FaultTimers, realFaultTimers } from "./timers.ts";

export class SlowLink {
  readonly #timers: FaultTimers;
  readonly #inTransit = new Set<{ readonly sentAtMs: number; readonly arrive: () => void }>();
  #delayMs = 0;
  #timer: Timer | undefined;

  constructor(timers = realFaultTimers) {
    this.#timers = timers;
  }

  /** Whether `send` delivers at once. */
  get isClear(): boolean {
    return this.#delayMs === 0 && this.#inTransit.size === 0;
  }

  /** Infinity makes the link silent. */
  setDelay(delayMs: number): void {
    this.#delayMs = delayMs;
    this.#deliverDue();
  }

  send(arrive: () => void): void {
    if (this.isClear) return arrive();
    this.#inTransit.add({ sentAtMs: this.#timers.nowMs(), arrive });
    if (this.#inTransit.size === 1) this.#deliverDue();
  }

  #deliverDue(): void {
    for (const item of this.#inTransit) {
      this.#timer?.cancel();
      const dueMs = item.sentAtMs + this.#delayMs;
      if (dueMs > this.#timers.nowMs()) {
        if (Number.isFinite(dueMs)) this.#timer = this.#timers.at(dueMs, () => this.#deliverDue());
        return;
      }
      this.#inTransit.delete(item);
      item.arrive();
    }
  }
}
