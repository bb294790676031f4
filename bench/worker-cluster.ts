/**
 * A trial cluster of worker threads in this process, as `startCluster` creates it. It uses its own broker, or a
 * nats-server without disconnect events. `close` ends both.
 */
import { type NatsServer, startNatsServer } from "../src/lab/broker/nats-server.ts";
import { type Cluster, startChecked } from "../src/lab/cluster/cluster.ts";
import type { ClusterEvent } from "../src/lab/cluster/events.ts";
import { checkOptions } from "../src/lab/cluster/options.ts";
import type { Timing } from "../src/lib/raft/core/types.ts";
import type { HintSources } from "../src/lib/raft/ports/transport.ts";
import { CLUSTER, type KnownLeader, type LeaderMoment, type NextLeader, pause, type TrialCluster } from "./harness.ts";

const POLL_MS = 20;

/** Returns a promise and its resolver. Only the first call of `settle` counts. */
function newMoment(): { readonly promise: Promise<LeaderMoment>; readonly settle: (moment: LeaderMoment) => void } {
  let settle: (moment: LeaderMoment) => void = () => undefined;
  const promise = new Promise<LeaderMoment>((resolve) => {
    settle = resolve;
  });
  return { promise, settle };
}

export interface WorkerClusterOptions {
  readonly nodes: number;
  /** "plain" is a nats-server that does not publish disconnect events. */
  readonly broker: "embedded" | "nats-server" | "plain";
  readonly timing?: Partial<Timing>;
  readonly hints?: HintSources;
  /** The default is that of `startCluster`. */
  readonly leaseMs?: number;
}

export class WorkerCluster implements TrialCluster {
  readonly cluster: Cluster;
  readonly servers: readonly string[];
  readonly heartbeatMs: number;
  readonly leaseMs: number;
  readonly #server: NatsServer | null;
  /** The highest term in which a leader was observed. */
  #newestTerm = 0;
  #isClosed = false;

  static async open({ nodes, broker, timing = {}, hints, leaseMs }: WorkerClusterOptions): Promise<WorkerCluster> {
    const server = broker === "plain" ? await startNatsServer({ configuration: "" }) : null;
    let nats = "";
    const checked = checkOptions({
      size: nodes,
      name: CLUSTER,
      timing,
      logLevel: "silent",
      // The trial restarts crashed nodes itself.
      restart: false,
      onEvent: (event) => {
        if (event.type === "clusterStarted") nats = event.nats;
      },
      ...(leaseMs === undefined ? {} : { leaseMs }),
      ...(broker === "plain" ? { nats: server === null ? [] : [server.url] } : { broker }),
    });
    try {
      const cluster = await startChecked({ ...checked, ...(hints === undefined ? {} : { hints }) });
      const { heartbeatMs } = checked.fullTiming;
      return new WorkerCluster({ cluster, servers: nats.split(","), heartbeatMs, leaseMs: checked.leaseMs, server });
    } catch (error) {
      await server?.close();
      throw error;
    }
  }

  private constructor(deps: {
    readonly cluster: Cluster;
    readonly servers: readonly string[];
    readonly heartbeatMs: number;
    readonly leaseMs: number;
    readonly server: NatsServer | null;
  }) {
    this.cluster = deps.cluster;
    this.servers = deps.servers;
    this.heartbeatMs = deps.heartbeatMs;
    this.leaseMs = deps.leaseMs;
    this.#server = deps.server;
    this.cluster.observe((event) => {
      if (event.type === "leaderChange") this.#newestTerm = Math.max(this.#newestTerm, event.term);
    });
  }

  async healthy(): Promise<KnownLeader> {
    while (!this.#isClosed) {
      const node = this.cluster.leader;
      const leader = node === null ? null : await this.#healthyUnder(node);
      if (leader !== null) return leader;
      await pause(POLL_MS);
    }
    throw new Error("the cluster was closed before it became healthy");
  }

  /**
   * Returns false for a node that has lost and regained leadership, because the terms in between would count as lost.
   */
  isStillLeader({ node, term }: KnownLeader): boolean {
    return this.cluster.leader === node && this.#newestTerm <= term;
  }

  next({ term }: KnownLeader): NextLeader {
    const led = newMoment();
    const leased = newMoment();
    const controller = new AbortController();
    // The first new leader may be replaced before it holds its lease.
    const stop = this.cluster.observe((event: ClusterEvent) => {
      if (event.type !== "leaderChange" || event.term <= term) return;
      led.settle({ node: event.node, term: event.term, atMs: performance.now() });
      this.#lease(event.node, controller.signal).then(leased.settle, () => undefined);
    });
    return {
      led: led.promise,
      leased: leased.promise,
      close: () => {
        stop();
        controller.abort();
      },
    };
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.cluster.close();
    await this.#server?.close();
  }

  #lease(node: string, signal: AbortSignal): Promise<LeaderMoment> {
    const begun = ({ fencingToken: term }: { fencingToken: number }): LeaderMoment => ({
      node,
      term,
      atMs: performance.now(),
    });
    return this.cluster.node(node).lead(begun, { signal });
  }

  async #healthyUnder(node: string): Promise<KnownLeader | null> {
    const { cluster } = this;
    try {
      const leader = await cluster.node(node).report();
      const all = await Promise.all(cluster.nodeIds.map((id) => cluster.node(id).report()));
      const isHealthy = all.every(
        ({ connected, role, leader: knownLeader, appliedIndex, lastIndex }) =>
          connected &&
          knownLeader === node &&
          (role === "leader" || role === "follower") &&
          appliedIndex >= leader.commitIndex &&
          lastIndex >= leader.lastIndex,
      );
      const holdsLease = this.leaseMs === 0 || cluster.node(node).isLeader();
      return isHealthy && holdsLease ? { node, term: leader.term } : null;
    } catch {
      return null; // A node is down or still starting.
    }
  }
}
