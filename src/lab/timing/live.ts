/** Measures a timing on worker threads, whose links and disks are slowed. */
import type { Graft } from "../../lib/client/graft.ts";
import { type Cluster, startCluster } from "../cluster/cluster.ts";
import { usedHeartbeatMs } from "./conditions.ts";
import { LASTING, LiveTrialCluster } from "./live-cluster.ts";
import { measureTiming, type TimingResult } from "./measure.ts";
import type { MeasuredCluster, TimingTask } from "./measured-cluster.ts";
import { clientSiteOf } from "./site-plan.ts";
import { type LeaderFailure, type TrialFault, withCooldown } from "./trial.ts";

const LEASE_SAMPLE_MS = 5;
/** A restarted thread takes CPU from the others while V8 compiles its code. */
const WARM_UP_MS = 700;

export async function measureLive(
  task: TimingTask,
  signal: AbortSignal,
  onProgress: (share: number) => void,
): Promise<TimingResult> {
  const { nodes, setting, conditions } = task;
  const { leaseMs, ...timing } = setting;
  const cluster = await startCluster({ size: nodes, ...conditions.layout, timing, leaseMs, logLevel: "silent" });
  try {
    const trials = await LiveTrialCluster.open(cluster, { heartbeatMs: usedHeartbeatMs(setting), conditions, signal });
    return await measureTiming(new LiveTiming(cluster, trials, await cluster.connect()), task, onProgress);
  } finally {
    await cluster.close();
  }
}

class LiveTiming implements MeasuredCluster {
  readonly trials: LiveTrialCluster;
  unleasedMs = 0;
  readonly messages = null;
  readonly #cluster: Cluster;
  readonly #client: Graft;

  constructor(cluster: Cluster, trials: LiveTrialCluster, client: Graft) {
    this.trials = trials;
    this.#cluster = cluster;
    this.#client = client;
  }

  get term(): number {
    return this.trials.term;
  }

  async watch(forMs: number): Promise<void> {
    const cluster = this.#cluster;
    const { time } = this.trials;
    this.#client.kv.put("timing", "").catch(() => undefined);
    for (const untilMs = time.nowMs + forMs; time.nowMs < untilMs; ) {
      const beganMs = time.nowMs;
      await time.pass(LEASE_SAMPLE_MS);
      if (!cluster.nodeIds.some((id) => cluster.node(id).isLeader())) this.unleasedMs += time.nowMs - beganMs;
    }
  }

  async connect(): Promise<Graft> {
    const { sites } = this.trials;
    if (sites !== undefined) return this.#cluster.connect({ name: "holder", site: clientSiteOf(sites.layout) });
    const client = await this.#cluster.connect({ name: "holder" });
    const ms = Math.floor(this.trials.rttMs / 2);
    if (ms > 0) await this.#cluster.inject({ type: "ofClient", client: "holder", how: { type: "delay", ms } }, LASTING);
    return client;
  }

  faultOf(failure: LeaderFailure): TrialFault {
    const fault = this.trials.faultOf(failure);
    return failure === "crash" ? withCooldown(fault, this.trials.time, WARM_UP_MS) : fault;
  }
}
