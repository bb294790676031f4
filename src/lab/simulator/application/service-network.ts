/** The network between the replicas and their services: how long a message travels, and how long a caller waits. */
import type { Rng } from "../../rng.ts";
import type { SimulatedEnvironment } from "../environment/environment.ts";
import type { EventLoop } from "../environment/event-loop.ts";
import type { SimulatedProcess } from "../environment/process.ts";

/** A caller waits this long for a reply that will not come. */
export const SERVICE_TIMEOUT_MS = 5000;

export const timeoutOf = (what: string): Error => new DOMException(`${what} has timed out`, "TimeoutError");

export class ServiceNetwork {
  readonly #loop: EventLoop;
  readonly #rng: Rng;
  /** When the latest callback reaches each process. Callbacks arrive in order, and no reply overtakes one. */
  readonly #lastCallbackMs = new WeakMap<SimulatedProcess, number>();

  constructor({ loop, rng }: SimulatedEnvironment) {
    this.#loop = loop;
    this.#rng = rng.fork("services");
  }

  travelMs(): number {
    return this.#rng.chance(0.05) ? this.#rng.between(50, 500) : this.#rng.scaled(1, 50);
  }

  /** Returns the time at which a reply that a fake sends now reaches the replica. */
  replyArrivalMs(replica: SimulatedProcess): number {
    return Math.max(this.#lastCallbackMs.get(replica) ?? 0, this.#loop.nowMs + this.travelMs());
  }

  callbackArrivalMs(replica: SimulatedProcess): number {
    const arrivalMs = this.replyArrivalMs(replica);
    this.#lastCallbackMs.set(replica, arrivalMs);
    return arrivalMs;
  }
}
