/**
 * Reproduces Figure 16 of the Raft paper (§9.3): how long a cluster of five is without a leader in the worst case, with
 * timeouts as the only failure detector.
 *
 * These conditions match the paper:
 *
 * - A broadcast and its responses take about 15 ms. Each message between nodes is delayed by half of that.
 * - The logs differ in length: two of the four remaining nodes lack the latest committed entries, and cannot win.
 * - One heartbeat, a single publication, has reset the timers of all followers.
 * - The leader crashes at a random moment of the heartbeat interval.
 *
 * These differ:
 *
 * - The heartbeat interval is a third of the minimum timeout, the most that we allow, instead of half.
 * - PreVote adds a round. It also prevents the split votes that shape the paper's curves, because a node with a short
 *   log does not campaign, and one of two simultaneous pre-candidates yields.
 * - A refused candidate retries soon.
 * - At 12-24 ms a broadcast takes about 4 ms, because 15 ms would be most of a timeout.
 * - `150-150` is 150 to 150.001 ms, because the range of timeouts must not be empty.
 *
 * The figures that the paper states (`publishedMarks`) are drawn beside the curves.
 */

import type { Cluster } from "../../src/lab/cluster/cluster.ts";
import { failOver, type Trial } from "../../src/lab/timing/trial.ts";
import { connectKv } from "../../src/lib/client/session/connect.ts";
import { CLUSTER } from "../clusters/program.ts";
import { abandonOnAbort, DEADLINE_MS, pause } from "../clusters/waits.ts";
import { WorkerCluster } from "../clusters/worker-cluster.ts";
import { sizeOf } from "../harness/arguments.ts";
import type { Bench, BenchRun } from "../harness/bench.ts";
import { rowsUnder } from "../harness/label.ts";
import { type LatencyChart, latencyPicture } from "../harness/latency-picture.ts";
import { type BenchTranslate, benchText } from "../harness/messages.ts";
import type { Mark } from "../harness/picture.ts";
import type { Samples } from "../harness/samples.ts";
import { stepDurationsOf } from "./estimate.ts";
import { TO_LEADER } from "./failover-record.ts";

/** The one-way delay of a message. A round trip is the paper's broadcast time. */
const DELAY_MS = [7, 8] as const;
/**
 * The delay for very short timeouts. A leader steps down if no majority responds within the maximum timeout
 * (CheckQuorum).
 */
const SHORT_DELAY_MS = [1.5, 2.5] as const;
const SHORT_BELOW_MS = 15;
const ALONE_MS = 0.001;
const LASTING = { forMs: null, force: true };
const NO_HINTS = { connectionEnds: false, noResponders: false };
/** The number of entries that the lagging followers lack. */
const ENTRIES_MISSED = 2;

/** The minimum and maximum election timeout of each curve in the paper. */
const CURVES: Readonly<Record<string, readonly [number, number]>> = {
  "150-150": [150, 150 + ALONE_MS],
  "150-151": [150, 151],
  "150-155": [150, 155],
  "150-175": [150, 175],
  "150-200": [150, 200],
  "150-300": [150, 300],
  "100-200": [100, 200],
  "50-100": [50, 100],
  "25-50": [25, 50],
  "12-24": [12, 24],
};

/** These figures come from the text of §9.3. None was read off the graph. */
const publishedMarks = (translate: BenchTranslate): Mark[] => [
  { name: "150-155 p50 287", x: 287, y: 50 },
  { name: `150-200 ${translate("term.max")} 513`, x: 513, y: 100 },
  { name: `12-24 ${translate("term.mean")} 35`, x: 35, y: 50 },
  { name: `12-24 ${translate("term.max")} 152`, x: 152, y: 100 },
];

const CHART: LatencyChart = { title: benchText("chart.figure16"), shows: () => true };

