/**
 * Collects the requests of one event-loop turn for one NATS message. A batch never exceeds the server's payload limit.
 * A request that fills a message is sent alone.
 */
import { BATCH_REQUESTS_MAX } from "../../wire/client-batches.ts";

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

export class RequestBatch<QueuedRequest extends { readonly bytes: Uint8Array }> {
  readonly all: QueuedRequest[] = [];
  readonly #bytesMax: number;
  readonly #requestsMax: number;
  #bytes = 0;

  /** `payloadBytesMax` is the limit of the NATS server. */
  constructor(payloadBytesMax: number, holdsReads: boolean, messageBytesMax = MESSAGE_BYTES_MAX) {
    this.#requestsMax = holdsReads ? MESSAGE_READS_MAX : BATCH_REQUESTS_MAX;
    this.#bytesMax = Math.min(messageBytesMax, payloadBytesMax);
  }

  hasSpaceFor({ bytes }: QueuedRequest): boolean {
    return this.all.length < this.#requestsMax && this.#bytes + bytes.length + REQUEST_OVERHEAD_BYTES <= this.#bytesMax;
  }

  add(request: QueuedRequest): void {
    this.all.push(request);
    this.#bytes += request.bytes.length + REQUEST_OVERHEAD_BYTES;
  }
}
