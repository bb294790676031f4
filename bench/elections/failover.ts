/**
 * Measures the time from a fault until another node leads, until it holds its lease, and until a writing client gets
 * its next response. The last is split into noticing the fault, voting, and the first commit.
 *
 * `src/lab/timing/trial.ts` defines a trial. Each case has its own cluster and one uncounted warm-up trial. A failed
 * trial ends the benchmark, because skipping it would hide the worst result.
 */

import { findNatsServer } from "../../src/lab/broker/nats-server.ts";
import type { SiteLayout } from "../../src/lab/faults/sites.ts";
import { canHoldLease } from "../../src/lab/timing/conditions.ts";
import { leaderSiteOf, survivesLossOf } from "../../src/lab/timing/site-plan.ts";
import { type LeaderFailure, type Trial, type TrialFault, withCooldown } from "../../src/lab/timing/trial.ts";
import { type LiveCase, runLiveTrials } from "../clusters/live-trials.ts";
import { ProcessCluster } from "../clusters/process-cluster.ts";
import { WorkerCluster, type WorkerClusterOptions } from "../clusters/worker-cluster.ts";
import {
  type BenchBroker,
  type BenchOptions,
  isGiven,
  layoutOfRun,
  sizeOf,
  valuesOfRun,
} from "../harness/arguments.ts";
import type { Bench, BenchRun } from "../harness/bench.ts";
import type { CaseTitle } from "../harness/label.ts";
import { type LatencyChart, latencyPicture } from "../harness/latency-picture.ts";
import { benchText } from "../harness/messages.ts";
import { type BenchSetting, withDefaults } from "../harness/setting.ts";
import { contestElections } from "../systems/peers/election-contest.ts";
import { stepDurationsOf } from "./estimate.ts";
import { recordFailover, recordPhases, TO_LEADER } from "./failover-record.ts";
import { simulatedFailover } from "./simulated-failover.ts";

const BROKER_DOWN_MS = 100;
/**
 * The pause after a restart, because a restarted thread takes CPU from the others while V8 compiles its code. The cases
 * without hints skip it, because their timeouts dwarf its effect.
 */
const SETTLING_MS = 1_500;
const NO_HINTS = { connectionEnds: false, noResponders: false };

interface FailoverCase {
  readonly title: CaseTitle;
  setUp(nodes: number, broker: BenchBroker, setting?: BenchSetting): Promise<LiveCase>;
}

const timing = (electionTimeoutMinMs: number, electionTimeoutMaxMs: number, heartbeatMs: number) => ({
  electionTimeoutMinMs,
  electionTimeoutMaxMs,
  heartbeatMs,
});

type FaultOf = (cluster: WorkerCluster) => TrialFault;

const failing =
  (failure: LeaderFailure): FaultOf =>
  ({ trials }) =>
    trials.faultOf(failure);

const crash: FaultOf = ({ trials }) => withCooldown(trials.faultOf("crash"), trials.time, SETTLING_MS);

const brokerRestarted: FaultOf = ({ cluster, trials }) => ({
  do: () => cluster.broker.restart(BROKER_DOWN_MS),
  heal: () => trials.heal(),
});

const workers = (
  title: CaseTitle,
  faultOf: FaultOf,
  { isIdle = false, ...own }: Omit<Partial<WorkerClusterOptions>, "nodes"> & Pick<LiveCase, "isIdle"> = {},
): FailoverCase => ({
  title,
  async setUp(nodes, broker, setting) {
    const cluster = await WorkerCluster.open({ nodes, broker, ...setting?.cluster, ...own });
    return { cluster, fault: faultOf(cluster), isIdle };
  },
});

const byTimeout = (min: number, max: number, heartbeatMs: number): FailoverCase =>
  workers(benchText("failover.timeout", { min, max, heartbeatMs }), failing("crash"), {
    timing: timing(min, max, heartbeatMs),
    hints: NO_HINTS,
  });

