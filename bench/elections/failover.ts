/**
 * Measures the time from a fault until another node leads, until it holds its lease, and until a writing client gets
 * its next response. The last is split into noticing the fault, voting, and the first commit.
 *
 * `clusters/trial.ts` defines a trial. Each case has its own cluster and one uncounted warm-up trial. A failed trial
 * ends the benchmark, because skipping it would hide the worst result.
 */

import { findNatsServer } from "../../src/lab/broker/nats-server.ts";
import type { FailoverMoments } from "../../src/lab/timing/simulated-failovers.ts";
import { ProcessCluster } from "../clusters/process-cluster.ts";
import { pause, runTrial, type TrialCluster, type TrialFault } from "../clusters/trial.ts";
import { WorkerCluster, type WorkerClusterOptions } from "../clusters/worker-cluster.ts";
import { WritingClient } from "../clusters/writing-client.ts";
import { type BenchBroker, type BenchOptions, isGiven, sizeOf } from "../harness/arguments.ts";
import type { Bench, BenchRun } from "../harness/bench.ts";
import type { CaseTitle } from "../harness/label.ts";
import { type LatencyChart, latencyPicture } from "../harness/latency-picture.ts";
import { benchText } from "../harness/messages.ts";
import type { BenchSetting } from "../harness/setting.ts";
import { contestElections } from "../systems/peers/election-contest.ts";
import { stepDurationsOf } from "./estimate.ts";
import { recordFailover, recordPhases, TO_LEADER } from "./failover-record.ts";
import { simulatedFailover } from "./simulated-failover.ts";

/** This exceeds all the timeouts below, so no fault ends by itself during a trial. */
const LASTING_MS = 30_000;
const BROKER_DOWN_MS = 100;
/** The pause after a restart. The cases without hints skip it, because their timeouts dwarf its effect. */
const SETTLING_MS = 1_500;
const NO_HINTS = { connectionEnds: false, noResponders: false };

interface Setup {
  readonly trialCluster: TrialCluster;
  readonly fault: TrialFault;
}

interface FailoverCase {
  readonly title: CaseTitle;
  setUp(nodes: number, broker: BenchBroker, setting?: BenchSetting): Promise<Setup>;
}

const timing = (electionTimeoutMinMs: number, electionTimeoutMaxMs: number, heartbeatMs: number) => ({
  electionTimeoutMinMs,
  electionTimeoutMaxMs,
  heartbeatMs,
});

type FaultOf = (trialCluster: WorkerCluster) => TrialFault;

const crashAtOnce: FaultOf = ({ cluster }) => ({
  do: (leader) => cluster.node(leader).crash(),
  heal: (leader) => cluster.node(leader).restart(),
});

const crash: FaultOf = (trialCluster) => settling(crashAtOnce(trialCluster));

/** Pauses after the repair, because a restarted thread takes CPU from the others while V8 compiles its code. */
const settling = (fault: TrialFault): TrialFault => ({
  ...fault,
  async heal(leader) {
    await fault.heal(leader);
    await pause(SETTLING_MS);
  },
});

const whileIdle =
  (faultOf: FaultOf): FaultOf =>
  (trialCluster) => ({ ...faultOf(trialCluster), isIdle: true });

const healed =
  (fault: (trialCluster: WorkerCluster, leader: string) => Promise<void>): FaultOf =>
  (trialCluster) => ({ do: (leader) => fault(trialCluster, leader), heal: () => trialCluster.heal() });

const lasting = { forMs: LASTING_MS, force: true };

const paused = healed(({ cluster }, leader) => cluster.node(leader).pause(LASTING_MS, lasting));
const cutOut = healed(({ cluster }, leader) => cluster.link(leader, null).cut(lasting));
const cutIn = healed(({ cluster }, leader) => cluster.link(null, leader).cut(lasting));
const disconnected = healed(({ cluster }, leader) => cluster.node(leader).disconnect(LASTING_MS, lasting));
const brokerRestarted = healed(({ cluster }) => cluster.broker.restart(BROKER_DOWN_MS));

const workers = (
  title: CaseTitle,
  faultOf: FaultOf,
  own: Omit<Partial<WorkerClusterOptions>, "nodes"> = {},
): FailoverCase => ({
  title,
  async setUp(nodes, broker, setting) {
    const trialCluster = await WorkerCluster.open({ nodes, broker, ...setting?.cluster, ...own });
    return { trialCluster, fault: faultOf(trialCluster) };
  },
});

const byTimeout = (min: number, max: number, heartbeatMs: number): FailoverCase =>
  workers(benchText("failover.timeout", { min, max, heartbeatMs }), crashAtOnce, {
    timing: timing(min, max, heartbeatMs),
    hints: NO_HINTS,
  });

