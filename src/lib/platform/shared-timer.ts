/**
 * All timers of a thread on one of Node's. Node's own cost a wake-up each, also those that were cancelled: what the event loop waits
 * for is not put off with them. A node at rest puts off most of its timers at each heartbeat.
 *
 * Laws: no timer fires before its moment by the clock, which Node's own can by up to a ms: a short one then looks again, and a long
 * one is asked for a ms later, since a thread that wakes up twice costs more than that ms. Those that are due fire in the order of
 * their moments. Node's timer is left alone while the earliest moment only moves away, since it looks again when it fires.
 */
import type { Timer } from "../ports/clock.ts";

/** From here on a ms more is nothing. */
const LONG_MS = 50;
/** Asked for more, Node fires at once; after so long it is looked at again. */
const NODE_MS_MAX = 2 ** 31 - 1;

interface Waiting extends Timer {
  readonly atMs: number;
  readonly callback: () => void;
}

export class SharedTimer {
  readonly #waiting = new Set<Waiting>();
  #handle: NodeJS.Timeout | null = null;
  /** What Node's timer was asked for; Infinity without one. */
  #armedAtMs = Number.POSITIVE_INFINITY;
  readonly #nowMs: () => number;
  readonly #fire = (): void => this.#fireDue();

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  at(atMs: number, callback: () => void): Timer {
    const timer: Waiting = { atMs, callback, cancel: () => this.#cancel(timer) };
    this.#waiting.add(timer);
    if (atMs < this.#armedAtMs) this.#arm(atMs);
    return timer;
  }

  /** The last one to go takes Node's with it, which would keep the process. */
  #cancel(timer: Waiting): void {
    if (this.#waiting.delete(timer) && this.#waiting.size === 0) this.#disarm();
  }

  #arm(atMs: number): void {
    this.#disarm();
    const restMs = Math.min(Math.max(0, Math.ceil(atMs - this.#nowMs())), NODE_MS_MAX - 1);
    this.#armedAtMs = atMs;
    this.#handle = setTimeout(this.#fire, restMs < LONG_MS ? restMs : restMs + 1);
  }

  #disarm(): void {
    if (this.#handle !== null) clearTimeout(this.#handle);
    this.#handle = null;
    this.#armedAtMs = Number.POSITIVE_INFINITY;
  }

  #fireDue(): void {
    this.#disarm();
    const nowMs = this.#nowMs();
    const due = [...this.#waiting].filter(({ atMs }) => atMs <= nowMs).sort((a, b) => a.atMs - b.atMs);
    try {
      // One may cancel another.
      for (const timer of due) if (this.#waiting.delete(timer)) timer.callback();
    } finally {
      this.#armForNext();
    }
  }

  #armForNext(): void {
    let nextMs = Number.POSITIVE_INFINITY;
    for (const { atMs } of this.#waiting) nextMs = Math.min(nextMs, atMs);
    if (nextMs < this.#armedAtMs) this.#arm(nextMs);
  }
}
