/**
 * Limits the bandwidth between a host and NATS. A `HostLink` is that network link, and carries a fixed number of bytes
 * each second in each direction. All connections of the host share it, and frames leave in the order in which they were
 * queued. The queue has no limit, because the buffers of a real NATS client and server are very large.
 */

/** The bytes of the NATS and TCP headers of a message, not counting its subjects. */
const HEADER_BYTES = 60;

export const wireBytesOf = (subject: string, reply: string, payload: Uint8Array): number =>
  HEADER_BYTES + subject.length + reply.length + payload.length;

/** One direction of a link. */
export class HostLinkQueue {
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

export interface HostLink {
  readonly toBroker: HostLinkQueue;
  readonly toClient: HostLinkQueue;
}

export const newHostLink = (bytesPerSecond: number): HostLink => ({
  toBroker: new HostLinkQueue(bytesPerSecond),
  toClient: new HostLinkQueue(bytesPerSecond),
});
