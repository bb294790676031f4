/**
 * Pauses between the rounds of a client's live queries, which leaves the leader and the connection free for other
 * calls. The pause is a multiple of the last round's *delay*: the time that the round took beyond that of the quickest
 * reads, and so has waited for the leader or for the connection. A wrong estimate costs only time.
 */

import type { Clock } from "../../platform/clock.ts";
import { abortablePause } from "../../platform/signals.ts";
import type { SessionActivity } from "../session/activity.ts";
import { QUERIES_IN_FLIGHT_MAX } from "./query-rounds.ts";

const PAUSE_PER_DELAY = 3;
const PAUSE_MS_MAX = 1000;
/** The times of reads vary by this much on an idle cluster. */
const JITTER_MS = 2;
/** The shortest pause while the log grows faster than the rounds follow it. One round then covers many commands. */
const BUSY_PAUSE_MS = 10;

export class RoundPace {
  readonly #clock: Clock;
  readonly #activity: SessionActivity;
  readonly #closing: AbortSignal;
  #quickestMs = Number.POSITIVE_INFINITY;
  /** The value of `activity.interruptions` for which `#quickestMs` holds. Another leader may be farther away. */
  #measuredAt = 0;
  #isLogAhead = false;
  #nextRoundMs = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock, activity: SessionActivity, closing: AbortSignal) {
    this.#clock = clock;
    this.#activity = activity;
    this.#closing = closing;
  }

  noteRead(tookMs: number): void {
    const { interruptions } = this.#activity;
    this.#quickestMs = interruptions === this.#measuredAt ? Math.min(this.#quickestMs, tookMs) : tookMs;
    this.#measuredAt = interruptions;
  }

  /** Notes that entries were applied between a notice and a query that followed it. */
  noteLogAhead(): void {
    this.#isLogAhead = true;
  }

  /** Sends a round when the pause after the last one is over. */
  async run(sendRound: () => Promise<number>): Promise<void> {
    const clock = this.#clock;
    const leftMs = this.#nextRoundMs - clock.nowMs();
    if (leftMs > 0) await abortablePause(clock, leftMs, this.#closing);
    const { interruptions } = this.#activity;
    const startMs = clock.nowMs();
    this.#isLogAhead = false;
    const queries = await sendRound();
    // A round that has waited for a new leader says nothing about the load.
    if (queries === 0 || this.#activity.interruptions !== interruptions) return;
    const delayMs = clock.nowMs() - startMs - Math.ceil(queries / QUERIES_IN_FLIGHT_MAX) * this.#quickestMs - JITTER_MS;
    const pauseMs = Math.max(PAUSE_PER_DELAY * delayMs, this.#isLogAhead ? BUSY_PAUSE_MS : 0);
    this.#nextRoundMs = clock.nowMs() + Math.min(PAUSE_MS_MAX, pauseMs);
  }
}
