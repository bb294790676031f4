/**
 * A stray cluster of one node runs under the real cluster's name, on the same NATS. Its store is empty, so the checkers
 * of the workloads fail if it serves any of their clients.
 *
 * A new client cannot tell the two apart while the real cluster has no leader. So the clients of such a seed are given
 * the real cluster's id.
 */
import { Checkers } from "../environment/checkers.ts";
import { SimulatedCluster } from "../environment/cluster.ts";
import type { SimulatedEnvironment } from "../environment/environment.ts";

const SYNC_MS = [0.1, 2] as const;

export class Stray {
  readonly #environment: SimulatedEnvironment;
  readonly #cluster: SimulatedCluster;

  /** With the id of a member, the stray also receives the requests that are addressed to that member. */
  constructor(environment: SimulatedEnvironment, id: string) {
    const { loop, rng, surroundings } = environment;
    const checkers = new Checkers(() => loop.nowMs, surroundings.timing);
    const own = { ...surroundings, checkers, onSend: () => undefined };
    this.#environment = environment;
    this.#cluster = new SimulatedCluster([id], rng.fork("stray"), own, SYNC_MS, () => "stray");
  }

  /** Call this when the real cluster has formed, and before its clients connect. */
  async start(): Promise<void> {
    const { broker, cluster, trace } = this.#environment;
    broker.configuredClusterId = cluster.clusterId;
    trace.write("a stray cluster starts");
    await this.#environment.awaitFormation(this.#cluster.form(1, 0));
  }

  stop(): void {
    this.#environment.trace.write("the stray cluster stops");
    for (const node of this.#cluster.nodes) node.close();
  }
}
