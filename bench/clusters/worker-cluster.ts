/** The launcher of every benchmark whose nodes are worker threads of one process, as `startCluster` creates them. */

import { type NatsServer, startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { type Cluster, startChecked } from "../../src/lab/cluster/cluster.ts";
import type { ClusterEvent } from "../../src/lab/cluster/events.ts";
import { type CheckedOptions, type ClusterOptions, checkOptions } from "../../src/lab/cluster/options.ts";
import type { TimingConditions } from "../../src/lab/timing/conditions.ts";
import { imposeConditions, keepPausing } from "../../src/lab/timing/live.ts";
import { cappedHeartbeatMs } from "../../src/lib/raft/core/extensions/lease.ts";
import type { HintSources } from "../../src/lib/raft/ports/transport.ts";
import { CLUSTER } from "./program.ts";
import {
  isCampaignRole,
  type KnownLeader,
  type LeaderMoment,
  type NextLeader,
  pause,
  type TrialCluster,
  withDeadline,
} from "./trial.ts";

const POLL_MS = 20;
const CAUGHT_UP_POLL_MS = 2;
/** An election takes seconds when dozens of nodes share a few cores. */
const LONG_WAIT = { timeoutMs: 60_000 };

/** Returns a promise and its resolver. Only the first call of `settle` counts. */
function newMoment(): { readonly promise: Promise<LeaderMoment>; readonly settle: (moment: LeaderMoment) => void } {
  let settle: (moment: LeaderMoment) => void = () => undefined;
  const promise = new Promise<LeaderMoment>((resolve) => {
    settle = resolve;
  });
  return { promise, settle };
}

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

export class WorkerCluster implements TrialCluster {
  readonly cluster: Cluster;
  readonly servers: readonly string[];
  readonly heartbeatMs: number;
  readonly leaseMs: number;
  readonly #server: NatsServer | null;
  readonly #conditions: TimingConditions | undefined;
  readonly #closed = new AbortController();
  /** The highest term in which a leader was observed. */
  #newestTerm = 0;

  /** Resolves once the cluster has a leader. */
  static async open({ nodes, broker, hints, conditions, ...options }: WorkerClusterOptions): Promise<WorkerCluster> {
    const isOwn = broker === "plain" || broker === "metered";
    const server = isOwn ? await startNatsServer(broker === "plain" ? { configuration: "" } : {}) : null;
    const nats = isOwn ? { nats: server === null ? [] : [server.url] } : { broker };
    let cluster: Cluster | undefined;
    try {
      // The benchmarks restart crashed nodes themselves.
      const checked = checkOptions({
        ...options,
        ...nats,
        size: nodes,
        name: CLUSTER,
        logLevel: "silent",
        restart: false,
      });
      cluster = await startChecked({ ...checked, ...(hints === undefined ? {} : { hints }) });
      await cluster.waitForLeader(LONG_WAIT);
      if (conditions !== undefined) {
        await imposeConditions(cluster, conditions);
        keepPausing(cluster, conditions);
      }
      return new WorkerCluster(cluster, (await cluster.access()).nats.servers, { ...checked, conditions }, server);
    } catch (error) {
      await cluster?.close();
      await server?.close();
      throw error;
    }
  }

  private constructor(
    cluster: Cluster,
    servers: readonly string[],
    options: CheckedOptions & { readonly conditions: TimingConditions | undefined },
    server: NatsServer | null,
  ) {
    this.cluster = cluster;
    this.servers = servers;
    this.heartbeatMs = cappedHeartbeatMs(options.fullTiming.heartbeatMs, options.leaseMs);
    this.leaseMs = options.leaseMs;
    this.#server = server;
    this.#conditions = options.conditions;
    cluster.observe((event) => {
      if (event.type === "leaderChange") this.#newestTerm = Math.max(this.#newestTerm, event.term);
    });
  }

  get serverPids(): number[] {
    return this.#server === null ? [] : [this.#server.pid];
  }

  /** Ends the faults of a trial. The network and the disks stay as slow as they were. */
  async heal(): Promise<void> {
    await this.cluster.heal();
    if (this.#conditions !== undefined) await imposeConditions(this.cluster, this.#conditions);
  }

  /** Crashes the leader, returns the time until another node leads, and starts the crashed node again. */
  async failOver(): Promise<number> {
    const { signal } = this.#closed;
    const leader = await withDeadline("a healthy cluster", this.healthy(), signal);
    const node = this.cluster.node(leader.node);
    const next = this.next(leader);
    try {
      const startedMs = performance.now();
      const [{ atMs }] = await withDeadline("a new leader", Promise.all([next.led, node.crash()]), signal);
      await node.restart();
      return atMs - startedMs;
    } finally {
      next.close();
    }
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

  async healthy(): Promise<KnownLeader> {
    while (!this.#closed.signal.aborted) {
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
    const campaignsAtMs = new Map<string, number>();
    const controller = new AbortController();
    // The first new leader may be replaced before it holds its lease.
    const stop = this.cluster.observe((event: ClusterEvent) => {
      if (event.type === "stateChange" && isCampaignRole(event.to) && !campaignsAtMs.has(event.node))
        campaignsAtMs.set(event.node, performance.now());
      if (event.type !== "leaderChange" || event.term <= term) return;
      led.settle({ node: event.node, term: event.term, atMs: performance.now() });
      this.#lease(event.node, controller.signal).then(leased.settle, () => undefined);
    });
    return {
      campaignsAtMs,
      led: led.promise,
      leased: leased.promise,
      close: () => {
        stop();
        controller.abort();
      },
    };
  }

  async close(): Promise<void> {
    this.#closed.abort(new Error("the cluster was closed"));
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
