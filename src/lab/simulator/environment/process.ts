/** A simulated process of a client: a host, its connection to NATS, and the faults that hit them. */
import type { GraftOverDeps } from "../../../lib/client/graft.ts";
import type { Rng } from "../../rng.ts";
import type { SimulatedBroker } from "./broker.ts";
import { Host, type HostOptions } from "./host.ts";
import type { SimulatedLink } from "./link.ts";

export const CLUSTER_NAME = "sim";

export class SimulatedProcess {
  readonly host: Host;
  readonly link: SimulatedLink;
  readonly rng: Rng;
  /** What a production client needs to run in this process. */
  readonly clientDeps: Pick<GraftOverDeps, "cluster" | "clusterId" | "link" | "clock" | "random">;
  readonly #broker: SimulatedBroker;

  /** `hostName` names the process in link rules and in bandwidth limits. */
  constructor(
    broker: SimulatedBroker,
    hostName: string,
    rng: Rng | ((connection: string) => Rng),
    options: Partial<HostOptions> = {},
  ) {
    this.#broker = broker;
    this.host = new Host({ loop: broker.options.loop, ...options });
    this.link = broker.connect(hostName, this.host);
    this.rng = typeof rng === "function" ? rng(this.link.connection) : rng;
    this.clientDeps = {
      cluster: CLUSTER_NAME,
      clusterId: broker.configuredClusterId,
      link: this.link,
      clock: this.host.clock,
      random: () => this.rng.unit(),
    };
  }

  get isAlive(): boolean {
    return this.host.isAlive;
  }

  /** Pauses the process for `forMs`. Does nothing if it is paused already. */
  block(forMs: number): void {
    if (this.host.isPaused) return;
    this.host.pause();
    this.#broker.options.loop.after(forMs, () => this.host.resume());
  }

  /** Kills the process. The broker notices after `noticedMs`. With `isSilent`, the frames in transit are lost. */
  kill(noticedMs = 0.1, isSilent = false): void {
    this.host.die();
    this.link.abandon(noticedMs, isSilent);
  }
}
