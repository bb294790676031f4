/**
 * The flow control of a backup. This file does no I/O.
 *
 * The replies share the node's connection with its heartbeats, so they must not queue on a slow link. A fixed number of
 * reads is in flight. Their size grows while replies come quickly, and shrinks when several replies in a row are late.
 * A single late reply shows only that a process had to wait for the CPU.
 */
export const READS_IN_FLIGHT = 4;
const READ_BYTES_MIN = 16 * 1024;
/**
 * A reply is late if it takes this much longer than the fastest one. The default lease outlasts a
 * heartbeat interval by 200 ms.
 */
const QUEUED_MS_MAX = 60;

export class ReadSize {
  /** The size of the next read. The caller may have to ask for less. */
  bytes = READ_BYTES_MIN;
  #fastestMs = Number.POSITIVE_INFINITY;
  #lateInRow = 0;

  replied(length: number, tookMs: number): void {
    this.#fastestMs = Math.min(this.#fastestMs, tookMs);
    this.#lateInRow = tookMs - this.#fastestMs > QUEUED_MS_MAX ? this.#lateInRow + 1 : 0;
    if (this.#lateInRow === 0) this.bytes = Math.max(READ_BYTES_MIN, Math.floor(length * 1.25));
    // One pause delays all the reads that are in flight.
    else if (this.#lateInRow > READS_IN_FLIGHT) this.bytes = Math.max(READ_BYTES_MIN, Math.floor(length / 2));
  }
}
