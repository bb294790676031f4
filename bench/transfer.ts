/**
 * Planned hand-over: how long it takes, and what a client that writes one value after the other sees of it: the longest time
 * without an answer, which holds one whole write beside the hand-over itself; the usual time between two answers stands beside it.
 *
 * Law: those of `harness.ts`.
 */
import { isGraftError } from "../src/lib/errors.ts";
import { sizeOf } from "./arguments.ts";
import type { Bench, BenchRun } from "./bench.ts";
import { runTrial } from "./harness.ts";
import { distributions } from "./picture.ts";
import { WorkerCluster } from "./worker-electorate.ts";
import { WritingClient } from "./writer.ts";

export const transfer: Bench = {
  trials: 100,
  nodes: [3],
  nodesMin: 2,
  acceptsManySizes: false,
  cases: [],
  sync: "fdatasync of each batch on every node",
  run: benchTransfer,
  picture: (recorded) => ({
    type: "distribution",
    title: "A planned hand-over, default timeouts",
    unit: "ms",
    curves: distributions(recorded, "ms"),
  }),
};

async function benchTransfer({ options, record, signal, progress }: BenchRun): Promise<void> {
  const nodes = sizeOf(options);
  const trialCluster = await WorkerCluster.open({ nodes, broker: options.broker });
  const writer = await WritingClient.open(trialCluster.servers);
  const { cluster } = trialCluster;
  const handOver = {
    do: (leader: string) => untilTaken(() => cluster.node(leader).transferLeadership(), signal),
    heal: async () => undefined,
  };
  const which = `${nodes} nodes, ${options.broker}`;
  const led = record.spread(`hand-over to the new leader, ${which}`, "ms");
  const gap = record.spread(`longest wait of a client for an answer meanwhile, ${which}`, "ms");
  const usual = record.spread("its usual wait", "ms");
  const added = record.spread("the longest less the usual", "ms");
  try {
    await runTrial(trialCluster, writer, handOver, signal);
    for (let trial = 1; trial <= options.trials && !signal.aborted; trial += 1) {
      const { ledMs, writes } = await runTrial(trialCluster, writer, handOver, signal);
      led.add(ledMs);
      if (writes === null) continue;
      gap.add(writes.gapMs);
      usual.add(writes.usualGapMs);
      added.add(Math.max(0, writes.gapMs - writes.usualGapMs));
      progress(trial, options.trials);
    }
  } finally {
    await writer.close();
    await trialCluster.close();
  }
}

/**
 * On a busy machine an heir may be late, and its leader goes on leading. It is asked again then, and the time runs on: left out, the
 * slowest hand-overs would be missing.
 */
export async function untilTaken(handOver: () => Promise<void>, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    try {
      return await handOver();
    } catch (error) {
      if (!isGraftError(error)) throw error;
      if (error.code === "NOT_LEADER") return; // the late heir has won after all
      if (error.code !== "TIMED_OUT") throw error;
    }
  }
}
