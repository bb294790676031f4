/**
 * Wraps a client listener to count requests and measure their latency. Requests and responses pass through unchanged,
 * and the counts persist when the listener closes and reopens.
 */

import type { Clock } from "../../../platform/clock.ts";
import type { ClientListener, OnRequest, Respond } from "../../../service/ports/client-listener.ts";
import type { NodeMetrics } from "./node-metrics.ts";

export interface EndpointTally {
  requests: number;
  answered: number;
  /** The number of error responses. */
  errors: number;
  /**
   * The last error in the namespace `default`, or "" if there was none. Its clients may read
   * this, so others are left out.
   */
  lastError: string;
  /** The total time from request to response, over all answered requests. */
  totalMs: number;
}

const newTally = (): EndpointTally => ({ requests: 0, answered: 0, errors: 0, lastError: "", totalMs: 0 });

export class MeteredListener implements ClientListener {
  /** Counts proposals and registrations. */
  readonly proposals = newTally();
  readonly reads = newTally();
  isOpen = false;
  readonly #listener: ClientListener;
  readonly #clock: Clock;
  readonly #metrics: NodeMetrics | undefined;

  constructor(listener: ClientListener, clock: Clock, metrics?: NodeMetrics) {
    this.#metrics = metrics;
    this.#listener = listener;
    this.#clock = clock;
  }

  open(onRequest: OnRequest, commitLatencyMs?: () => number): void {
    this.isOpen = true;
    this.#listener.open((request, respond, enqueue) => {
      const tally = request.type === "read" ? this.reads : this.proposals;
      // A query that waits for a change would only distort the latency.
      const mayBeHeld = request.type === "read" && (request.store?.waitMs ?? 0) > 0;
      onRequest(request, mayBeHeld ? respond : this.#metered(tally, respond, request.namespace === undefined), enqueue);
    }, commitLatencyMs);
  }

  close(): void {
    this.isOpen = false;
    this.#listener.close();
  }

  #metered(tally: EndpointTally, respond: Respond, showsErrors: boolean): Respond {
    const startMs = this.#clock.nowMs();
    const metrics = tally === this.proposals ? this.#metrics : undefined;
    tally.requests += 1;
    metrics?.proposalReceived();
    return (response) => {
      const afterMs = this.#clock.nowMs() - startMs;
      metrics?.proposalAnswered(response, afterMs);
      tally.answered += 1;
      tally.totalMs += afterMs;
      if (response.type === "error") {
        tally.errors += 1;
        if (showsErrors) tally.lastError = `${response.code}: ${response.message}`;
      }
      respond(response);
    };
  }
}
