/**
 * Measures how much of a node's answers is still on its way to the NATS server. Heartbeats use the same connection and wait behind
 * all of it, so further answers are built only while there is room.
 *
 * The server answers a ping when it has read everything before the ping. A ping after some answers therefore acknowledges them.
 *
 * Invariant: only the answers that wait for room are counted. Other traffic, such as the replies to writes, can make the window
 * smaller, but can neither fill it nor keep a probe from ending.
 */
import { FlowWindow } from "../../../platform/flow-window.ts";
import type { Clock } from "../../../raft/ports/clock.ts";
import type { NatsLink } from "../../../raft/ports/nats-link.ts";

/** A ping waits for no batch, and a higher gain would only keep heartbeats waiting. */
const WINDOW = {
  targetMs: 20,
  gain: 1.5,
  bytesMin: 8 * 1024,
  bytesMax: 1024 * 1024,
  smallBytesMax: 0,
  // A probe does not drain the log entries on the same line, and a ping behind them would enlarge the window for seconds.
  probeRepeatsMax: 1,
  isFlightOneMessage: false,
};

/** A ping follows each such part of the window. The answers that no ping follows therefore never fill the window. */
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

  /** Starts measuring afresh. The pings of a connection that was lost may never be answered. */
  restart(): void {
    this.#window = new FlowWindow(WINDOW);
    this.#unpingedBytes = 0;
    this.#ping(); // Measures the empty line.
  }

  /** Counts an answer that has been published, or that a microtask will publish which is queued already. */
  sent(bytes: number): void {
    this.#unpingedBytes += bytes;
    this.#pingIfDue();
  }

  #pingIfDue(): void {
    const window = this.#window;
    if (window.isProbing ? window.admits() : this.#unpingedBytes >= window.limitBytes / PINGS_PER_WINDOW) this.#ping();
  }

  #ping(): void {
    const [window, bytes] = [this.#window, this.#unpingedBytes];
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