/** A case uses the default timeouts unless its title names others. */
const CASES: Readonly<Record<string, FailoverCase>> = {
  crash: workers(benchText("failover.crash"), crash),
  kill: {
    title: benchText("failover.kill"),
    async setUp(nodes, broker) {
      const cluster = await ProcessCluster.open(nodes, broker);
      const kill: TrialFault = { do: (leader) => cluster.kill(leader), heal: (leader) => cluster.start(leader) };
      return { cluster, fault: withCooldown(kill, cluster.trials.time, SETTLING_MS) };
    },
  },
  pause: workers(benchText("failover.pause"), failing("pause")),
  "cut-out": workers(benchText("failover.cut-out"), failing("cut-out")),
  "cut-in": workers(benchText("failover.cut-in"), failing("cut-in")),
  "nats-lost": workers(benchText("failover.nats-lost"), failing("nats-lost")),
  "nats-restart": workers(benchText("failover.nats-restart", { ms: BROKER_DOWN_MS }), brokerRestarted),
  "crash-503": workers(benchText("failover.crash-503"), crash, { broker: "plain" }),
  "crash-503-idle": workers(benchText("failover.crash-503-idle"), crash, { broker: "plain", isIdle: true }),
  "timeout-500": byTimeout(500, 1000, 100),
  "timeout-150": byTimeout(150, 300, 30),
  "timeout-50": byTimeout(50, 100, 10),
  "timeout-12": byTimeout(12, 24, 3),
  "pause-idle": workers(benchText("failover.pause-idle"), failing("pause"), { isIdle: true }),
  "site-loss": workers(benchText("failover.site-loss"), failing("site-loss")),
};

/**
 * The cases in which writes reach the followers until the leader falls silent. In "cut-in" they do not, because the
 * leader goes on with heartbeats alone until it steps down.
 */
const BUSY_CASES = ["pause", "cut-out", "site-loss"];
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
  cases: Object.keys(CASES),
  // Processes take no faults, and the other cases that are left out have timeouts of their own.
  casesWithSetting: Object.keys(CASES).filter((name) => name !== "kill" && !name.startsWith("timeout-")),
  casesOnPlainServer: PROBED_CASES,
  sync: "fdatasync of each batch on every node",
  hasTable: true,
  hasHistogram: FAILOVER_CHART.shows,
  waitsFor: (cases) => {
    if (cases.includes("site-loss")) return "successorElsewhere";
    return cases.every((name) => name === "nats-restart") ? "stableLeader" : "successor";
  },
  refusesSites,
  run: benchFailover,
  caveats: failoverCaveats,
  picture: latencyPicture(FAILOVER_CHART),
  sweep: { chart: FAILOVER_CHART, estimateMs: estimateFailoverMs },
  simulation: simulatedFailover,
};

function refusesSites(name: string, layout: SiteLayout | undefined): CaseTitle | null {
  if (layout === undefined) return name === "site-loss" ? benchText("usage.needsSites") : null;
  if (PROBED_CASES.includes(name)) return benchText("usage.caseWithoutSites", { name });
  const site = leaderSiteOf(layout);
  return name === "site-loss" && !survivesLossOf(layout, site) ? benchText("usage.criticalSite", { site }) : null;
}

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
  const layout = layoutOfRun(options);
  if (layout !== undefined && !survivesLossOf(layout, leaderSiteOf(layout)))
    caveats.push(benchText("caveat.criticalSite", { site: leaderSiteOf(layout) }));
  const settings = valuesOfRun(options).map(withDefaults);
  if (settings.some((values) => !canHoldLease(values.leaseMs, values))) caveats.push(benchText("caveat.noLease"));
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
  const finished: [CaseTitle, Trial][] = [];
  try {
    for (const name of options.cases) {
      const one = CASES[name];
      if (one === undefined || signal.aborted) return;
      if (PROBED_CASES.includes(name) && (await findNatsServer()) === null) {
        run.note(benchText("noNatsServer", { name }));
        continue;
      }
      const liveCase = await one.setUp(sizeOf(options), options.broker, options.setting);
      await runLiveTrials(liveCase, options.trials, signal, (trial) => {
        recordFailover(run, one.title, trial);
        run.progress(finished.push([one.title, trial]), options.cases.length * options.trials);
      });
    }
  } finally {
    // The phases come last, because programs find the other results in the JSON by their position.
    for (const [title, trial] of finished) recordPhases(run, title, trial);
  }
}
