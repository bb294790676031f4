/**
 * Measures a cold start, with a fresh process and folder for each trial: the time from starting `cluster.js` to its
 * first leader, and the part of that time after all workers are connected.
 *
 * Times are taken in this process, when the command's output lines arrive.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { withDeadline } from "../clusters/waits.ts";
import { WorkerCluster } from "../clusters/worker-cluster.ts";
import { type BenchBroker, isGiven, sizeOf } from "../harness/arguments.ts";
import type { Bench, BenchRun } from "../harness/bench.ts";
import { rowsUnder } from "../harness/label.ts";
import { type LatencyChart, latencyPicture } from "../harness/latency-picture.ts";
import { benchText } from "../harness/messages.ts";
import type { BenchSetting } from "../harness/setting.ts";
import { stepDurationsOf } from "./estimate.ts";

const CHART: LatencyChart = { title: benchText("chart.election"), shows: () => true };

export const electionBench: Bench = {
  trials: 40,
  nodes: [3],
  nodesMin: 1,
  cases: [],
  sync: "fdatasync before each vote",
  hasTable: true,
  run: (run) => (run.options.setting === undefined ? benchElection(run) : benchRestart(run, run.options.setting)),
  caveats: (options) => (isGiven(options, "election-timeout") ? [benchText("caveat.start")] : []),
  waitsFor: () => "election",
  picture: latencyPicture(CHART),
  sweep: { chart: CHART, estimateMs: (options) => (options.trials + 1) * stepDurationsOf(options).clusterMs },
};

const CLUSTER = fileURLToPath(new URL("./cluster.js", import.meta.url));

async function benchElection({ options, record, signal, progress }: BenchRun): Promise<void> {
  const { broker } = options;
  const nodes = sizeOf(options);
  const which = `${nodes} nodes, ${broker}`;
  const row = rowsUnder(benchText("title.coldStart"), options);
  const start = record.spread(`process start to leader, ${which}`, "ms", row("row.fromStart"));
  const ready = record.spread(`workers ready to leader, ${which}`, "ms", row("row.fromReady"));
  for (let trial = 1; trial <= options.trials && !signal.aborted; trial += 1) {
    const { leaderMs, readyMs } = await coldStart(nodes, broker);
    start.add(leaderMs);
    ready.add(leaderMs - readyMs);
    progress(trial, options.trials);
  }
}

/** A new process cannot begin with slow links, so all nodes of one cluster are crashed and started again instead. */
async function benchRestart({ options, record, signal, progress }: BenchRun, setting: BenchSetting): Promise<void> {
  const { broker, trials } = options;
  const workers = await WorkerCluster.open({ nodes: sizeOf(options), broker, ...setting.cluster });
  const { cluster } = workers;
  const nodes = cluster.nodeIds.map((id) => cluster.node(id));
  const ready = record.spread(
    `workers ready to leader, ${nodes.length} nodes, ${broker}, ${setting.flags}`,
    "ms",
    rowsUnder(benchText("title.restart"), options)("row.fromReady"),
  );
  try {
    for (let trial = 1; trial <= trials && !signal.aborted; trial += 1) {
      await Promise.all(nodes.map((node) => node.crash()));
      await Promise.all(nodes.map((node) => node.restart()));
      const readyMs = performance.now();
      await withDeadline("a leader", cluster.waitForLeader({ timeoutMs: 60_000 }), signal);
      ready.add(performance.now() - readyMs);
      progress(trial, trials);
    }
  } finally {
    await workers.close();
  }
}

interface ColdStart {
  readonly leaderMs: number;
  /** The time at which all nodes had started. A fast node may lead before the last start is reported. */
  readonly readyMs: number;
}

async function coldStart(nodes: number, broker: BenchBroker): Promise<ColdStart> {
  const startedMs = performance.now();
  const child = spawn(process.execPath, [CLUSTER, "--size", String(nodes), "--broker", broker, "--json"], {
    stdio: ["ignore", "pipe", "inherit"],
    // Ctrl-C must reach only the benchmark, which finishes the current trial.
    detached: true,
  });
  const exited = once(child, "exit");
  let started = 0;
  let readyMs: number | null = null;
  let leaderMs: number | null = null;
  for await (const line of createInterface({ input: child.stdout })) {
    const { type }: { type: string } = JSON.parse(line);
    const tookMs = performance.now() - startedMs;
    if (type === "nodeStarted") started += 1;
    if (started === nodes) readyMs ??= tookMs;
    if (type === "leaderChange") leaderMs ??= tookMs;
    if (readyMs === null || leaderMs === null) continue;
    child.kill("SIGINT");
    await exited;
    return { leaderMs, readyMs: Math.min(readyMs, leaderMs) };
  }
  throw new Error("the cluster ended without a leader");
}
