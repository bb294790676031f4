/** The time in which a failover trial runs. The simulator has its own, and live clusters share `RealTime`. */
import { setTimeout as sleep } from "node:timers/promises";

export interface TrialTime {
  readonly nowMs: number;
  /** How an error names a span of this time. */
  readonly unit: "ms" | "simulated ms";
  /** Returns a number in [0, 1). */
  random(): number;
  after(ms: number, callback: () => void): void;
  pass(forMs: number): Promise<void>;
  /** Returns false if `isDone` is not true within `withinMs`. It may return late, so it cannot time anything. */
  until(isDone: () => boolean, withinMs: number): Promise<boolean>;
}

const POLL_MS = 10;

/** The time of `performance.now`. Once `signal` is aborted, each wait rejects with its reason. */
export class RealTime implements TrialTime {
  readonly unit = "ms";
  readonly #signal: AbortSignal;

  constructor(signal: AbortSignal) {
    this.#signal = signal;
  }

  get nowMs(): number {
    return performance.now();
  }

  random(): number {
    return Math.random();
  }

  after(ms: number, callback: () => void): void {
    setTimeout(callback, ms);
  }

  async pass(forMs: number): Promise<void> {
    await sleep(forMs, undefined, { signal: this.#signal }).catch(() => undefined);
    this.#signal.throwIfAborted();
  }

  async until(isDone: () => boolean, withinMs: number): Promise<boolean> {
    return (await this.poll(async () => isDone() || null, withinMs)) !== null;
  }

  /** Calls `find` until it returns a value. Returns null if that takes longer than `withinMs`. */
  async poll<Found>(find: () => Promise<Found | null>, withinMs: number, everyMs = POLL_MS): Promise<Found | null> {
    for (const untilMs = this.nowMs + withinMs; ; await this.pass(everyMs)) {
      const found = await find();
      if (found !== null || this.nowMs >= untilMs) return found;
    }
  }
}
