/**
 * The requests of a turn, as many as one message carries. Law: together they take no more bytes than the server does; one that fills
 * a message goes alone.
 */
import { BATCH_REQUESTS_MAX } from "../wire/client-batches.ts";

/** Under a server's usual limit of 1 MiB: so that several messages are under way, rather than one large one. */
const MESSAGE_BYTES_MAX = 64 * 1024;

/** What a batch adds to a request: a tag and a length, and its share of the batch's. */
const REQUEST_OVERHEAD_BYTES = 16;

export class RequestBatch<QueuedRequest extends { readonly bytes: Uint8Array }> {
  readonly all: QueuedRequest[] = [];
  readonly #bytesMax: number;
  #bytes = 0;

  /** `payloadBytesMax`: the server's. */
  constructor(payloadBytesMax: number) {
    this.#bytesMax = Math.min(MESSAGE_BYTES_MAX, payloadBytesMax);
  }

  hasSpaceFor({ bytes }: QueuedRequest): boolean {
    return (
      this.all.length < BATCH_REQUESTS_MAX && this.#bytes + bytes.length + REQUEST_OVERHEAD_BYTES <= this.#bytesMax
    );
  }

  add(request: QueuedRequest): void {
    this.all.push(request);
    this.#bytes += request.bytes.length + REQUEST_OVERHEAD_BYTES;
  }
}
