/** Measures a timing on worker threads, whose links and disks are slowed. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Graft } from "../../lib/client/graft.ts";
import { type Cluster, startCluster } from "../cluster/cluster.ts";
import { distanceOf, faultsOfConditions, nextPauseInMs, type TimingConditions } from "./conditions.ts";
import {
  type LeaderFailure,
  type MeasuredCluster,
  measureTiming,
  type TimingResult,
  type TimingTask,
} from "./measure.ts";

const LASTING = { forMs: null, force: true };
const LEASE_SAMPLE_MS = 5;
const POLL_MS = 20;
/** A restarted thread takes CPU from the others while V8 compiles its code. */
const WARM_UP_MS = 700;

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

export async function measureLive(
  task: TimingTask,
  signal: AbortSignal,
  onProgress: (share: number) => void,
): Promise<TimingResult> {
  const { leaseMs, ...timing } = task.setting;
  const cluster = await startCluster({ size: task.nodes, timing, leaseMs, logLevel: "silent" });
  try {
    await imposeConditions(cluster, task.conditions);
    keepPausing(cluster, task.conditions);
    return await measureTiming(
      new LiveTiming(cluster, await cluster.connect(), task.conditions, signal),
      task,
      onProgress,
    );
  } finally {
    await cluster.close();
  }
}

class LiveTiming implements MeasuredCluster {
  term = 0;
  unleasedMs = 0;
  readonly messages = null;
  readonly random = Math.random;
  readonly #cluster: Cluster;
  readonly #client: Graft;
  readonly #conditions: TimingConditions;
  readonly #signal: AbortSignal;

  constructor(cluster: Cluster, client: Graft, conditions: TimingConditions, signal: AbortSignal) {
    this.#cluster = cluster;
    this.#client = client;
    this.#conditions = conditions;
    this.#signal = signal;
    cluster.observe((event) => {
      if (event.type === "stateChange") this.term = Math.max(this.term, event.term);
    });
  }

  get nowMs(): number {
    return performance.now();
  }

  async pass(forMs: number): Promise<void> {
    const cluster = this.#cluster;
    for (const untilMs = this.nowMs + forMs; this.nowMs < untilMs; ) {
      const beganMs = this.nowMs;
      await sleep(LEASE_SAMPLE_MS);
      this.#signal.throwIfAborted();
      if (!cluster.nodeIds.some((id) => cluster.node(id).isLeader())) this.unleasedMs += this.nowMs - beganMs;
    }
  }

  async connect(): Promise<Graft> {
    const client = await this.#cluster.connect({ name: "holder" });
    const ms = Math.floor(this.#conditions.rttMs / 2);
    if (ms > 0) await this.#cluster.inject({ type: "ofClient", client: "holder", how: { type: "delay", ms } }, LASTING);
    return client;
  }

  write(): void {
    this.#client.kv.put("timing", "").catch(() => undefined);
  }

  async settle(withinMs: number): Promise<boolean> {
    const cluster = this.#cluster;
    for (const untilMs = this.nowMs + withinMs; this.nowMs < untilMs; await this.pass(POLL_MS)) {
      const reports = await Promise.all(cluster.nodeIds.map((id) => cluster.node(id).report()));
      this.term = Math.max(this.term, ...reports.map(({ term }) => term));
      const lastIndex = Math.max(...reports.map((report) => report.lastIndex));
      if (
        reports.every(
          ({ leader, commitIndex }) => leader !== null && leader === cluster.leader && commitIndex === lastIndex,
        )
      )
        return true;
    }
    return false;
  }

  async failOver(failure: LeaderFailure, withinMs: number): Promise<number | null> {
    const cluster = this.#cluster;
    const leader = cluster.node(await cluster.waitForLeader());
    const beganMs = this.nowMs;
    let tookMs: number | null = null;
    const stopObserving = cluster.observe(({ type }) => {
      if (type === "leaderChange") tookMs ??= this.nowMs - beganMs;
    });
    await (failure === "crash" ? leader.crash() : leader.pause(undefined, LASTING));
    while (tookMs === null && this.nowMs < beganMs + withinMs) await this.pass(POLL_MS);
    stopObserving();
    await (failure === "crash" ? leader.restart() : leader.resume());
    if (failure === "crash") await this.pass(WARM_UP_MS);
    return tookMs;
  }
}
