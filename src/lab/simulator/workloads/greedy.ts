/**
 * One client asks for as much as it can at once. It must finish, and if nothing else is wrong the
 * leader must keep its lease.
 */
import { sharedController } from "../../../lib/platform/signals.ts";
import { isExplainedByFaults } from "../../workload/activity.ts";
import { isStatedLimit, prepareGreedy } from "../../workload/greedy/greedy-client.ts";
import { type LoadClient, loadClientOf } from "../../workload/greedy/load-client.ts";
import { newHostLink } from "../environment/host-link.ts";
import { Loops, type Workload } from "./workload.ts";

const HOST = "greedy";

export class GreedyWorkload extends Loops implements Workload {
  /** The leader may send a large value to each other node. */
  get delayMs(): number {
    const { nodes, greedy, nodeRate } = this.deps.setup;
    return (1000 * nodes * greedy.sizes.valueBytes) / nodeRate;
  }

  start(): void {
    const { environment, setup } = this.deps;
    const { cluster, loop, hostLinks } = environment;
    const { leader } = cluster;
    hostLinks.set(HOST, newHostLink(setup.greedy.clientRate));
    if (setup.mayFail) return;
    loop.afterEvent = () => {
      cluster.check();
      if (!leader?.holdsLease) environment.report("stable leader", `${leader?.id} has lost its lease`);
    };
  }

  async surge(): Promise<void> {
    const { environment, setup, rng } = this.deps;
    const { kind, sizes } = setup.greedy;
    const ending = sharedController();
    const ttlMs = rng.pick([1_500, 5_000]);
    const { signal } = ending;
    const clients: LoadClient[] = [];
    const connect = async (): Promise<LoadClient> => {
      const client = loadClientOf(environment.connect(HOST, { ttlMs }));
      clients.push(client);
      return client;
    };
    const onFailure = (error: unknown): void => {
      if (signal.aborted || isStatedLimit(error) || (setup.mayFail && isExplainedByFaults(error))) return;
      environment.report("greedy client", `a call failed: ${String(error)}`);
    };
    const deps = { connect, prefix: "greedy/", sizes, signal, onDone: () => this.operations++, onFailure };
    await prepareGreedy(kind, deps).then((round) => round(), onFailure);
    environment.trace.write(`the greedy client closes after ${this.operations} operations`);
    ending.abort();
    await Promise.all(clients.map((client) => client.close()));
  }
}
