/**
 * Measures a leadership transfer: its duration, and the longest wait of a client that writes continuously. That wait
 * includes one ordinary write, so the client's usual wait is recorded too.
 * `src/lab/timing/trial.ts` defines a trial.
 */

import { isGraftError } from "../../src/lib/errors.ts";
import { runLiveTrials } from "../clusters/live-trials.ts";
import { WorkerCluster } from "../clusters/worker-cluster.ts";
import { sizeOf } from "../harness/arguments.ts";
import type { Bench, BenchRun } from "../harness/bench.ts";
import { rowsUnder } from "../harness/label.ts";
import { type LatencyChart, latencyPicture } from "../harness/latency-picture.ts";
import { benchText } from "../harness/messages.ts";
import { stepDurationsOf } from "./estimate.ts";

const CHART: LatencyChart = { title: benchText("chart.transfer"), shows: () => true };

export const transferBench: Bench = {
  trials: 100,
  nodes: [3],
  nodesMin: 2,
  cases: [],
  sync: "fdatasync of each batch on every node",
  hasTable: true,
  run: benchTransfer,
  picture: latencyPicture(CHART),
  sweep: {
    chart: { ...CHART, shows: ({ name }) => name.startsWith("hand-over") },
    estimateMs(options) {
      const { clusterMs, recoveryMs } = stepDurationsOf(options);
      return clusterMs + (options.trials + 1) * recoveryMs;
    },
  },
};

async function benchTransfer({ options, record, signal, progress }: BenchRun): Promise<void> {
  const nodes = sizeOf(options);
  const trialCluster = await WorkerCluster.open({ nodes, broker: options.broker });
  const { cluster } = trialCluster;
  const handOver = {
    do: (leader: string) => untilTaken(() => cluster.node(leader).transferLeadership(), signal),
    heal: async () => undefined,
  };
  const which = `${nodes} nodes, ${options.broker}`;
  const row = rowsUnder(benchText("title.transfer"), options);
  const led = record.spread(`hand-over to the new leader, ${which}`, "ms", row("row.handOver"));
  const gap = record.spread(`longest wait of a client for an answer meanwhile, ${which}`, "ms", row("row.longestWait"));
  const usual = record.spread("its usual wait", "ms", row("row.usualWait"));
  const added = record.spread("the longest less the usual", "ms", row("row.addedWait"));
  let done = 0;
  await runLiveTrials({ cluster: trialCluster, fault: handOver }, options.trials, signal, ({ ledMs, writes }) => {
    led.add(ledMs);
    if (writes === null) return;
    gap.add(writes.gapMs);
    usual.add(writes.usualGapMs);
    added.add(Math.max(0, writes.gapMs - writes.usualGapMs));
    progress(++done, options.trials);
  });
}

/**
 * On a busy host the successor may be late, and the transfer times out. The transfer is then requested again within the
 * same trial, because skipping the trial would hide the slowest results.
 */
export async function untilTaken(handOver: () => Promise<void>, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    try {
      return await handOver();
    } catch (error) {
      if (!isGraftError(error)) throw error;
      if (error.code === "NOT_LEADER") return; // The late successor has won after all.
      if (error.code !== "TIMED_OUT") throw error;
    }
  }
}
