/**
 * Measures how costs grow with the number of nodes in one process (start, idle CPU, memory, election,
 * throughput) and with the length of the log (memory, restart of a follower). `growth.ts` measures the growth
 * with keys and with clients.
 *
 * Each job runs in a fresh process, because a process seldom returns memory. All nodes share the host, so the figures
 * describe that many threads, not that many hosts.
 */

import { runJob } from "../clusters/job-process.ts";
import type { Bench, BenchRun } from "../harness/bench.ts";
import { linesOf } from "../harness/picture.ts";
import { type Better, summarise } from "../harness/summary.ts";
import { etcdSystem } from "../systems/deployed/etcd.ts";
import { dataMibOf, GROWTH, type GrowthJob, type GrowthResult } from "./growth.ts";
import { type LogResult, type NodesResult, SCALE_CLUSTER, type ScaleJob, type ScaleResult } from "./scale-cluster.ts";

/** Throughput is not measured in larger clusters, where it would only show the lack of cores. */
const COMMITS_UP_TO_NODES = 9;
const COMMITS = 40_000;
const LOG_LENGTHS = [1_000, 10_000, 100_000, 300_000];
const SNAPSHOT_EVERY = 100_000;
/** With a million keys, these puts span several snapshots. */
const PUTS_MAX = 500_000;
const PUTS_PER_KEY = 5;
const CLIENTS = [100, 1_000];
const CLIENT_OPERATIONS = 30_000;

export const scale: Bench = {
  trials: 5,
  nodes: [3, 5, 7, 9, 15, 25, 51],
  nodesMin: 3,
  cases: ["nodes", "log", "keys", "clients"],
  sync: "fdatasync of each batch on every node",
  run: benchScale,
  picture: (recorded) => ({
    type: "lines",
    title: "What grows with the nodes in one process",
    xName: "nodes",
    yName: "ms, MiB or % of a core",
    xLog: true,
    yLog: true,
    curves: linesOf(recorded, (one) => ("rate" in one ? (one.unit === "/s" ? null : one.rate) : one.p50)),
  }),
};

async function benchScale(run: BenchRun): Promise<void> {
  const { cases, nodes, trials } = run.options;
  const jobs: (ScaleJob | GrowthJob)[] = [];
  if (cases.includes("nodes"))
    for (const count of nodes) {
      const commits = count <= COMMITS_UP_TO_NODES ? COMMITS : 0;
      jobs.push({ type: "nodes", nodes: count, elections: trials, commits });
    }
  if (cases.includes("log"))
    for (const snapshotEvery of [null, SNAPSHOT_EVERY])
      for (const entries of LOG_LENGTHS) jobs.push({ type: "log", entries, snapshotEvery, restarts: trials });
  jobs.push(...(await growthJobs(run)));
  const growthResults = new Map<GrowthJob, GrowthResult[]>();
  for (const [done, job] of jobs.entries()) {
    if (run.signal.aborted) return;
    run.progress(done, jobs.length);
    if ("size" in job)
      await runJob<GrowthResult>(GROWTH, job, run.signal, (result) => {
        const results = [...(growthResults.get(job) ?? []), result];
        growthResults.set(job, results);
        recordGrowth(run, job, results);
      });
    else
      await runJob<ScaleResult>(SCALE_CLUSTER, job, run.signal, (result) => {
        if (result.type === "nodes" && job.type === "nodes") recordNodes(run, job.nodes, result);
        if (result.type === "log" && job.type === "log") recordLog(run, job, result);
      });
  }
}

/**
 * A job is listed once for each run. etcd takes long to fill, so it runs once, at the largest size, with
 * the restarts of all runs.
 */
