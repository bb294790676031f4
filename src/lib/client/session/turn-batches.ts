/**
 * Lets the requests of one event-loop turn share a NATS message for each subject, because a message costs more than a
 * request. A full batch does not wait for the end of the turn. A batch never exceeds the server's payload limit, and a
 * request that fills a message is sent alone.
 */
import type { Clock } from "../../platform/clock.ts";
import { BATCH_REQUESTS_MAX } from "../../wire/client-batches.ts";
import type { PendingRequest } from "./pending-requests.ts";

/**
 * The most bytes in a batch. This is well below a server's usual limit of 1 MiB, so that several messages are in flight
 * instead of a single large one.
 */
const MESSAGE_BYTES_MAX = 64 * 1024;

/**
 * The most reads in a batch. A full batch is sent at once, so the leader serves it while the client prepares the next
 * one. With a single large batch, the leader and the client would wait for each other. Commands have a higher limit,
 * because each of their batches costs a sync.
 */
const MESSAGE_READS_MAX = 64;

/** An upper bound for the tags and lengths that a batch adds to one request. */
const REQUEST_OVERHEAD_BYTES = 16;

interface Batch {
  readonly all: PendingRequest[];
  requestsLeft: number;
  bytesLeft: number;
}

export interface TurnBatchesDeps {
  readonly clock: Pick<Clock, "afterInput">;
  readonly readSubject: string;
  /** Returns what the NATS server's limit leaves for the requests of a message. */
  readonly payloadBytesMax: () => number;
  /** Returns `ClientTransport.orderedBytesMax`, which replaces the usual size of a batch of commands. */
  readonly orderedBytesMax: () => number | undefined;
  readonly send: (subject: string, all: readonly PendingRequest[]) => void;
}

export class TurnBatches {
  readonly #deps: TurnBatchesDeps;
  readonly #bySubject = new Map<string, Batch>();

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
    const bytes = request.bytes.length + REQUEST_OVERHEAD_BYTES;
    const open = this.#bySubject.get(subject);
    if (open !== undefined && (open.requestsLeft === 0 || open.bytesLeft < bytes)) this.#flush(subject);
    const batch = this.#bySubject.get(subject) ?? this.#begin(subject);
    batch.all.push(request);
    batch.requestsLeft -= 1;
    batch.bytesLeft -= bytes;
  }

  #begin(subject: string): Batch {
    const { clock, readSubject, payloadBytesMax, orderedBytesMax } = this.#deps;
    const holdsReads = subject === readSubject;
    const bytesLeft = Math.min((holdsReads ? undefined : orderedBytesMax()) ?? MESSAGE_BYTES_MAX, payloadBytesMax());
    const batch = { all: [], requestsLeft: holdsReads ? MESSAGE_READS_MAX : BATCH_REQUESTS_MAX, bytesLeft };
    this.#bySubject.set(subject, batch);
    if (this.#bySubject.size === 1) clock.afterInput(() => this.#flushAll());
    return batch;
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
