/**
 * A host's line to NATS, which carries a limited number of bytes each second in each direction. All connections of the host share it,
 * and frames leave in the order in which they came. The queue has no limit, as the buffers of the NATS client and server hardly have.
 */

/** What NATS and TCP add to a message, besides its subjects. */
const HEADER_BYTES = 60;

export const wireBytesOf = (subject: string, reply: string, payload: Uint8Array): number =>
  HEADER_BYTES + subject.length + reply.length + payload.length;

/** One direction of a line. */
export class LineQueue {
  readonly #bytesPerMs: number;
  #freeAtMs = 0;

  constructor(bytesPerSecond: number) {
    this.#bytesPerMs = bytesPerSecond / 1000;
  }

  /** Queues `bytes` at `atMs`, and returns the time at which the last of them has left. */
  carry(atMs: number, bytes: number): number {
    this.#freeAtMs = Math.max(this.#freeAtMs, atMs) + bytes / this.#bytesPerMs;
    return this.#freeAtMs;
  }
}

export interface Line {
  readonly toBroker: LineQueue;
  readonly toClient: LineQueue;
}

export const newLine = (bytesPerSecond: number): Line => ({
  toBroker: new LineQueue(bytesPerSecond),
  toClient: new LineQueue(bytesPerSecond),
});
