/**
 * Our nodes as threads of this process, beside the processes of `elections.ts`: the leader's thread crashes.
 *
 * Law: measured as those are: from the harm to the word that another leads, then the crashed one comes back, and all settle.
 */
import type { Broker } from "../arguments.ts";
import { patient } from "../harness.ts";
import { WorkerElectorate } from "../worker-electorate.ts";
import { settled, type Timeouts } from "./elections.ts";

export class ThreadCluster {
  readonly #electorate: WorkerElectorate;
  readonly #closed = new AbortController();

  private constructor(electorate: WorkerElectorate) {
    this.#electorate = electorate;
  }

  static async start({ minMs, maxMs, heartbeatMs }: Timeouts, nodes: number, broker: Broker): Promise<ThreadCluster> {
    const timing = { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs, heartbeatMs };
    const cluster = new ThreadCluster(await WorkerElectorate.open({ nodes, broker, timing }));
    await settled();
    return cluster;
  }

  /** From the crash of the leader to another's word that it leads, in ms. */
  async failOver(): Promise<number> {
    const { signal } = this.#closed;
    const leader = await patient("the cluster to be whole", this.#electorate.whole(), signal);
    const node = this.#electorate.cluster.node(leader.node);
    const next = this.#electorate.next(leader);
    try {
      const startedMs = performance.now();
      const [{ atMs }] = await patient("a new leader", Promise.all([next.led, node.crash()]), signal);
      await node.restart();
      await settled();
      return atMs - startedMs;
    } finally {
      next.close();
    }
  }

  async close(): Promise<void> {
    this.#closed.abort(new Error("closed"));
    await this.#electorate.close();
  }
}
