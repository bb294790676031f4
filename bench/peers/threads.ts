/**
 * Runs our nodes as threads of this process, for comparison with the processes of `elections.ts`.
 *
 * The method is the same: the time runs from the crash of the leader's thread until another node reports that it leads.
 * The crashed node then restarts, and the cluster settles.
 */
import type { BenchBroker } from "../arguments.ts";
import { withDeadline } from "../harness.ts";
import { WorkerCluster } from "../worker-cluster.ts";
import { settled, type Timeouts } from "./elections.ts";

export class ThreadCluster {
  readonly #trialCluster: WorkerCluster;
  readonly #closed = new AbortController();

  private constructor(trialCluster: WorkerCluster) {
    this.#trialCluster = trialCluster;
  }

  static async start(
    { minMs, maxMs, heartbeatMs }: Timeouts,
    nodes: number,
    broker: BenchBroker,
  ): Promise<ThreadCluster> {
    const timing = { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs, heartbeatMs };
    const cluster = new ThreadCluster(await WorkerCluster.open({ nodes, broker, timing }));
    await settled();
    return cluster;
  }

  /** Returns the ms from the crash of the leader until another node reports that it leads. */
  async failOver(): Promise<number> {
    const { signal } = this.#closed;
    const leader = await withDeadline("a healthy cluster", this.#trialCluster.healthy(), signal);
    const node = this.#trialCluster.cluster.node(leader.node);
    const next = this.#trialCluster.next(leader);
    try {
      const startedMs = performance.now();
      const [{ atMs }] = await withDeadline("a new leader", Promise.all([next.led, node.crash()]), signal);
      await node.restart();
      await settled();
      return atMs - startedMs;
    } finally {
      next.close();
    }
  }

  async close(): Promise<void> {
    this.#closed.abort(new Error("closed"));
    await this.#trialCluster.close();
  }
}
