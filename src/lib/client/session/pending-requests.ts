/**
 * Counts a requester's unsettled requests, and keeps their time. A timer costs more than a request, so all share one.
 *
 * On a slow connection, a request or its reply may still be in transit when its timeout ends, and a second copy would
 * only lengthen the queue. So if the request's deadline allows it, the NATS server is first pinged. Its answer comes
 * after everything that was in transit.
 */
import type { NatsLink } from "../../nats/link.ts";
import type { Clock, Timer } from "../../platform/clock.ts";
import type { RequestOptions, RequestOutcome } from "./transport.ts";

/**
 * A ping that takes longer than this has waited in a queue. The requests that were sent before it then get
 * `AFTER_QUEUE_MS` more for their replies.
 */
const PROMPT_PING_MS = 100;
const AFTER_QUEUE_MS = 500;

/** Receives the outcome of a request. It is called exactly once, possibly before `submit` returns. */
export type Settle = (outcome: RequestOutcome) => void;

export interface PendingRequest {
  readonly bytes: Uint8Array;
  /** When the timer next checks whether the request has timed out. */
  deadlineMs: number;
  /** When the request times out, however busy the connection is. */
  finalDeadlineMs: number;
  readonly postponedToMs: RequestOptions["postponedToMs"];
  readonly takePush: RequestOptions["takePush"];
  /** How many more pings of the server may postpone the timeout. */
  pingsLeft: number;
  readonly settle: Settle;
}

/** The requests of one message. A settled request is replaced by null. */
export type RequestSlots = (PendingRequest | null)[];

export const unsettled = (all: Readonly<RequestSlots>): PendingRequest[] => all.filter((request) => request !== null);

export class PendingRequests {
  readonly #link: Pick<NatsLink, "flush">;
  readonly #clock: Clock;
  readonly #onDue: (untilMs: number) => void;
  #count = 0;
  #timer: Timer | null = null;
  #timerAtMs = Number.POSITIVE_INFINITY;

  /** `onDue` must deal with the requests that are due by `untilMs`, and pass all that remain to `watch`. */
  constructor(link: Pick<NatsLink, "flush">, clock: Clock, onDue: (untilMs: number) => void) {
    this.#link = link;
    this.#clock = clock;
    this.#onDue = onDue;
  }

  get count(): number {
    return this.#count;
  }

  add(bytes: Uint8Array, timeoutMs: number, settle: Settle, options?: RequestOptions): PendingRequest {
    const deadlineMs = this.#clock.nowMs() + timeoutMs;
    const { deadlineMs: finalDeadlineMs = deadlineMs, postponedToMs, takePush } = options ?? {};
    this.#count += 1;
    this.#wakeAt(deadlineMs);
    return { bytes, deadlineMs, finalDeadlineMs, postponedToMs, takePush, pingsLeft: 2, settle };
  }

  settle(request: PendingRequest, outcome: RequestOutcome): void {
    this.#count -= 1;
    if (this.#count === 0) this.#cancelTimer();
    request.settle(outcome);
  }

  /** Makes the timer fire by the deadline of each request. */
  watch(all: Readonly<RequestSlots>): void {
    for (const request of all) if (request !== null) this.#wakeAt(request.deadlineMs);
  }

  /** Lets requests that are due wait until a ping has shown whether the connection is busy. */
  timeOutAfterPing(overdue: readonly PendingRequest[]): void {
    const sentAtMs = this.#clock.nowMs();
    for (const request of overdue) request.deadlineMs = request.finalDeadlineMs;
    const onPong = (): void => {
      const nowMs = this.#clock.nowMs();
      for (const request of overdue) {
        request.pingsLeft = nowMs - sentAtMs > PROMPT_PING_MS ? request.pingsLeft - 1 : 0;
        request.deadlineMs = Math.min(request.finalDeadlineMs, request.pingsLeft > 0 ? nowMs + AFTER_QUEUE_MS : nowMs);
        if (this.#count > 0) this.#wakeAt(request.deadlineMs);
      }
    };
    this.#link.flush().then(onPong, onPong);
  }

  #wakeAt(atMs: number): void {
    if (atMs >= this.#timerAtMs) return;
    this.#timer?.cancel();
    this.#timerAtMs = atMs;
    // After a pause of the process, the timer fires before the replies that arrived meanwhile are read. Read those
    // first.
    this.#timer = this.#clock.at(atMs, () => this.#clock.afterInput(() => this.#fire(atMs)));
  }

  #fire(atMs: number): void {
    if (atMs !== this.#timerAtMs) return;
    this.#cancelTimer();
    this.#onDue(atMs);
  }

  #cancelTimer(): void {
    this.#timer?.cancel();
    this.#timer = null;
    this.#timerAtMs = Number.POSITIVE_INFINITY;
  }
}