async function growthJobs(run: BenchRun): Promise<GrowthJob[]> {
  const { cases, keys, runs, trials: restarts } = run.options;
  const putsAt = (size: number): number => Math.min(PUTS_MAX, PUTS_PER_KEY * size);
  const ours: GrowthJob[] = [
    ...keys.map((size) => ({ type: "keys", size, operations: putsAt(size), restarts }) as const),
    ...CLIENTS.map((size) => ({ type: "clients", size, operations: CLIENT_OPERATIONS, restarts }) as const),
  ];
  const jobs = ours.filter(({ type }) => cases.includes(type)).flatMap((job) => Array<GrowthJob>(runs).fill(job));
  if (cases.includes("keys") && (await hasEtcd(run)))
    jobs.push({ type: "etcd keys", size: Math.max(...keys), operations: 0, restarts: runs * restarts });
  return jobs;
}

async function hasEtcd({ options, note }: BenchRun): Promise<boolean> {
  for (const peer of options.peers) if (peer !== "etcd") note(`${peer}: skipped, only etcd takes part here`);
  if (!options.peers.includes("etcd")) return false;
  const reason = await etcdSystem.absent();
  if (reason !== null) note(`etcd: skipped, ${reason}`);
  return reason === null;
}

/** Called after each run, with all runs so far. The figures are their medians, and the lost leases their sum. */
function recordGrowth({ record }: BenchRun, { type, size }: GrowthJob, results: readonly GrowthResult[]): void {
  const name = (title: string): string => `${title}, ${size} ${type}`;
  const median = (title: string, unit: string, of: (result: GrowthResult) => number, better: Better = "less"): void =>
    record.rate(name(title), unit, summarise("", "", results.map(of)).p50, { better });
  median("memory of the largest node", "MiB", ({ residentMib }) => residentMib);
  median("memory of an idle node", "MiB", ({ idleMib }) => idleMib);
  if (type !== "clients") {
    const dataMib = dataMibOf(size);
    median("memory beyond that", "times the keys and values", (each) => (each.residentMib - each.idleMib) / dataMib);
  }
  record.spread(name("restart of a follower"), "ms").addAll(results.at(-1)?.restartMs ?? []);
  if (type === "etcd keys") return;
  median("operations", "/s", ({ perSecond }) => perSecond, "more");
  median("CPU of an operation", "us", ({ cpuUs }) => cpuUs);
  const lostLeases = results.reduce((sum, each) => sum + each.lostLeases, 0);
  record.rate(name("lost leases"), "times", lostLeases, { better: "less" });
}

function recordNodes({ record }: BenchRun, nodes: number, result: NodesResult): void {
  const { startMs, idlePercent, residentMib, failoverMs, commitsPerSecond, commitCpuUs } = result;
  const rate = (title: string, unit: string, value: number, better: "less" | "more" = "less"): void =>
    record.rate(`${title}, ${nodes} nodes`, unit, value, { better, place: { line: `${title}, ${unit}`, x: nodes } });
  rate("start to leader", "ms", startMs);
  rate("idle CPU of the process", "% of a core", idlePercent);
  rate("memory of a node", "MiB", residentMib / nodes);
  const place = { line: "crash of the leader to the next, ms", x: nodes };
  record.spread(`crash of the leader to the next, ${nodes} nodes`, "ms", { place }).addAll(failoverMs);
  if (commitsPerSecond === 0) return;
  rate("commits, 1024 outstanding", "/s", commitsPerSecond, "more");
  rate("CPU of a commit", "us", commitCpuUs);
}

function recordLog(
  { record }: BenchRun,
  { entries, snapshotEvery }: Extract<ScaleJob, { type: "log" }>,
  { restartMs, residentMibBefore, residentMib }: LogResult,
): void {
  const how = snapshotEvery === null ? "without snapshots" : `a snapshot every ${snapshotEvery}`;
  record.spread(`restart of a follower, ${entries} entries, ${how}`, "ms").addAll(restartMs);
  const grown = (residentMib - residentMibBefore) / 3;
  record.rate(`memory of a node for ${entries} entries, ${how}`, "MiB", grown, { better: "less" });
}
