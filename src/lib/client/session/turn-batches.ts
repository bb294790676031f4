/**
 * Lets the requests of one event-loop turn share a NATS message for each subject, because a message costs more than a
 * request. A full batch does not wait for the end of the turn.
 */
import type { Clock } from "../../raft/ports/clock.ts";
import type { PendingRequest } from "./pending-requests.ts";
import type { RequestBatch } from "./request-batch.ts";

export interface TurnBatchesDeps {
  readonly clock: Pick<Clock, "afterInput">;
  readonly newBatch: (subject: string) => RequestBatch<PendingRequest>;
  readonly send: (subject: string, all: readonly PendingRequest[]) => void;
}

export class TurnBatches {
  readonly #deps: TurnBatchesDeps;
  readonly #bySubject = new Map<string, RequestBatch<PendingRequest>>();

  constructor(deps: TurnBatchesDeps) {
    this.#deps = deps;
  }

  /** The requests that have not been sent yet. */
  requests(): PendingRequest[] {
    return [...this.#bySubject.values()].flatMap(({ all }) => all);
  }

  /** Removes the requests, which the caller must settle. */
  take(): PendingRequest[] {
    const requests = this.requests();
    this.#bySubject.clear();
    return requests;
  }

  add(subject: string, request: PendingRequest): void {
    if (this.#bySubject.get(subject)?.hasSpaceFor(request) === false) this.#flush(subject);
    let batch = this.#bySubject.get(subject);
    if (batch === undefined) {
      batch = this.#deps.newBatch(subject);
      this.#bySubject.set(subject, batch);
      if (this.#bySubject.size === 1) this.#deps.clock.afterInput(() => this.#flushAll());
    }
    batch.add(request);
  }

  #flushAll(): void {
    for (const subject of [...this.#bySubject.keys()]) this.#flush(subject);
  }

  #flush(subject: string): void {
    const batch = this.#bySubject.get(subject);
    this.#bySubject.delete(subject);
    if (batch !== undefined) this.#deps.send(subject, batch.all);
  }
}
