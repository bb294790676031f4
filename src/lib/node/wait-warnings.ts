/**
 * Logs what a start is waiting for, on behalf of a program that has no `onWait`.
 *
 * The time is counted for each kind of wait. A kind that passes quickly therefore causes no warning, and kinds that
 * alternate still add up. A replay or a catch-up begins a new count whenever it advances.
 */
import type { Clock, Timer } from "../raft/ports/clock.ts";
import type { Logger } from "../raft/ports/log.ts";
import type { FormationWait } from "../wire/formation-types.ts";
import { describeWait } from "./readiness.ts";

const TICK_MS = 1_000;
const WARN_AFTER_MS = 10_000;

export class WaitWarnings {
  readonly #log: Logger;
  readonly #clock: Clock;
  readonly #waitedMs = new Map<FormationWait["type"], number>();
  readonly #warned = new Set<FormationWait["type"]>();
  #timer: Timer | undefined;
  #current: FormationWait | null = null;

  constructor(log: Logger, clock: Clock) {
    this.#log = log;
    this.#clock = clock;
    this.#setTimer();
  }

  onWait(on: FormationWait): void {
    this.#current = on;
  }

  /** Notes that the current wait has made progress. */
  onProgress(): void {
    if (this.#current !== null) this.#waitedMs.delete(this.#current.type);
  }

  stop(): void {
    this.#timer?.cancel();
  }

  #setTimer(): void {
    this.#timer = this.#clock.at(this.#clock.nowMs() + TICK_MS, () => {
      this.#setTimer();
      if (this.#current !== null) this.#countTick(this.#current);
    });
  }

  #countTick(on: FormationWait): void {
    const waitedMs = (this.#waitedMs.get(on.type) ?? 0) + TICK_MS;
    this.#waitedMs.set(on.type, waitedMs);
    if (waitedMs < WARN_AFTER_MS || this.#warned.has(on.type)) return;
    this.#warned.add(on.type);
    this.#log.warn({ waitingFor: on }, `the node is still waiting to start: ${describeWait(on)}`);
  }
}
