/** The process of a client, as a backend provides it: a clock and a connection to NATS, and the faults that hit them. */
import type { Clock, WallClock } from "../../../lib/ports/clock.ts";
import type { NatsLink } from "../../../lib/ports/nats-link.ts";

export interface ClientProcess {
  readonly cluster: string;
  readonly link: NatsLink;
  readonly clock: Clock & WallClock;
  /** Returns a number in [0, 1). */
  readonly random: () => number;
  /** Runs `callback` in the process: at once, after a pause has ended, or never if the process is dead. */
  input(callback: () => void): void;
  /** Stops all callbacks until `resume`. The clock goes on, and the connection stays open. */
  pause(): void;
  resume(): void;
  /** Ends the process without any clean-up. Its connection closes. */
  kill(): void;
  /** Delays the traffic in both directions until `forMs` has passed. */
  clog(forMs: number): void;
  /** Breaks the connection, and restores it after `forMs`. */
  disconnect(forMs: number): void;
}
