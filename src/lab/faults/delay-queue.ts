/**
 * Holds the delayed messages of one link, or of all links to one node, on both backends.
 *
 * Invariant: a message is held no longer than the active faults could delay it. When the last of them ends,
 * all messages are delivered.
 */
import type { Timer } from "../../lib/platform/clock.ts";
import type { DelayedCopy } from "./link-rules.ts";
import { type FaultTimers, realFaultTimers } from "./timers.ts";

interface DelayedMessage {
  readonly sentAtMs: number;
  dueMs: number;
  readonly sender: string | undefined;
  readonly deliver: () => void;
}

export class DelayQueue {
  readonly #timers: FaultTimers;
  /**
   * Sorted by `dueMs`. One timer serves all messages, because separate timers count whole milliseconds and
   * would not keep the order.
   */
  readonly #pending: DelayedMessage[] = [];
  #timer: Timer | undefined;

  constructor(timers = realFaultTimers) {
    this.#timers = timers;
  }

  /** Two messages keep their order, unless the later one is not `inOrder`, or they name different senders. */
  add({ ms, inOrder }: DelayedCopy, deliver: () => void, sender?: string): void {
    const sentAtMs = this.#timers.nowMs();
    const isAhead = (earlier: DelayedMessage): boolean =>
      sender === undefined || earlier.sender === undefined || earlier.sender === sender;
    const lastDueMs = inOrder ? (this.#pending.findLast(isAhead)?.dueMs ?? 0) : 0;
    const dueMs = Math.max(sentAtMs + ms, lastDueMs);
    const place = this.#pending.findLastIndex((message) => message.dueMs <= dueMs) + 1;
    this.#pending.splice(place, 0, { sentAtMs, dueMs, sender, deliver });
    if (place === 0) this.#awaitNext();
  }

  /** Shortens the delay of each held message to at most `longestMs`, and delivers the messages that are due then. */
  limitTo(longestMs: number): void {
    for (const message of this.#pending) message.dueMs = Math.min(message.dueMs, message.sentAtMs + longestMs);
    this.#pending.sort((a, b) => a.dueMs - b.dueMs);
    this.#deliverDue();
  }

  #awaitNext(): void {
    this.#timer?.cancel();
    const [next] = this.#pending;
    if (next !== undefined) this.#timer = this.#timers.at(next.dueMs, () => this.#deliverDue());
  }

  #deliverDue(): void {
    const nowMs = this.#timers.nowMs();
    const firstLater = this.#pending.findIndex(({ dueMs }) => dueMs > nowMs);
    const due = this.#pending.splice(0, firstLater === -1 ? this.#pending.length : firstLater);
    this.#awaitNext();
    for (const { deliver } of due) deliver();
  }
}
