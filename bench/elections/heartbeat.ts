/**
 * Measures how regularly followers receive heartbeats, on an idle host and with all cores busy, and the CPU use of an
 * idle cluster.
 *
 * Arrival times come from each follower's recording of its core's events. A gap lies between two heartbeats of one
 * leader. CPU time is that of this whole process, including the embedded broker. A nats-server is a separate process
 * and is not included.
 */

import { type ChildProcess, spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import type { Cluster } from "../../src/lab/cluster/cluster.ts";
import { decodeRecording, type RecordedStep } from "../../src/lib/operations/diagnostics/recorder/recording.ts";
import { idleCorePercent } from "../clusters/idle-cpu.ts";
import { cpuUsOf } from "../clusters/scratch.ts";
import { pause } from "../clusters/waits.ts";
import { WorkerCluster } from "../clusters/worker-cluster.ts";
import { type BenchOptions, sizeOf } from "../harness/arguments.ts";
import type { Bench, BenchRun } from "../harness/bench.ts";
import { rowsUnder } from "../harness/label.ts";
import { type LatencyChart, latencyPicture } from "../harness/latency-picture.ts";
import { benchText } from "../harness/messages.ts";
import { settingSuffix } from "../harness/setting.ts";
import { stepDurationsOf } from "./estimate.ts";

const SETTLE_SECONDS = 2;
/** V8 keeps compiling the code of an idle cluster for about this long. */
const COMPILING_SECONDS = 60;
const SECOND_MS = 1_000;
const RECORD_BYTES = 64 * 1024 * 1024;

const CASES = ["idle", "busy", "cpu", "rest"] as const;
type CaseName = (typeof CASES)[number];

const CHART: LatencyChart = { title: benchText("chart.heartbeat"), shows: ({ name }) => name.startsWith("gap") };

export const heartbeat: Bench = {
  /** A trial is one second. The case "rest" waits for a minute first. */
  trials: 15,
  nodes: [3],
  nodesMin: 1,
  cases: CASES,
  sync: "nothing is written",
  hasTable: true,
  run: benchHeartbeat,
  picture: latencyPicture(CHART),
  sweep: { chart: CHART, estimateMs: estimateHeartbeatMs },
};

export function estimateHeartbeatMs(options: BenchOptions): number {
  const { clusterMs } = stepDurationsOf(options);
  const secondsOf = (name: string): number => (name === "rest" ? COMPILING_SECONDS : SETTLE_SECONDS) + options.trials;
  return options.cases.reduce((sum, name) => sum + clusterMs + secondsOf(name) * SECOND_MS, 0);
}

async function benchHeartbeat(run: BenchRun): Promise<void> {
  const { cases, trials } = run.options;
  const settling = (cases.includes("cpu") ? SETTLE_SECONDS : 0) + (cases.includes("rest") ? COMPILING_SECONDS : 0);
  let done = 0;
  const second = (): void => run.progress(++done, cases.length * trials + settling);
  for (const name of CASES) {
    if (!cases.includes(name) || run.signal.aborted) continue;
    if (name === "cpu") await cpu(run, "row.afterStart", SETTLE_SECONDS, second);
    else if (name === "rest") await cpu(run, "row.later", COMPILING_SECONDS, second);
    else await gaps(run, name, second);
  }
}

/** Measures from `settleSeconds` after the first election. `when` describes that moment in the name of the case. */
async function cpu(
  run: BenchRun,
  when: "row.afterStart" | "row.later",
  settleSeconds: number,
  second: () => void,
): Promise<void> {
  const { options, record, signal } = run;
  const cluster = await WorkerCluster.open({
    nodes: sizeOf(options),
    broker: options.broker,
    ...options.setting?.cluster,
  });
  const which = `${sizeOf(options)} nodes, ${options.broker}${settingSuffix(options.setting)}`;
  const used = record.spread(
    `CPU of an idle cluster ${benchText(when)("en")}, by the second, ${which}`,
    "% of a core",
    rowsUnder(benchText("title.cpu"), options)(when),
  );
  try {
    for (let left = settleSeconds; left > 0 && !signal.aborted; left -= 1) {
      await pause(SECOND_MS);
      second();
    }
    for (let left = options.trials; left > 0 && !signal.aborted; left -= 1) {
      used.add(await idleCorePercent(SECOND_MS, () => cpuUsOf([])));
      second();
    }
  } finally {
    await cluster.close();
  }
}

async function gaps(run: BenchRun, name: Extract<CaseName, "idle" | "busy">, second: () => void): Promise<void> {
  const { options, record, signal } = run;
  const folder = mkdtempSync(join(tmpdir(), "graft-bench-"));
  const busy = name === "busy" ? takeCores(options.trials) : [];
  const settings = { nodes: sizeOf(options), broker: options.broker, record: { bytes: RECORD_BYTES, folder } };
  let opened: WorkerCluster | undefined;
  let changes = 0;
  try {
    opened = await WorkerCluster.open({ ...settings, ...options.setting?.cluster });
    const { cluster } = opened;
    const { heartbeatMs } = opened.trials;
    const leader = await cluster.waitForLeader();
    await pause(SETTLE_SECONDS * SECOND_MS);
    const followers = cluster.nodeIds.filter((id) => id !== leader);
    const before = await recordings(cluster, followers, join(folder, "before"));
    cluster.observe(({ type }) => {
      if (type === "leaderChange") changes += 1;
    });
    for (let left = options.trials; left > 0 && !signal.aborted; left -= 1) {
      await pause(SECOND_MS);
      second();
    }
    const after = await recordings(cluster, followers, join(folder, "after"));
    const which = `${busy.length === 0 ? "idle machine" : `${busy.length} cores busy`}, ${sizeOf(options)} nodes, ${options.broker}${settingSuffix(options.setting)}`;
    const row = rowsUnder(benchText(`title.${name}`), options);
    const found = after.flatMap((steps, place) => gapsOf(steps, before[place]?.at(-1)?.nowMs ?? 0));
    record.spread(`gap between heartbeats, ${which}`, "ms", row("row.gap")).addAll(found);
    const late = found.map((gapMs) => Math.abs(gapMs - heartbeatMs));
    record.spread(`off the interval by, ${which}`, "ms", row("row.off")).addAll(late);
    record.count(`leader changes, ${which}`, "changes", changes, row("row.changes"));
  } finally {
    for (const child of busy) child.kill("SIGKILL");
    await opened?.cluster.close();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function recordings(cluster: Cluster, nodes: readonly string[], prefix: string): Promise<RecordedStep[][]> {
  const files = await Promise.all(nodes.map((id) => cluster.node(id).dumpRecording(`${prefix}-${id}`)));
  return files.map((file) => decodeRecording(readFileSync(file)).chunks.flatMap(({ steps }) => steps));
}

/** Returns the gaps between consecutive heartbeats of one leader after `sinceMs`. */
export function gapsOf(steps: readonly RecordedStep[], sinceMs: number): number[] {
  const found: number[] = [];
  let last: { readonly from: string; readonly atMs: number } | null = null;
  for (const { nowMs: atMs, event } of steps) {
    if (event.type !== "receive" || event.message.body.type !== "heartbeat") continue;
    const from = event.message.from.id;
    if (last !== null && last.from === from && last.atMs > sinceMs) found.push(atMs - last.atMs);
    last = { from, atMs };
  }
  return found;
}

/** Starts one busy process for each core. Each exits by itself in case the benchmark fails to kill it. */
function takeCores(seconds: number): ChildProcess[] {
  const untilMs = Date.now() + 60_000 + 2 * SECOND_MS * seconds;
  const program = `while (Date.now() < ${untilMs}) for (let i = 0; i < 1e6; i += 1);`;
  return Array.from({ length: availableParallelism() }, () =>
    spawn(process.execPath, ["-e", program], { stdio: "ignore", detached: true }),
  );
}