export const figure16: Bench = {
  trials: 5,
  nodes: [5],
  nodesMin: 3,
  cases: Object.keys(CURVES),
  sync: "fdatasync of each batch on every node",
  hasTable: true,
  run: benchFigure16,
  picture(recorded, translate) {
    const picture = latencyPicture(CHART)(recorded, translate);
    return picture?.type === "distribution" ? { ...picture, marks: publishedMarks(translate) } : null;
  },
  sweep: {
    chart: CHART,
    // Each trial restarts a node, which takes about half as long as starting the cluster.
    estimateMs: (options) => options.cases.length * (1 + options.trials / 2) * stepDurationsOf(options).clusterMs,
  },
};

async function benchFigure16(run: BenchRun): Promise<void> {
  const { options, record, signal } = run;
  let done = 0;
  for (const name of options.cases) {
    const curve = CURVES[name];
    if (curve === undefined || signal.aborted) return;
    const title = `timeouts ${name} ms`;
    const row = rowsUnder(benchText("title.timeouts", { range: name }), options);
    await runCurve(run, curve, record.spread(`${title}${TO_LEADER}`, "ms", row("row.leader")), (lostTerms) => {
      record.share(`${title}: terms without a leader`, lostTerms > 0, row("row.lostTerms"));
      run.progress(++done, options.cases.length * options.trials);
    });
  }
}

async function runCurve(
  { options, signal }: BenchRun,
  [min, max]: readonly [number, number],
  downtime: Samples,
  onTrial: (lostTerms: number) => void,
): Promise<void> {
  const timing = { electionTimeoutMinMs: min, electionTimeoutMaxMs: max, heartbeatMs: min / 3 };
  // Leases are off: they are not measured, and the shortest would expire before its first acknowledgement.
  const trialCluster = await WorkerCluster.open({
    nodes: sizeOf(options),
    broker: "embedded",
    timing,
    hints: NO_HINTS,
    leaseMs: 0,
  });
  const { client, close } = await connectKv({ servers: [...trialCluster.servers], name: "bench", cluster: CLUSTER });
  try {
    const write = async (): Promise<void> => void (await client.put("key", new Uint8Array(64)));
    for (let trial = 1; trial <= options.trials && !signal.aborted; trial += 1) {
      const delayMs = min < SHORT_BELOW_MS ? SHORT_DELAY_MS : DELAY_MS;
      const { ledMs, lostTerms } = await trialOf(trialCluster, write, delayMs, signal);
      downtime.add(ledMs);
      onTrial(lostTerms);
    }
  } finally {
    await close();
    await trialCluster.close();
  }
}

/** Repeats the trial if the leader changes by itself before the crash. */
async function trialOf(
  trialCluster: WorkerCluster,
  write: () => Promise<void>,
  delayMs: readonly [number, number],
  signal: AbortSignal,
): Promise<Trial> {
  const { cluster, trials } = trialCluster;
  // The node restarts only after the faults of the links have ended.
  const fault = { ...trials.faultOf("crash"), heal: () => undefined };
  const plan = { fault, needsLease: false, patienceMs: DEADLINE_MS };
  for (;;) {
    await cluster.link(null, null).delay(...delayMs, LASTING);
    const leader = await abandonOnAbort(trialCluster.healthy(), signal);
    try {
      await leaveBehind(cluster, leader.node, write);
      // Wait until a heartbeat has reset all timers, and then for a random part of the interval.
      await pause((1 + Math.random()) * trials.heartbeatMs + delayMs[1]);
      if (trials.isStillLeader(leader)) return await abandonOnAbort(failOver(trials, leader, plan), signal);
    } finally {
      await cluster.heal();
      await cluster.node(leader.node).restart();
    }
  }
}

/** Keeps new entries from two followers. A failed write means that the leader has changed, which the caller checks. */
async function leaveBehind(cluster: Cluster, leader: string, write: () => Promise<void>): Promise<void> {
  const behind = cluster.nodeIds.filter((id) => id !== leader).slice(0, 2);
  for (const id of behind) await cluster.link(leader, id).block("AppendEntries", LASTING);
  for (let count = 0; count < ENTRIES_MISSED; count += 1) await write().catch(() => undefined);
}
