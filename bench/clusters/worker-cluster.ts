/** The launcher of every benchmark whose nodes are worker threads of one process, as `startCluster` creates them. */

import { type NatsServer, startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { type Cluster, startChecked } from "../../src/lab/cluster/cluster.ts";
import { type ClusterOptions, checkOptions } from "../../src/lab/cluster/options.ts";
import { canHoldLease, NO_CONDITIONS, type TimingConditions } from "../../src/lab/timing/conditions.ts";
import { LiveTrialCluster } from "../../src/lab/timing/live-cluster.ts";
import { clientSiteOf } from "../../src/lab/timing/site-plan.ts";
import { failOver, type KnownLeader, settleWithLeaderIn, TrialTimeout } from "../../src/lab/timing/trial.ts";
import { cappedHeartbeatMs } from "../../src/lib/raft/core/extensions/lease.ts";
import type { HintSources } from "../../src/lib/raft/ports/transport.ts";
import type { BenchCluster } from "./live-trials.ts";
import { CLUSTER } from "./program.ts";
import { DEADLINE_MS, pause } from "./waits.ts";

const CAUGHT_UP_POLL_MS = 2;
/** An election takes seconds when dozens of nodes share a few cores. */
const LONG_WAIT = { timeoutMs: 60_000 };

export interface WorkerClusterOptions
  extends Pick<ClusterOptions, "timing" | "leaseMs" | "snapshotEvery" | "dataDir" | "record"> {
  readonly nodes: number;
  /**
   * "plain" is a nats-server that does not publish disconnect events. "metered" is one whose `serverPids` are known.
   */
  readonly broker: "embedded" | "nats-server" | "plain" | "metered";
  readonly hints?: HintSources;
  readonly conditions?: TimingConditions;
}

interface WorkerClusterParts {
  readonly cluster: Cluster;
  readonly servers: readonly string[];
  readonly trials: LiveTrialCluster;
  readonly canHoldLease: boolean;
  readonly server: NatsServer | null;
  readonly closed: AbortController;
}

export class WorkerCluster implements BenchCluster {
  readonly cluster: Cluster;
  readonly servers: readonly string[];
  readonly trials: LiveTrialCluster;
  readonly canHoldLease: boolean;
  readonly #server: NatsServer | null;
  readonly #closed: AbortController;

  /** Resolves once the cluster has a leader. With sites, that leader stands in the first one. */
  static async open(given: WorkerClusterOptions): Promise<WorkerCluster> {
    const { nodes, broker, hints, conditions = NO_CONDITIONS, ...options } = given;
    const isOwn = broker === "plain" || broker === "metered";
    const server = isOwn ? await startNatsServer(broker === "plain" ? { configuration: "" } : {}) : null;
    const nats = isOwn ? { nats: server === null ? [] : [server.url] } : { broker };
    let cluster: Cluster | undefined;
    try {
      // The benchmarks restart crashed nodes themselves.
      const checked = checkOptions({
        ...options,
        ...nats,
        ...conditions.layout,
        size: nodes,
        name: CLUSTER,
        logLevel: "silent",
        restart: false,
      });
      cluster = await startChecked({ ...checked, ...(hints === undefined ? {} : { hints }) });
      await cluster.waitForLeader(LONG_WAIT);
      const closed = new AbortController();
      const heartbeatMs = cappedHeartbeatMs(checked.fullTiming.heartbeatMs, checked.leaseMs);
      const trials = await LiveTrialCluster.open(cluster, { heartbeatMs, conditions, signal: closed.signal });
      const { layout } = conditions;
      if (layout && (await settleWithLeaderIn(trials, { patienceMs: DEADLINE_MS, needsLease: false })) === null)
        throw new TrialTimeout(trials.time, DEADLINE_MS, "a leader in the first site");
      const access = await (layout ? cluster.site(clientSiteOf(layout)) : cluster).access();
      return new WorkerCluster({
        cluster,
        trials,
        servers: access.nats.servers,
        canHoldLease: canHoldLease(checked.leaseMs, conditions),
        server,
        closed,
      });
    } catch (error) {
      await cluster?.close();
      await server?.close();
      throw error;
    }
  }

  private constructor(parts: WorkerClusterParts) {
    this.cluster = parts.cluster;
    this.servers = parts.servers;
    this.trials = parts.trials;
    this.canHoldLease = parts.canHoldLease;
    this.#server = parts.server;
    this.#closed = parts.closed;
  }

  get serverPids(): number[] {
    return this.#server === null ? [] : [this.#server.pid];
  }

  /** Crashes the leader, returns the time until another node leads, and starts the crashed node again. */
  async failOver(): Promise<number> {
    const plan = { fault: this.trials.faultOf("crash"), needsLease: false, patienceMs: DEADLINE_MS };
    return (await failOver(this.trials, await this.healthy(), plan)).ledMs;
  }

  /**
   * Crashes a follower, and returns the time from its next start until it has applied what the leader had committed.
   */
  async restartFollower(): Promise<number> {
    const { cluster } = this;
    const leader = await cluster.waitForLeader(LONG_WAIT);
    const follower = cluster.node(cluster.nodeIds.find((id) => id !== leader) ?? leader);
    await follower.crash();
    const startedMs = performance.now();
    await follower.restart();
    const { commitIndex } = await cluster.node(await cluster.waitForLeader(LONG_WAIT)).report();
    while ((await follower.report()).appliedIndex < commitIndex) await pause(CAUGHT_UP_POLL_MS);
    return performance.now() - startedMs;
  }

  /** Resolves to the leader once the cluster is healthy. */
  async healthy(): Promise<KnownLeader> {
    const leader = await this.trials.settle(DEADLINE_MS, this.canHoldLease);
    if (leader === null) throw new TrialTimeout(this.trials.time, DEADLINE_MS, "a healthy cluster");
    return leader;
  }

  async close(): Promise<void> {
    this.#closed.abort(new Error("the cluster was closed"));
    await this.cluster.close();
    await this.#server?.close();
  }
}
