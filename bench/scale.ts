/**
 * Measures how costs grow with the number of nodes in one process (start, idle CPU, memory, election, throughput) and
 * with the length of the log (memory, restart of a follower). `growth.ts` measures the growth with keys and with clients.
 *
 * Each job runs in a fresh process, because a process seldom returns memory. All nodes share the host, so the figures
 * describe that many threads, not that many hosts.
 */
import type { Bench, BenchRun } from "./bench.ts";
import { etcdSystem } from "./deployed/etcd.ts";
import { GROWTH, type GrowthJob, type GrowthResult } from "./growth.ts";
import { runJob } from "./job-process.ts";
import { linesOf } from "./picture.ts";
import { type LogResult, type NodesResult, SCALE_CLUSTER, type ScaleJob, type ScaleResult } from "./scale-cluster.ts";

/** Throughput is not measured in larger clusters, where it would only show the lack of cores. */
const COMMITS_UP_TO_NODES = 9;
const COMMITS = 40_000;
const LOG_LENGTHS = [1_000, 10_000, 100_000, 300_000];
const SNAPSHOT_EVERY = 100_000;
/** With a million keys, the operations span one interval between two snapshots. */
const GROWTH_JOBS: readonly Omit<GrowthJob, "restarts">[] = [
  { type: "keys", size: 100_000, operations: 500_000 },
  { type: "keys", size: 1_000_000, operations: 500_000 },
  { type: "clients", size: 100, operations: 30_000 },
  { type: "clients", size: 1_000, operations: 30_000 },
];

export const scale: Bench = {
  trials: 5,
  nodes: [3, 5, 7, 9, 15, 25, 51],
  nodesMin: 3,
  acceptsManySizes: true,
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
  for (const job of GROWTH_JOBS) if (cases.includes(job.type)) jobs.push({ ...job, restarts: trials });
  if (cases.includes("keys") && (await hasEtcd(run)))
    jobs.push({ type: "etcd keys", size: 1_000_000, operations: 0, restarts: trials });
  for (const [done, job] of jobs.entries()) {
    if (run.signal.aborted) return;
    run.progress(done, jobs.length);
    if ("size" in job) await runJob<GrowthResult>(GROWTH, job, run.signal, (result) => recordGrowth(run, job, result));
    else
      await runJob<ScaleResult>(SCALE_CLUSTER, job, run.signal, (result) => {
        if (result.type === "nodes" && job.type === "nodes") recordNodes(run, job.nodes, result);
        if (result.type === "log" && job.type === "log") recordLog(run, job, result);
      });
  }
}

async function hasEtcd({ options, note }: BenchRun): Promise<boolean> {
  for (const peer of options.peers) if (peer !== "etcd") note(`${peer}: skipped, only etcd takes part here`);
  if (!options.peers.includes("etcd")) return false;
  const reason = await etcdSystem.absent();
  if (reason !== null) note(`etcd: skipped, ${reason}`);
  return reason === null;
}

function recordGrowth({ record }: BenchRun, { type, size }: GrowthJob, result: GrowthResult): void {
  const name = (title: string): string => `${title}, ${size} ${type}`;
  record.rate(name("memory of the largest node"), "MiB", result.residentMib, { better: "less" });
  record.spread(name("restart of a follower"), "ms").addAll(result.restartMs);
  if (type === "etcd keys") return;
  record.rate(name("operations"), "/s", result.perSecond, { better: "more" });
  record.rate(name("CPU of an operation"), "us", result.cpuUs, { better: "less" });
  record.rate(name("lost leases"), "times", result.lostLeases, { better: "less" });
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
