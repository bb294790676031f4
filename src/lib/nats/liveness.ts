/**
 * Decides whether a connection to NATS is dead, without mistaking a slow link for a dead one.
 *
 * A pong can wait behind incoming data, so any incoming byte counts as a sign of life. A ping can wait behind
 * outgoing data, so pings are also sent between publications, and their pongs arrive as the data drains. That leaves
 * one large message, inside which no ping fits. It gets time in proportion to its size, but only while the server
 * still greets a new connection.
 */
import type { Clock, Timer } from "../platform/clock.ts";

const SILENT_INTERVALS_MAX = 2;
const PING_EVERY_BYTES = 32 * 1024;
/** The slowest uplink that is supported: 131 kbit/s at the default interval of a second. */
const BYTES_PER_INTERVAL_MIN = 16 * 1024;

export interface LivenessOptions {
  readonly clock: Clock;
  readonly intervalMs: number;
  /** Returns the total for this connection. */
  bytesReceived(): number;
  /** Resolves with the pong. */
  ping(): Promise<void>;
  /** Resolves if the server greets a new connection, and rejects otherwise. */
  probe(signal: AbortSignal): Promise<void>;
  /** Called at most once. */
  onDead(): void;
}

export class LivenessMonitor {
  readonly #options: LivenessOptions;
  readonly #stopped = new AbortController();
  /** For each unanswered ping, oldest first: the bytes published between the previous ping and this one. */
  readonly #bytesBeforePings: number[] = [];
  #bytesSincePing = 0;
  #bytesReceived: number;
  /** Intervals are counted instead of time, so that a pause of this thread is not blamed on the server. */
  #silentIntervals = 0;
  #isProbing = false;
  #timer: Timer;

  constructor(options: LivenessOptions) {
    this.#options = options;
    this.#bytesReceived = options.bytesReceived();
    this.#timer = this.#schedule();
  }

  /** Call after each publication. */
  countSent(bytes: number): void {
    this.#bytesSincePing += bytes;
    if (this.#bytesSincePing >= PING_EVERY_BYTES) this.#ping();
  }

  stop(): void {
    this.#timer.cancel();
    this.#stopped.abort();
  }

  #schedule(): Timer {
    const { clock, intervalMs } = this.#options;
    // Timers can fire several times before a blocked event loop reads its sockets, so the input is read first.
    return clock.at(clock.nowMs() + intervalMs, () => clock.afterInput(() => this.#check()));
  }

  #check(): void {
    if (this.#stopped.signal.aborted) return;
    const received = this.#options.bytesReceived();
    const isWaiting = this.#bytesBeforePings.length > 0;
    this.#silentIntervals = isWaiting && received === this.#bytesReceived ? this.#silentIntervals + 1 : 0;
    this.#bytesReceived = received;
    if (this.#silentIntervals >= SILENT_INTERVALS_MAX) {
      const [bytesUnderWay = 0] = this.#bytesBeforePings;
      if (bytesUnderWay <= this.#silentIntervals * BYTES_PER_INTERVAL_MIN) return this.#declareDead();
      if (!this.#isProbing) void this.#probe();
    }
    this.#timer = this.#schedule();
    this.#ping();
  }

  #ping(): void {
    this.#bytesBeforePings.push(this.#bytesSincePing);
    this.#bytesSincePing = 0;
    this.#options.ping().then(
      () => this.#bytesBeforePings.shift(),
      () => {}, // The connection is closed, which its owner learns from the client.
    );
  }

  async #probe(): Promise<void> {
    const received = this.#bytesReceived;
    this.#isProbing = true;
    try {
      await this.#options.probe(this.#stopped.signal);
    } catch {
      if (this.#options.bytesReceived() === received) this.#declareDead();
    }
    this.#isProbing = false;
  }

  #declareDead(): void {
    if (this.#stopped.signal.aborted) return;
    this.stop();
    this.#options.onDead();
  }
}
