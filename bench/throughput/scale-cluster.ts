/**
 * A cluster of the scale benchmark. It runs in its own process, so that its memory and CPU can be measured separately.
 * The process runs one job, sends the result and exits. It also exits when its parent disconnects.
 */
import { performance } from "node:perf_hooks";
import { tuneGarbageCollection } from "../../src/lab/cluster/memory.ts";
import { idleCorePercent } from "../clusters/idle-cpu.ts";
import { serveJob } from "../clusters/job-process.ts";
import { cpuUsOf, residentMibOf } from "../clusters/scratch.ts";
import { pause } from "../clusters/waits.ts";
import { warmUp } from "../systems/peers/contest.ts";
import { drive } from "../systems/peers/load.ts";
import { type Ours, startOurs } from "../systems/peers/ours.ts";

export const SCALE_CLUSTER = "scale-cluster";

export type ScaleJob =
  /** Measures the cost of a cluster of `nodes`. If `commits` is 0, throughput is not measured. */
  | { readonly type: "nodes"; readonly nodes: number; readonly elections: number; readonly commits: number }
  /** Measures the cost of a log of `entries`. If `snapshotEvery` is null, the log is never compacted. */
  | {
      readonly type: "log";
      readonly entries: number;
      readonly snapshotEvery: number | null;
      readonly restarts: number;
    };

export interface NodesResult {
  readonly type: "nodes";
  /** The time until all nodes are connected and have a leader. */
  readonly startMs: number;
  readonly idlePercent: number;
  readonly residentMib: number;
  /** The times from a crash of the leader to the next leader. */
  readonly failoverMs: readonly number[];
  /** This is 0 if throughput was not measured. */
  readonly commitsPerSecond: number;
  readonly commitCpuUs: number;
}

export interface LogResult {
  readonly type: "log";
  /** The times from restarting a follower until it has caught up with the leader. */
  readonly restartMs: readonly number[];
  /** The memory before the log was written. `residentMib` is the memory afterwards. */
  readonly residentMibBefore: number;
  readonly residentMib: number;
}

export type ScaleResult = NodesResult | LogResult;

const SETTLE_MS = 1_000;
const IDLE_MS = 3_000;
const OUTSTANDING = 1024;
const VALUE_BYTES = 256;
const NEVER = 1_000_000_000;
const NO_SIGNAL = new AbortController().signal;

/** Runs the job, sends its result to the parent, and exits. */
export const serveScale = (job: ScaleJob): Promise<never> =>
  serveJob<ScaleResult>(async (report) => {
    tuneGarbageCollection(job.type === "nodes" ? job.nodes : 3);
    report(job.type === "nodes" ? await nodesJob(job) : await logJob(job));
  });

async function nodesJob({ nodes, elections, commits }: Extract<ScaleJob, { type: "nodes" }>): Promise<NodesResult> {
  const startedMs = performance.now();
  const peer = await startOurs({ nodes, connections: 1, valueBytes: VALUE_BYTES });
  const startMs = performance.now() - startedMs;
  try {
    await pause(SETTLE_MS);
    const idlePercent = await idleCorePercent(IDLE_MS, () => cpuUsOf([]));
    const residentMib = residentMibOf(process.pid);
    const failoverMs: number[] = [];
    for (let trial = 0; trial < elections; trial += 1) failoverMs.push(await peer.cluster.failOver());
    await peer.cluster.healthy();
    const rate = commits === 0 ? { commitsPerSecond: 0, commitCpuUs: 0 } : await commitRate(peer, commits);
    return { type: "nodes", startMs, idlePercent, residentMib, failoverMs, ...rate };
  } finally {
    await peer.close();
  }
}

async function commitRate(peer: Ours, count: number): Promise<Pick<NodesResult, "commitsPerSecond" | "commitCpuUs">> {
  await warmUp(peer, 1, VALUE_BYTES, NO_SIGNAL);
  await drive(peer, { operation: "put", outstanding: OUTSTANDING, connections: 1, count }, NO_SIGNAL);
  const load = { operation: "put", outstanding: OUTSTANDING, connections: 1, count } as const;
  const { elapsedMs, cpuUs } = await drive(peer, load, NO_SIGNAL);
  return { commitsPerSecond: (1000 * count) / elapsedMs, commitCpuUs: cpuUs / count };
}

async function logJob(job: Extract<ScaleJob, { type: "log" }>): Promise<LogResult> {
  const { entries, restarts } = job;
  const snapshotEvery = job.snapshotEvery ?? NEVER;
  const peer = await startOurs({ nodes: 3, connections: 1, valueBytes: VALUE_BYTES, snapshotEvery });
  try {
    await pause(SETTLE_MS);
    const residentMibBefore = residentMibOf(process.pid);
    const load = { operation: "put", outstanding: OUTSTANDING, connections: 1, count: entries } as const;
    await drive(peer, load, NO_SIGNAL);
    await pause(SETTLE_MS);
    const residentMib = residentMibOf(process.pid);
    const restartMs: number[] = [];
    for (let trial = 0; trial < restarts; trial += 1) restartMs.push(await peer.cluster.restartFollower());
    return { type: "log", restartMs, residentMibBefore, residentMib };
  } finally {
    await peer.close();
  }
}
