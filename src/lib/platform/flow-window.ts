/**
 * Limits the bytes in flight on a path, such as a socket or the log, to what the path carries in a short time. Whatever is sent
 * after them waits only that long, and the rest stays in a queue where it can be overtaken.
 *
 * The window follows the delay of acknowledgements, as LEDBAT does (RFC 6817). The shortest delay is taken for that of the empty
 * path. The window grows while the delay is below twice that plus `targetMs`, and shrinks while it is above. The factor of two
 * allows for a disk, where a write waits for the sync before its own.
 *
 * The window decides only when something is sent, so a wrong estimate costs only time.
 */

export interface FlowWindowOptions {
  /** The delay that queued data may add. */
  readonly targetMs: number;
  /** The window starts at its minimum. */
  readonly bytesMin: number;
  readonly bytesMax: number;
}

/** Data that has been sent and not acknowledged. */
export interface Flight {
  readonly bytes: number;
  readonly sentAtMs: number;
  /** The total that had been acknowledged when this was sent. */
  readonly acknowledgedBefore: number;
}

/** This little data causes no queue, so its delay is that of the path. */
const SMALL_BYTES = 4 * 1024;

/** The window grows to at most this many times what was carried in one round trip. */
const GROWTH_MAX = 4;

/** The weight of a new sample in an average. */
const SMOOTHING = 1 / 8;

export class FlowWindow {
  readonly #options: FlowWindowOptions;
  #limitBytes: number;
  #inFlightBytes = 0;
  #acknowledgedBytes = 0;
  #emptyDelayMs = Number.POSITIVE_INFINITY;
  #delayMs = 0;

  constructor(options: FlowWindowOptions) {
    this.#options = options;
    this.#limitBytes = options.bytesMin;
  }

  get limitBytes(): number {
    return this.#limitBytes;
  }

  /** The bytes that may still be sent. While this is above 0, one more message of any size may be. */
  get roomBytes(): number {
    return this.#limitBytes - this.#inFlightBytes;
  }

  /** The average time until data is acknowledged. */
  get delayMs(): number {
    return this.#delayMs;
  }

  /** Counts `bytes` as in flight, until the result is given to `acknowledge` or `abandon`. */
  send(bytes: number, nowMs: number): Flight {
    this.#inFlightBytes += bytes;
    return { bytes, sentAtMs: nowMs, acknowledgedBefore: this.#acknowledgedBytes };
  }

  /** `bytes` is what the path has really carried, if the flight's size was an estimate. */
  acknowledge(flight: Flight, nowMs: number, bytes = flight.bytes): void {
    const { targetMs, bytesMin, bytesMax } = this.#options;
    this.#inFlightBytes -= flight.bytes;
    this.#acknowledgedBytes += bytes;
    const tookMs = nowMs - flight.sentAtMs;
    const carriedBytes = this.#acknowledgedBytes - flight.acknowledgedBefore;
    this.#delayMs += (tookMs - this.#delayMs) * SMOOTHING;
    if (tookMs < this.#emptyDelayMs) this.#emptyDelayMs = tookMs;
    else if (carriedBytes + this.#inFlightBytes <= SMALL_BYTES)
      this.#emptyDelayMs += (tookMs - this.#emptyDelayMs) * SMOOTHING;
    // Over one round trip, the changes add up to at most a doubling or a halving.
    const allowedMs = 2 * this.#emptyDelayMs + targetMs;
    const change = (bytes * (allowedMs - tookMs)) / Math.max(allowedMs, 2 * tookMs);
    const ceiling = Math.min(bytesMax, Math.max(this.#limitBytes, GROWTH_MAX * carriedBytes));
    this.#limitBytes = Math.max(bytesMin, Math.min(ceiling, this.#limitBytes + change));
  }

  /** Ends a flight whose delay says nothing about the path. */
  abandon(flight: Flight): void {
    this.#inFlightBytes -= flight.bytes;
  }

  /** Call this when the path has changed, because the new one may be longer. */
  forgetDelay(): void {
    this.#emptyDelayMs = Number.POSITIVE_INFINITY;
  }
}
