/**
 * The process of a client, as a backend provides it: a clock and a connection to NATS, and the faults that hit them.
 */

import type { NatsLink } from "../../../lib/nats/link.ts";
import type { Clock } from "../../../lib/platform/clock.ts";

export interface ScenarioProcess {
  readonly cluster: string;
  readonly link: NatsLink;
  readonly clock: Clock;
  /** Returns a number in [0, 1). */
  readonly random: () => number;
  /** Runs `callback` in the process: at once, after a pause has ended, or never if the process is dead. */
  input(callback: () => void): void;
  /** Stops all callbacks until `resume`. The clock goes on, and the connection stays open. */
  pause(): void;
  /** Like `pause`, but the monotonic clock stops too. Only a simulated process has this. */
  suspend?(): void;
  resume(): void;
  /** Ends the process at once, without any clean-up. Resolves when nothing is left of it. */
  kill(): Promise<void>;
  /** Delays the traffic in both directions until `forMs` has passed. */
  clog(forMs: number): void;
  /** Breaks the connection, and restores it after `forMs`. */
  disconnect(forMs: number): void;
}

export interface ClientHost {
  /** The true time, which no fault affects. Its timers and those of all processes fire in the order of their times. */
  readonly clock: Clock;
  /** Without `site`, the process is near to all sites. @throws UnsupportedAction if it cannot connect */
  start(name: string, site?: string): Promise<ScenarioProcess>;
}
