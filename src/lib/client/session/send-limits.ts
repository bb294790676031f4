/** The limits of what a client has in flight, and of what waits in its own queues. They apply to commands and to reads separately. */
import { type GraftError, reasonError } from "../../errors.ts";

/** What a request costs on the line, besides its own bytes and those of its result. */
export const REQUEST_OVERHEAD_BYTES = 64;

export const QUEUE_BYTES_MAX = 256 * 1024 * 1024;

/** What a waiting call is taken to cost in memory, besides its bytes. */
const CALL_OVERHEAD_BYTES = 512;

/** Counts the memory of the calls that have not settled. */
export class QueueBudget {
  readonly #total: { queuedBytes: number };
  #bytes = 0;

  /** `total` adds up all queues of a client. */
  constructor(total = { queuedBytes: 0 }) {
    this.#total = total;
  }

  /** Counts a call, or returns the error that refuses it. */
  take(callBytes: number): GraftError | null {
    const bytes = this.#bytes + callBytes + CALL_OVERHEAD_BYTES;
    if (bytes <= QUEUE_BYTES_MAX) {
      this.#total.queuedBytes += bytes - this.#bytes;
      this.#bytes = bytes;
      return null;
    }
    const reason = `the client's waiting calls would take more than ${QUEUE_BYTES_MAX} bytes: wait for some of them first`;
    return reasonError("OVERLOADED", reason);
  }

  release(callBytes: number): void {
    this.#bytes -= callBytes + CALL_OVERHEAD_BYTES;
    this.#total.queuedBytes -= callBytes + CALL_OVERHEAD_BYTES;
  }
}

/** Predicts the size of the next result. It rises at once and falls gradually, because too low a guess fills the line. */
export const nextExpectedBytes = (expectedBytes: number, resultBytes: number): number =>
  Math.max(resultBytes, Math.floor((3 * expectedBytes + resultBytes) / 4));
