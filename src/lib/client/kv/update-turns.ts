/**
 * Lets the updates of one client that have lost a conflict on a key try again one at a time. Only one of them could
 * succeed, so the work would otherwise grow with the square of their number.
 *
 * The turns only save work. The conditional write keeps an update correct, even if two turns overlap.
 */

import type { Clock, Timer } from "../../platform/clock.ts";
import { Latch } from "../../platform/latch.ts";
import { LinkedSet } from "../../platform/linked-set.ts";
import { abortable, onAbort } from "../../platform/signals.ts";
import { explainTimeout } from "../../platform/timeouts.ts";

/**
 * A turn passes on after this time, because the application's function may be slow, or may wait
 * for an update behind it.
 */
export const TURN_MS_MAX = 1000;

/** A function that takes this long counts as slow. */
export const SLOW_FUNCTION_MS = 100;

/** Calls with a slow function have turns of their own, so that a quick update never waits behind a row of them. */
export interface TurnsBySpeed {
  readonly quick: UpdateTurns;
  readonly slow: UpdateTurns;
}

export class UpdateTurns {
  readonly #clock: Clock;
  /** The attempts on each key in the order of their arrival. The first has the turn. No queue is empty. */
  readonly #queues = new Map<string, LinkedSet<Latch>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The number of keys on which an attempt has the turn. */
  get keyCount(): number {
    return this.#queues.size;
  }

  /**
   * Calls `attempt` when the earlier attempts on `key` have had their turns. Rejects with the reason of
   * `signal` if that aborts first.
   */
  async inTurn<T>(key: string, signal: AbortSignal, attempt: () => Promise<T>): Promise<T> {
    const queue = this.#queues.get(key) ?? new LinkedSet<Latch>();
    const turn = new Latch();
    this.#queues.set(key, queue);
    queue.add(turn);
    queue.first?.open();
    let timer: Timer | undefined;
    const passOn = (): void => {
      timer?.cancel();
      if (!queue.delete(turn)) return;
      if (queue.first === undefined) this.#queues.delete(key);
      else queue.first.open();
    };
    const stopListening = onAbort(signal, passOn);
    try {
      await abortable(turn.opened, signal).catch((reason: unknown) => {
        explainTimeout(reason, signal, `its turn to update the key ${key}`, "the last attempt has lost a conflict");
        throw reason;
      });
      timer = this.#clock.at(this.#clock.nowMs() + TURN_MS_MAX, passOn);
      return await attempt();
    } catch (error) {
      // The cause of the error, such as an outage or a value that the function refuses, probably makes the waiting
      // attempts fail too. Taking turns would then only delay their errors.
      if (!signal.aborted) for (const waiting of queue) waiting.open();
      throw error;
    } finally {
      stopListening();
      passOn();
    }
  }
}
