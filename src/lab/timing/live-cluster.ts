/** A cluster of worker threads as failover trials see it, with the conditions under which it runs. */
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { Cluster } from "../cluster/cluster.ts";
import { distanceOf, faultsOfConditions, nextPauseInMs, type TimingConditions } from "./conditions.ts";
import {
  isCampaignRole,
  type KnownLeader,
  type LeaderFailure,
  lossOfLeaderSite,
  type TrialCluster,
  type TrialEvent,
  type TrialFault,
  type TrialSites,
} from "./trial.ts";
import { RealTime } from "./trial-time.ts";

export const LASTING = { forMs: null, force: true };
const POLL_MS = 20;

/** The distance between the nodes stays for good. The loss and the slow disks are faults, which `heal` ends. */
export async function imposeConditions(cluster: Cluster, conditions: TimingConditions): Promise<void> {
  const distance = distanceOf(conditions);
  if (distance !== null) await Promise.all(cluster.nodeIds.map((id) => cluster.node(id).setDistance(distance)));
  for (const fault of faultsOfConditions(conditions, cluster.nodeIds)) await cluster.inject(fault, LASTING);
}

/** Pauses each node now and then, until the cluster is closed. */
export function keepPausing(cluster: Cluster, conditions: TimingConditions): void {
  if (conditions.pauseMs === 0) return;
  const timers = new Map<string, NodeJS.Timeout>();
  const schedule = (id: string): void => {
    const pause = (): void => {
      schedule(id);
      // The node may be stopping.
      cluster
        .node(id)
        .pause(conditions.pauseMs, { force: true })
        .catch(() => undefined);
    };
    timers.set(id, setTimeout(pause, nextPauseInMs(conditions, Math.random())).unref());
  };
  for (const id of cluster.nodeIds) schedule(id);
  cluster.observe(({ type }) => {
    if (type === "clusterStopped") for (const timer of timers.values()) clearTimeout(timer);
  });
}

export interface LiveTrialOptions {
  /** The interval at which heartbeats are really sent. */
  readonly heartbeatMs: number;
  readonly conditions: TimingConditions;
  /** Aborting it ends every wait. */
  readonly signal: AbortSignal;
}

export class LiveTrialCluster implements TrialCluster {
  readonly time: RealTime;
  readonly heartbeatMs: number;
  readonly rttMs: number;
  readonly sites: TrialSites | undefined;
  /** The highest term of any node. */
  term = 0;
  readonly #cluster: Cluster;
  readonly #conditions: TimingConditions;

  /** Puts the cluster under the conditions. It must have been started with their sites. */
  static async open(cluster: Cluster, options: LiveTrialOptions): Promise<LiveTrialCluster> {
    await imposeConditions(cluster, options.conditions);
    keepPausing(cluster, options.conditions);
    return new LiveTrialCluster(cluster, options);
  }

  private constructor(cluster: Cluster, { heartbeatMs, conditions, signal }: LiveTrialOptions) {
    this.time = new RealTime(signal);
    this.heartbeatMs = heartbeatMs;
    this.rttMs = conditions.rttMs;
    this.sites = conditions.layout && {
      layout: conditions.layout,
      // The caller sees who leads afterwards, so it needs no error.
      transfer: (leader, to) =>
        void cluster
          .node(leader)
          .transferLeadership(to)
          .catch(() => undefined),
      lossOf: (site) => ({ do: () => cluster.site(site).isolate(LASTING), heal: () => this.heal() }),
    };
    this.#cluster = cluster;
    this.#conditions = conditions;
    cluster.observe((event) => {
      if (event.type === "stateChange") this.term = Math.max(this.term, event.term);
    });
  }

  settle(withinMs: number, needsLease = false): Promise<KnownLeader | null> {
    return this.time.poll(() => this.#healthyLeader(needsLease), withinMs, POLL_MS);
  }

  isStillLeader({ node, term }: KnownLeader): boolean {
    return this.#cluster.leader === node && this.term <= term;
  }

  observe(listener: (event: TrialEvent) => void): () => void {
    const ended = new AbortController();
    const emit = (type: TrialEvent["type"], node: NodeId, term: number): void =>
      listener({ type, node, term, atMs: this.time.nowMs });
    const stop = this.#cluster.observe((event) => {
      if (event.type === "stateChange" && isCampaignRole(event.to)) emit("campaigns", event.node, event.term);
      if (event.type !== "leaderChange") return;
      emit("leads", event.node, event.term);
      // The call rejects if leases are off, or if the observation ends first.
      this.#cluster
        .node(event.node)
        .lead(({ fencingToken }) => emit("leased", event.node, fencingToken), { signal: ended.signal })
        .catch(() => undefined);
    });
    return () => {
      stop();
      ended.abort();
    };
  }

  faultOf(failure: LeaderFailure): TrialFault {
    const cluster = this.#cluster;
    const heal = (): Promise<void> => this.heal();
    switch (failure) {
      case "crash":
        return { do: (id) => cluster.node(id).crash(), heal: (id) => cluster.node(id).restart() };
      case "pause":
        return { do: (id) => cluster.node(id).pause(undefined, LASTING), heal: (id) => cluster.node(id).resume() };
      case "cut-out":
        return { do: (id) => cluster.link(id, null).cut(LASTING), heal };
      case "cut-in":
        return { do: (id) => cluster.link(null, id).cut(LASTING), heal };
      case "nats-lost":
        return { do: (id) => cluster.node(id).disconnect(undefined, LASTING), heal };
      case "site-loss":
        return lossOfLeaderSite(this);
    }
  }

  /** Ends the faults of a trial. The network and the disks stay as slow as they were. */
  async heal(): Promise<void> {
    await this.#cluster.heal();
    await imposeConditions(this.#cluster, this.#conditions);
  }

  async #healthyLeader(needsLease: boolean): Promise<KnownLeader | null> {
    const cluster = this.#cluster;
    const node = cluster.leader;
    if (node === null) return null;
    try {
      const leader = await cluster.node(node).report();
      // A client may be writing, so distant followers get the time to learn what the leader has now.
      if (this.rttMs > 0) await this.time.pass(this.rttMs);
      const all = await Promise.all(cluster.nodeIds.map((id) => cluster.node(id).report()));
      this.term = Math.max(this.term, ...all.map(({ term }) => term));
      const isHealthy = all.every(
        ({ connected, role, leader: knownLeader, appliedIndex, lastIndex }) =>
          connected &&
          knownLeader === node &&
          (role === "leader" || role === "follower") &&
          appliedIndex >= leader.commitIndex &&
          lastIndex >= leader.lastIndex,
      );
      return isHealthy && (!needsLease || cluster.node(node).isLeader()) ? { node, term: leader.term } : null;
    } catch {
      return null; // A node is down or still starting.
    }
  }
}
