/**
 * Queues a node's events and hands them to the driver in batches. It also owns the single timer
 * for the driver's deadlines.
 *
 * Invariants:
 * - The clock is read after the events of a batch are taken, so no event is newer than `nowMs`.
 * - The driver checks its deadline only after it has handled the queued events. Otherwise a pause of the process would
 *   start an election although heartbeats are waiting.
 * - A deadline counts only if it had passed when the timer fired (`firedAtMs`). A pause can also occur between the
 *   timer and the batch, and messages that arrived during that pause may still be unread.
 */

import type { Clock, Timer } from "../../platform/clock.ts";
import type { ServerState } from "../core/state.ts";

export interface EventBatch<Event> {
  readonly events: readonly Event[];
  readonly nowMs: number;
  /** The time at which the timer fired, or null if it has not fired since the previous batch. */
  readonly firedAtMs: number | null;
}

/**
 * Returns whether the core gets its `wake` event. A follower's timer may have fired only for a probe. If its election
 * deadline has passed since then, the core would campaign instead, so the timer must fire once more.
 */
export function isWakeDue({ wakeAtMs, role }: ServerState, firedAtMs: number, nowMs: number): boolean {
  const wouldCampaign = role.name === "follower" && role.electionDeadlineMs <= nowMs;
  return (wouldCampaign ? role.electionDeadlineMs : wakeAtMs) <= firedAtMs;
}

export class Inbox<Event> {
  readonly #clock: Clock;
  readonly #handle: (batch: EventBatch<Event>) => void;
  #events: Event[] = [];
  #isBatchRequested = false;
  #firedAtMs: number | null = null;
  #timer: Timer | null = null;
  #timerAtMs = Number.POSITIVE_INFINITY;
  /** The current deadline, which is never earlier than `#timerAtMs`. */
  #deadlineMs = Number.POSITIVE_INFINITY;
  #isStopped = false;

  constructor(clock: Clock, handle: (batch: EventBatch<Event>) => void) {
    this.#clock = clock;
    this.#handle = handle;
  }

  push(event: Event): void {
    if (this.#isStopped) return;
    this.#events.push(event);
    this.requestBatch();
  }

  requestBatch(): void {
    if (this.#isBatchRequested) return;
    this.#isBatchRequested = true;
    this.#clock.afterInput(() => this.#take());
  }

  /**
   * Sets the deadline. When the deadline only moves later, the timer is left alone, because it rechecks the deadline
   * when it fires. The timer is reset once less than half of the wait remains, so that it does not wake an idle thread
   * for nothing.
   */
  wakeAt(atMs: number, nowMs: number): void {
    this.#deadlineMs = atMs;
    if (this.#timer !== null && this.#timerAtMs <= atMs && this.#timerAtMs - nowMs >= (atMs - nowMs) / 2) return;
    this.#timer?.cancel();
    this.#timer = null;
    if (!this.#isStopped && atMs !== Number.POSITIVE_INFINITY) this.#arm(Math.max(atMs, nowMs));
  }

  /** Stops all further batches. */
  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  #take(): void {
    this.#isBatchRequested = false;
    if (this.#isStopped) return;
    const events = this.#events;
    this.#events = [];
    const nowMs = this.#clock.nowMs();
    const firedAtMs = this.#firedAtMs;
    this.#firedAtMs = null;
    this.#handle({ events, nowMs, firedAtMs });
  }

  #arm(atMs: number): void {
    this.#timerAtMs = atMs;
    this.#timer = this.#clock.at(atMs, () => this.#timerFired());
  }

  /** Requests a batch, or sets the timer again if the deadline has moved later in the meantime. */
  #timerFired(): void {
    this.#timer = null;
    if (this.#isStopped) return;
    const nowMs = this.#clock.nowMs();
    if (this.#deadlineMs > nowMs) {
      if (this.#deadlineMs !== Number.POSITIVE_INFINITY) this.#arm(this.#deadlineMs);
      return;
    }
    this.#firedAtMs = nowMs;
    this.requestBatch();
  }
}
