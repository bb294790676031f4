/**
 * Measures how much of a node's answers is still on its way to the NATS server. Heartbeats use the same connection and wait behind
 * all of it, so further answers are built only while there is room.
 *
 * The server answers a ping when it has read everything before the ping. A ping after some answers therefore acknowledges them.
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
  isFlightOneMessage: false,
};

/** A ping follows each such part of the window. The answers that no ping follows therefore never fill the window. */
const PINGS_PER_WINDOW = 4;

export class Uplink {
  readonly #link: NatsLink;
  readonly #clock: Pick<Clock, "nowMs">;
  readonly #onRoom: () => void;
  #window = new FlowWindow(WINDOW);
  /** The bytes that were built and are not published yet. */
  #builtBytes = 0;
  /** The bytes that were published after the last ping. */
  #unpingedBytes = 0;

  constructor(link: NatsLink, clock: Pick<Clock, "nowMs">, onRoom: () => void) {
    this.#link = link;
    this.#clock = clock;
    this.#onRoom = onRoom;
  }

  get hasRoom(): boolean {
    return !this.#window.isProbing && this.#window.admits(this.#builtBytes + this.#unpingedBytes);
  }

  /** Starts measuring afresh. The pings of a connection that was lost may never be answered. */
  restart(): void {
    this.#window = new FlowWindow(WINDOW);
    this.#unpingedBytes = 0;
    this.#ping(); // Measures the empty line.
  }

  /** Counts an answer from the moment at which it exists. `published` must follow. */
  built(bytes: number): void {
    this.#builtBytes += bytes;
  }

  /** Answers of `builtBytes` in all were published, or dropped. */
  published(builtBytes: number): void {
    this.#builtBytes -= builtBytes;
    this.#unpingedBytes += builtBytes;
    if (this.#window.isProbing) {
      if (this.#window.admits()) this.#ping();
    } else if (this.#unpingedBytes >= this.#window.limitBytes / PINGS_PER_WINDOW) this.#ping();
    if (this.hasRoom) this.#onRoom();
  }

  #ping(): void {
    const [window, bytes] = [this.#window, this.#unpingedBytes];
    this.#unpingedBytes = 0;
    if (!this.#link.isUp) return;
    const flight = window.send(bytes, this.#clock.nowMs());
    void this.#link
      .flush()
      .then(
        () => window.acknowledge(flight, this.#clock.nowMs()),
        () => window.abandon(flight),
      )
      .then(() => this.published(0)); // The window may have shrunk, so that another ping is due.
  }
}
