/**
 * Measures how many bytes of a node's answers are still on their way to the NATS server. Heartbeats use the same
 * connection and wait behind those bytes, so further answers are built only while the window
 * (`platform/flow-window.ts`) has room.
 *
 * The server answers a ping when it has read everything before the ping. A ping after some answers therefore
 * acknowledges them.
 *
 * Invariant: the window counts only the answers that are subject to it. Other traffic, such as the replies to writes,
 * can make the window smaller, but can neither fill it nor keep one of its probes from ending.
 */

import type { NatsLink } from "../../../nats/link.ts";
import type { Clock } from "../../../platform/clock.ts";
import { FlowWindow } from "../../../platform/flow-window.ts";

/**
 * The options of the window. The server answers pings at once, so a low gain fills the link. More would only delay
 * heartbeats.
 */
const WINDOW = {
  targetMs: 20,
  gain: 1.5,
  bytesMin: 8 * 1024,
  bytesMax: 1024 * 1024,
  smallBytesMax: 0,
  // A probe drains only the answers, so its ping may still wait behind log entries on the same connection. That delay
  // would enlarge the window for seconds, so a slow ping is repeated once.
  probeRepeatsMax: 1,
  isFlightOneMessage: false,
};

/** A ping is sent after every quarter of the window, so that bytes without a ping can never fill the window. */
const PINGS_PER_WINDOW = 4;

export class Uplink {
  readonly #link: NatsLink;
  readonly #clock: Pick<Clock, "nowMs">;
  readonly #onRoom: () => void;
  #window = new FlowWindow(WINDOW);
  /** The bytes that were sent after the last ping. */
  #unpingedBytes = 0;

  constructor(link: NatsLink, clock: Pick<Clock, "nowMs">, onRoom: () => void) {
    this.#link = link;
    this.#clock = clock;
    this.#onRoom = onRoom;
  }

  get hasRoom(): boolean {
    return !this.#window.isProbing && this.#window.admits(this.#unpingedBytes);
  }

  /** Starts again with a new window, because the pings of a lost connection may never be answered. */
  restart(): void {
    this.#window = new FlowWindow(WINDOW);
    this.#unpingedBytes = 0;
    this.#ping(); // Measures the delay of the idle connection.
  }

  /**
   * Counts the bytes of an answer. Call this after publishing the answer, or after queueing the microtask that
   * publishes it.
   */
  sent(bytes: number): void {
    this.#unpingedBytes += bytes;
    this.#pingIfDue();
  }

  #pingIfDue(): void {
    const window = this.#window;
    if (window.isProbing ? window.admits() : this.#unpingedBytes >= window.limitBytes / PINGS_PER_WINDOW) this.#ping();
  }

  #ping(): void {
    const window = this.#window;
    const bytes = this.#unpingedBytes;
    this.#unpingedBytes = 0;
    if (!this.#link.isUp) return;
    const flight = window.send(bytes, this.#clock.nowMs());
    void Promise.resolve()
      .then(() => this.#link.flush())
      .then(
        () => window.acknowledge(flight, this.#clock.nowMs()),
        () => window.abandon(flight),
      )
      .then(() => {
        this.#pingIfDue(); // The window may have shrunk, or begun a probe.
        if (this.hasRoom) this.#onRoom();
      });
  }
}