/** A case uses the default timeouts unless its title names others. */
const CASES: Readonly<Record<string, FailoverCase>> = {
  crash: workers(benchText("failover.crash"), crash),
  kill: {
    title: benchText("failover.kill"),
    async setUp(nodes, broker) {
      const trialCluster = await ProcessCluster.open(nodes, broker);
      return {
        trialCluster,
        fault: settling({
          do: (leader) => trialCluster.kill(leader),
          heal: async (leader) => trialCluster.start(leader),
        }),
      };
    },
  },
  pause: workers(benchText("failover.pause"), paused),
  "cut-out": workers(benchText("failover.cut-out"), cutOut),
  "cut-in": workers(benchText("failover.cut-in"), cutIn),
  "nats-lost": workers(benchText("failover.nats-lost"), disconnected),
  "nats-restart": workers(benchText("failover.nats-restart", { ms: BROKER_DOWN_MS }), brokerRestarted),
  "crash-503": workers(benchText("failover.crash-503"), crash, { broker: "plain" }),
  "crash-503-idle": workers(benchText("failover.crash-503-idle"), whileIdle(crash), { broker: "plain" }),
  "timeout-500": byTimeout(500, 1000, 100),
  "timeout-150": byTimeout(150, 300, 30),
  "timeout-50": byTimeout(50, 100, 10),
  "timeout-12": byTimeout(12, 24, 3),
  "pause-idle": workers(benchText("failover.pause-idle"), whileIdle(paused)),
};

/**
 * The cases in which writes reach the followers until the leader falls silent. In "cut-in" they do not, because the
 * leader goes on with heartbeats alone until it steps down.
 */
const BUSY_CASES = ["pause", "cut-out"];
/** The cases in which NATS reports the leader's closed connection. */
const REPORTED_CASES = ["crash", "nats-lost"];
/** The cases in which a follower's probe finds that the leader has no subscription any more. */
const PROBED_CASES = ["crash-503", "crash-503-idle"];

export const FAILOVER_CHART: LatencyChart = {
  title: benchText("chart.failover"),
  shows: ({ name }) => name.endsWith(TO_LEADER),
};

export const failover: Bench = {
  trials: 4,
  nodes: [3],
  nodesMin: 3,
  acceptsManySizes: false,
  cases: Object.keys(CASES),
  // Processes take no faults, and the other cases that are left out have timeouts of their own.
  casesWithSetting: Object.keys(CASES).filter((name) => name !== "kill" && !name.startsWith("timeout-")),
  casesOnPlainServer: PROBED_CASES,
  sync: "fdatasync of each batch on every node",
  hasTable: true,
  hasHistogram: FAILOVER_CHART.shows,
  waitsFor: "lease",
  run: benchFailover,
  caveats: failoverCaveats,
  picture: latencyPicture(FAILOVER_CHART),
  sweep: { chart: FAILOVER_CHART, estimateMs: estimateFailoverMs },
  simulation: simulatedFailover,
};

export function failoverCaveats(options: BenchOptions): CaseTitle[] {
  const hasHeartbeat = isGiven(options, "heartbeat");
  const busy = options.cases.filter((name) => BUSY_CASES.includes(name));
  const reported = options.cases.filter((name) => REPORTED_CASES.includes(name));
  const caveats: CaseTitle[] = [];
  if (hasHeartbeat && busy.length > 0) caveats.push(benchText("caveat.writes", { cases: busy.join(",") }));
  if ((hasHeartbeat || isGiven(options, "election-timeout")) && reported.length > 0)
    caveats.push(benchText("caveat.reported", { cases: reported.join(",") }));
  const probed = options.cases.filter((name) => PROBED_CASES.includes(name));
  if (isGiven(options, "election-timeout") && probed.length > 0)
    caveats.push(benchText("caveat.probed", { cases: probed.join(",") }));
  if (hasHeartbeat) caveats.push(benchText("caveat.heartbeat"));
  return caveats;
}

export function estimateFailoverMs(options: BenchOptions): number {
  const { clusterMs, timeoutMs, leaseMs, recoveryMs } = stepDurationsOf(options);
  const outageMs = (name: string): number => {
    if (name === "kill" || name.startsWith("crash")) return leaseMs + SETTLING_MS;
    // A leader that receives nothing steps down only after its longest timeout, and then the followers wait for theirs.
    if (name === "cut-in") return 2.5 * timeoutMs;
    return name.startsWith("nats-") ? leaseMs + recoveryMs : timeoutMs;
  };
  return options.cases.reduce((sum, name) => sum + clusterMs + (options.trials + 1) * (outageMs(name) + recoveryMs), 0);
}

async function benchFailover(run: BenchRun): Promise<void> {
  const { options, signal } = run;
  if (options.peers.length > 0) return contestElections(run);
  const finished: [CaseTitle, FailoverMoments][] = [];
  try {
    for (const name of options.cases) {
      const one = CASES[name];
      if (one === undefined || signal.aborted) return;
      if (PROBED_CASES.includes(name) && (await findNatsServer()) === null)
        run.note(benchText("noNatsServer", { name }));
      else
        await runCase(run, one, (trial) => {
          recordFailover(run, one.title, trial);
          run.progress(finished.push([one.title, trial]), options.cases.length * options.trials);
        });
    }
  } finally {
    // The phases come last, because programs find the other results in the JSON by their position.
    for (const [title, trial] of finished) recordPhases(run, title, trial);
  }
}

async function runCase(
  { options, signal }: BenchRun,
  one: FailoverCase,
  onTrial: (trial: FailoverMoments) => void,
): Promise<void> {
  const { trialCluster, fault } = await one.setUp(sizeOf(options), options.broker, options.setting);
  const writer = await WritingClient.open(trialCluster);
  try {
    await runTrial(trialCluster, writer, fault, signal);
    for (let trial = 1; trial <= options.trials && !signal.aborted; trial += 1) {
      const { writes, ...moments } = await runTrial(trialCluster, writer, fault, signal);
      onTrial({ ...moments, wroteMs: writes?.wroteMs ?? null });
    }
  } finally {
    await writer.close();
    await trialCluster.close();
  }
}
