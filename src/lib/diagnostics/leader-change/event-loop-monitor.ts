/**
 * How long the own thread stood still, and why. A timer that is due `periodMs` after the last look fires late by as much as the event
 * loop was kept; what the machine says of the thread in that time tells whether it ran something else, waited for a core, or neither:
 * then it was frozen.
 *
 * Laws: it costs next to nothing (two system calls a look), and wakes no thread that has heartbeats to send or to hear: that is a
 * look, too (`beat`). A stop is known also before the timer has had its turn: who looks at the stops looks at the clock first.
 */
import type { Clock, Timer } from "../../ports/clock.ts";
import type { ThreadMeter, ThreadUse } from "../../ports/thread-meter.ts";

export interface EventLoopStall {
  readonly kind: "paused" | "blocked" | "starved" | "stood";
  readonly untilMs: number;
  readonly forMs: number;
}

const STALLS_MAX = 32;
/** A shorter one is no stop. */
const STALL_MIN_MS = 20;
const KEPT_MS = 60_000;
const PERIOD_MIN_MS = 5;
const PERIOD_MAX_MS = 125;
/** A heartbeat comes before the timer, also where it comes a little late. */
const PERIOD_HEARTBEATS = 1.25;

export class EventLoopMonitor {
  readonly #clock: Clock;
  readonly #meter: ThreadMeter;
  readonly #periodMs: number;
  #stalls: EventLoopStall[] = [];
  #timer: Timer | null = null;
  #lastMs: number;
  #lastUse: ThreadUse | null;

  constructor(clock: Clock, meter: ThreadMeter, heartbeatMs: number) {
    this.#clock = clock;
    this.#meter = meter;
    this.#periodMs = Math.min(PERIOD_MAX_MS, Math.max(PERIOD_MIN_MS, PERIOD_HEARTBEATS * heartbeatMs));
    this.#lastMs = clock.nowMs();
    this.#lastUse = meter.read();
    this.#arm();
  }

  /** Those that ended at or after `sinceMs`, in order. */
  stallsSince(sinceMs: number): readonly EventLoopStall[] {
    if (this.#lateMs() >= STALL_MIN_MS) this.#sample();
    return this.#stalls.filter(({ untilMs }) => untilMs >= sinceMs);
  }

  /** The thread has its turn for something else. Asked for often, it looks no more than twice a period. */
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
    if (forMs < STALL_MIN_MS) return;
    this.#stalls = this.#stalls.filter(({ untilMs }) => untilMs >= this.#lastMs - KEPT_MS);
    this.#stalls.push({ kind: kindOf(forMs, before, use), untilMs: this.#lastMs, forMs });
    if (this.#stalls.length > STALLS_MAX) this.#forgetShortest();
  }

  /** A long one is worth more than a late one. */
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
