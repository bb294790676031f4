/**
 * Limits the memory of a client's waiting calls, and estimates the size of those in flight. Commands and reads are
 * counted separately.
 */
import { type GraftError, reasonError } from "../../errors.ts";

/** The bytes that a request adds on the connection, besides its own bytes and those of its result. */
export const REQUEST_OVERHEAD_BYTES = 64;

export const QUEUE_BYTES_MAX = 256 * 1024 * 1024;

/** The estimated memory of a waiting call, besides its bytes. */
const CALL_OVERHEAD_BYTES = 512;

/** Counts the memory of the calls that have not settled. */
export class QueueBudget {
  readonly #total: { queuedBytes: number };
  #bytes = 0;

  /** `total` is shared by all queues of a client, and counts their bytes together. */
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

/**
 * Predicts the size of the next result. The prediction rises at once and falls gradually, because a low guess would let
 * too many results onto the connection.
 */
export const nextExpectedBytes = (expectedBytes: number, resultBytes: number): number =>
  Math.max(resultBytes, Math.floor((3 * expectedBytes + resultBytes) / 4));
