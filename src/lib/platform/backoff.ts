/** Exponential back-off. It stands beside the clock, so that the driver and every folder above it can use it. */

export interface Backoff {
  readonly firstMs: number;
  readonly maxMs: number;
}

/** Returns the wait that follows `earlierWaits` others. Each is twice as long as the one before, up to `maxMs`. */
export const backoffMs = ({ firstMs, maxMs }: Backoff, earlierWaits: number): number =>
  firstMs === 0 ? 0 : Math.min(maxMs, firstMs * 2 ** earlierWaits);
