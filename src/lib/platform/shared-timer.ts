/**
 * Runs all timers of a thread on one Node.js timer. Each Node.js timer costs a wake-up even if it is cancelled, because
 * cancelling does not postpone the event loop's wait. An idle node postpones most of its timers with every heartbeat.
 *
 * - No timer fires before its `atMs`, although a Node.js timer can fire up to 1 ms early. A short timer is then armed
 *   again. A long timer is armed 1 ms late from the start, because a second wake-up costs more than that millisecond.
 * - Timers that are due together fire in the order of `atMs`.
 * - When the earliest deadline only moves later, the Node.js timer is left alone. It is armed again when it fires.
 */
import { AsyncResource } from "node:async_hooks";
import type { Timer } from "./clock.ts";
import { clearTimeout, setTimeout } from "./timers.ts";

/** From this duration on, one more millisecond does not matter. */
const LONG_MS = 50;
const HORIZON_MS = 250;
/** Node.js fires at once for a longer delay, so longer waits are split. */
const NODE_MS_MAX = 2 ** 31 - 1;

interface Waiting extends Timer {
  readonly atMs: number;
  readonly callback: () => void;
}

/** Jest's `--detectOpenHandles` reports every resource as open unless its `hasRef` says otherwise. */
export class CallbackScope extends AsyncResource {
  hasRef(): boolean {
    return false;
  }
}

export class SharedTimer {
  /** Callbacks must not run in the asynchronous context of whichever caller happened to arm the timer last. */
  readonly #scope = new CallbackScope("graft-ts timer");
  /**
   * The timers that are due before `#horizonMs`, and the rest. Thousands of long timers thus add nothing to
   * the cost of a short one.
   */
  readonly #near = new Set<Waiting>();
  readonly #far = new Set<Waiting>();
  #horizonMs = Number.NEGATIVE_INFINITY;
  #handle: NodeJS.Timeout | null = null;
  /** The deadline for which the Node.js timer is armed, or Infinity. */
  #armedAtMs = Number.POSITIVE_INFINITY;
  readonly #nowMs: () => number;
  readonly #fire = (): void => this.#fireDue();

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  at(atMs: number, callback: () => void): Timer {
    const timer: Waiting = { atMs, callback, cancel: () => this.#cancel(timer) };
    (atMs < this.#horizonMs ? this.#near : this.#far).add(timer);
    if (atMs < this.#armedAtMs) this.#arm(atMs);
    return timer;
  }

  /** Cancelling the last timer also clears the Node.js timer, which would otherwise keep the process alive. */
  #cancel(timer: Waiting): void {
    if ((this.#near.delete(timer) || this.#far.delete(timer)) && this.#near.size + this.#far.size === 0) this.#disarm();
  }

  #arm(atMs: number): void {
    this.#disarm();
    const restMs = Math.min(Math.max(0, Math.ceil(atMs - this.#nowMs())), NODE_MS_MAX - 1);
    this.#armedAtMs = atMs;
    this.#handle = this.#scope.runInAsyncScope(() => setTimeout(this.#fire, restMs < LONG_MS ? restMs : restMs + 1));
  }

  #disarm(): void {
    if (this.#handle !== null) clearTimeout(this.#handle);
    this.#handle = null;
    this.#armedAtMs = Number.POSITIVE_INFINITY;
  }

  #fireDue(): void {
    this.#disarm();
    const nowMs = this.#nowMs();
    if (nowMs >= this.#horizonMs) this.#moveHorizon(nowMs + HORIZON_MS);
    const due = [...this.#near].filter(({ atMs }) => atMs <= nowMs).sort((a, b) => a.atMs - b.atMs);
    try {
      // A callback may cancel another timer that is due.
      for (const timer of due) if (this.#near.delete(timer)) timer.callback();
    } finally {
      this.#armForNext();
    }
  }

  #moveHorizon(toMs: number): void {
    this.#horizonMs = toMs;
    for (const timer of this.#far) if (timer.atMs < toMs && this.#far.delete(timer)) this.#near.add(timer);
  }

  #armForNext(): void {
    let nextMs = Number.POSITIVE_INFINITY;
    for (const { atMs } of this.#near.size > 0 ? this.#near : this.#far) nextMs = Math.min(nextMs, atMs);
    if (nextMs < this.#armedAtMs) this.#arm(nextMs);
  }
}
