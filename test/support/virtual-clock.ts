/**
 * A clock that advances only when the test says so. `pass` imitates a running event loop, which fires each timer at its
 * time. `freeze` imitates a blocked thread: time goes by, but no callback runs.
 */
import type { Clock, Timer, WallClock } from "../../src/lib/platform/clock.ts";

interface Alarm {
  readonly atMs: number;
  readonly callback: () => void;
}

const ROUNDS_MAX = 10_000;

export class VirtualClock implements Clock, WallClock {
  #nowMs = 5_000;
  /** How far the wall clock is ahead of the monotonic clock. */
  #wallAheadMs = 1_700_000_000_000;
  #alarms: Alarm[] = [];
  #afterInput: (() => void)[] = [];
  /** Called by `nowMs` after it has read the time and before it returns. */
  onReading: () => void = () => undefined;

  nowMs(): number {
    const nowMs = this.#nowMs;
    this.onReading();
    return nowMs;
  }

  wallMs(): number {
    return this.#nowMs + this.#wallAheadMs;
  }

  at(atMs: number, callback: () => void): Timer {
    const alarm = { atMs, callback };
    this.#alarms.push(alarm);
    return { cancel: () => this.#forget(alarm) };
  }

  afterInput(callback: () => void): void {
    this.#afterInput.push(callback);
  }

  get alarms(): number {
    return this.#alarms.length;
  }

  /** The number of pending `afterInput` callbacks. */
  get waiting(): number {
    return this.#afterInput.length;
  }

  /** The number of pending timers and `afterInput` callbacks together. */
  get pending(): number {
    return this.alarms + this.waiting;
  }

  /** The time of the earliest timer, or Infinity if there is none. */
  get nextAlarmMs(): number {
    return Math.min(Number.POSITIVE_INFINITY, ...this.#alarms.map(({ atMs }) => atMs));
  }

  get now(): number {
    return this.#nowMs;
  }

  /** Runs the pending `afterInput` callbacks, including any that they add. */
  settle(): void {
    for (let rounds = 0; this.#afterInput.length > 0; rounds++) {
      if (rounds > ROUNDS_MAX) throw new Error("afterInput callbacks keep adding more of them");
      for (const callback of this.#afterInput.splice(0)) callback();
    }
  }

  /** Advances only the wall clock, as when the host is suspended or its date is set. */
  sleep(forMs: number): void {
    this.#wallAheadMs += forMs;
  }

  freeze(forMs: number): void {
    this.#nowMs += forMs;
  }

  /** Fires the timers that are due, as the event loop does before it reads its sockets. */
  fireDue(): void {
    for (const alarm of this.#alarms.filter(({ atMs }) => atMs <= this.#nowMs)) {
      this.#forget(alarm);
      alarm.callback();
    }
  }

  pass(forMs: number): void {
    const untilMs = this.#nowMs + forMs;
    this.settle();
    for (let rounds = 0; this.nextAlarmMs <= untilMs; rounds++) {
      if (rounds > ROUNDS_MAX) throw new Error("timers keep setting new timers");
      this.#nowMs = Math.max(this.#nowMs, this.nextAlarmMs);
      this.fireDue();
      this.settle();
    }
    this.#nowMs = untilMs;
  }

  #forget(alarm: Alarm): void {
    this.#alarms = this.#alarms.filter((one) => one !== alarm);
  }
}
