/**
 * Measures how long this thread's event loop stalled, and why. A timer is due `periodMs` after each sample, and its
 * lateness counts as the length of the stall, so the part before the timer was due is missed. The operating system's
 * statistics show whether the thread ran other code, waited for a CPU, or did neither and so was frozen.
 *
 * A sample costs two system calls. The timer does not wake a thread that handles heartbeats anyway, because `beat`
 * takes a sample too. `stallsSince` checks the clock first, so it reports a stall even before the late timer has fired.
 */

import type { Clock, Timer } from "../../../platform/clock.ts";
import type { ThreadMeter, ThreadUse } from "../../../platform/thread-meter.ts";

export interface EventLoopStall {
  readonly kind: "paused" | "blocked" | "starved" | "stood";
  readonly untilMs: number;
  readonly forMs: number;
}

/**
 * Receives the lateness of every sample, however small. `waitedMs` is how long the thread has waited for a core since
 * the previous sample, or 0 if the operating system does not say.
 */
export type OnEventLoopDelay = (ms: number, waitedMs: number) => void;

const STALLS_MAX = 32;
/** Shorter delays do not count as stalls. */
const STALL_MIN_MS = 20;
const KEPT_MS = 60_000;
const PERIOD_MIN_MS = 5;
const PERIOD_MAX_MS = 125;
const DETAILED_PERIOD_MS = 25;
/** The period in heartbeat intervals. It is above 1, so that even a slightly late heartbeat comes before the timer. */
const PERIOD_HEARTBEATS = 1.25;

export const eventLoopPeriodMs = (heartbeatMs: number): number =>
  Math.min(PERIOD_MAX_MS, Math.max(PERIOD_MIN_MS, PERIOD_HEARTBEATS * heartbeatMs));

export class EventLoopMonitor {
  readonly #clock: Clock;
  readonly #meter: ThreadMeter;
  readonly #usualPeriodMs: number;
  readonly #needsDetail: (() => boolean) | undefined;
  #periodMs: number;
  readonly #onDelay: OnEventLoopDelay | undefined;
  #stalls: EventLoopStall[] = [];
  #timer: Timer | null = null;
  #lastMs: number;
  #lastUse: ThreadUse | null;

  /** While `needsDetail` returns true, the period is short, so that the samples also show short stalls. */
  constructor(
    clock: Clock,
    meter: ThreadMeter,
    heartbeatMs: number,
    onDelay?: OnEventLoopDelay,
    needsDetail?: () => boolean,
  ) {
    this.#needsDetail = needsDetail;
    this.#onDelay = onDelay;
    this.#clock = clock;
    this.#meter = meter;
    this.#usualPeriodMs = eventLoopPeriodMs(heartbeatMs);
    this.#periodMs = this.#usualPeriodMs;
    this.#lastMs = clock.nowMs();
    this.#lastUse = meter.read();
    this.#arm();
  }

  /** Returns the stalls that ended at or after `sinceMs`, oldest first. */
  stallsSince(sinceMs: number): readonly EventLoopStall[] {
    if (this.#lateMs() >= STALL_MIN_MS) this.#sample();
    return this.#stalls.filter(({ untilMs }) => untilMs >= sinceMs);
  }

  /** Called when the thread is awake for other work. It takes at most two samples per period. */
  beat(nowMs: number): void {
    if (this.#timer === null || nowMs - this.#lastMs < this.#periodMs / 2) return;
    this.#timer.cancel();
    this.#sample();
    this.#arm();
  }

  close(): void {
    this.#timer?.cancel();
    this.#timer = null;
    this.#meter.close();
  }

  #arm(): void {
    this.#periodMs = this.#needsDetail?.() ? Math.min(DETAILED_PERIOD_MS, this.#usualPeriodMs) : this.#usualPeriodMs;
    this.#timer = this.#clock.at(this.#lastMs + this.#periodMs, () => {
      this.#sample();
      this.#arm();
    });
  }

  #lateMs(): number {
    return this.#clock.nowMs() - this.#lastMs - this.#periodMs;
  }

  #sample(): void {
    const forMs = this.#lateMs();
    const use = this.#meter.read();
    const before = this.#lastUse;
    this.#lastMs += forMs + this.#periodMs;
    this.#lastUse = use;
    this.#onDelay?.(Math.max(0, forMs), use === null || before === null ? 0 : use.waitedMs - before.waitedMs);
    if (forMs < STALL_MIN_MS) return;
    this.#stalls = this.#stalls.filter(({ untilMs }) => untilMs >= this.#lastMs - KEPT_MS);
    this.#stalls.push({ kind: kindOf(forMs, before, use), untilMs: this.#lastMs, forMs });
    if (this.#stalls.length > STALLS_MAX) this.#forgetShortest();
  }

  /** A long stall explains more than a recent one. */
  #forgetShortest(): void {
    const shortest = this.#stalls.reduce((a, b) => (b.forMs < a.forMs ? b : a));
    this.#stalls = this.#stalls.filter((stall) => stall !== shortest);
  }
}

function kindOf(forMs: number, before: ThreadUse | null, after: ThreadUse | null): EventLoopStall["kind"] {
  if (before === null || after === null) return "stood";
  const ranMs = after.ranMs - before.ranMs;
  const waitedMs = after.waitedMs - before.waitedMs;
  if (ranMs + waitedMs < forMs / 2) return "paused";
  return waitedMs > ranMs ? "starved" : "blocked";
}
