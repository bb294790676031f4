/**
 * Measures the time from a fault until another node leads, until it holds its lease, and until a writing client gets
 * its next response. The last is split into noticing the fault, voting, and the first commit.
 *
 * `clusters/trial.ts` defines a trial. Each case has its own cluster and one uncounted warm-up trial. A failed trial ends the
 * benchmark, because skipping it would hide the worst result.
 */
import { findNatsServer } from "../../src/lab/broker/nats-server.ts";
import { ProcessCluster } from "../clusters/process-cluster.ts";
import { pause, runTrial, type Trial, type TrialCluster, type TrialFault } from "../clusters/trial.ts";
import { WorkerCluster, type WorkerClusterOptions } from "../clusters/worker-cluster.ts";
import { WritingClient } from "../clusters/writing-client.ts";
import { type BenchBroker, sizeOf } from "../harness/arguments.ts";
import type { Bench, BenchRun } from "../harness/bench.ts";
import { type CaseTitle, rowsUnder } from "../harness/label.ts";
import { benchText } from "../harness/messages.ts";
import { distributionOf } from "../harness/picture.ts";
import { type BenchSetting, settingSuffix } from "../harness/setting.ts";
import { contestElections } from "../systems/peers/election-contest.ts";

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

const crashIdle: FaultOf = (trialCluster) => ({ ...crash(trialCluster), isIdle: true });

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
  "crash-503-idle": workers(benchText("failover.crash-503-idle"), crashIdle, { broker: "plain" }),
  "timeout-500": byTimeout(500, 1000, 100),
  "timeout-150": byTimeout(150, 300, 30),
  "timeout-50": byTimeout(50, 100, 10),
  "timeout-12": byTimeout(12, 24, 3),
};

export const failover: Bench = {
  trials: 4,
  nodes: [3],
  nodesMin: 3,
  acceptsManySizes: false,
  cases: Object.keys(CASES),
  // Processes take no faults, and the other cases that are left out have timeouts of their own.
  casesWithSetting: Object.keys(CASES).filter((name) => name !== "kill" && !name.startsWith("timeout-")),
  sync: "fdatasync of each batch on every node",
  hasTable: true,
  hasHistogram: ({ name }) => name.endsWith(TO_LEADER),
  run: benchFailover,
  picture: (recorded) => ({
    type: "distribution",
    title: "From the fault to a new leader",
    unit: "ms",
    curves: recorded.flatMap(({ name, samples }) =>
      samples !== undefined && name.endsWith(TO_LEADER)
        ? [distributionOf(name.slice(0, -TO_LEADER.length), samples)]
        : [],
    ),
  }),
};

const TO_LEADER = ": to a new leader";

async function benchFailover(run: BenchRun): Promise<void> {
  const { options, signal } = run;
  if (options.peers.length > 0) return contestElections(run);
  const finished: [FailoverCase, Trial][] = [];
  try {
    for (const name of options.cases) {
      const one = CASES[name];
      if (one === undefined || signal.aborted) return;
      if (name.startsWith("crash-503") && (await findNatsServer()) === null)
        run.note(benchText("noNatsServer", { name }));
      else
        await runCase(run, one, (trial) =>
          run.progress(finished.push([one, trial]), options.cases.length * options.trials),
        );
    }
  } finally {
    // The phases come last, because programs find the other results in the JSON by their position.
    for (const [one, trial] of finished) recordPhases(run, one, trial);
  }
}

function namesOf({ options }: BenchRun, one: FailoverCase): { title: string; row: ReturnType<typeof rowsUnder> } {
  const english = one.title("en");
  const hasOwnBroker = english.includes("nats-server");
  return {
    title: `${english}, ${sizeOf(options)} nodes${hasOwnBroker ? "" : `, ${options.broker}`}${settingSuffix(options.setting)}`,
    row: rowsUnder(one.title, hasOwnBroker ? { ...options, broker: "nats-server" } : options),
  };
}

function recordPhases(run: BenchRun, one: FailoverCase, { noticedMs, ledMs, writes }: Trial): void {
  const { title, row } = namesOf(run, one);
  run.record.spread(`${title}: noticing`, "ms", row("row.noticing")).add(noticedMs);
  run.record.spread(`${title}: voting`, "ms", row("row.voting")).add(ledMs - noticedMs);
  // The client's response may reach this thread before the leader's announcement does.
  if (writes !== null)
    run.record.spread(`${title}: first commit`, "ms", row("row.commit")).add(Math.max(0, writes.wroteMs - ledMs));
}

async function runCase(run: BenchRun, one: FailoverCase, onTrial: (trial: Trial) => void): Promise<void> {
  const { options, record, signal } = run;
  const { broker, trials, setting } = options;
  const { title, row } = namesOf(run, one);
  const { trialCluster, fault } = await one.setUp(sizeOf(options), broker, setting);
  const writer = await WritingClient.open(trialCluster.servers);
  const led = record.spread(`${title}${TO_LEADER}`, "ms", row("row.leader"));
  const leased = record.spread(`${title}: to its lease`, "ms", row("row.lease"));
  const wrote = record.spread(`${title}: to the first acknowledged write`, "ms", row("row.write"));
  let split = 0;
  try {
    await runTrial(trialCluster, writer, fault, signal);
    for (let trial = 1; trial <= trials && !signal.aborted; trial += 1) {
      const result = await runTrial(trialCluster, writer, fault, signal);
      const { ledMs, leasedMs, writes, lostTerms } = result;
      led.add(ledMs);
      leased.add(leasedMs);
      if (writes !== null) wrote.add(writes.wroteMs);
      if (lostTerms > 0) split += 1;
      record.rate(`${title}: terms without a leader`, "% of trials", (100 * split) / trial, {
        better: "less",
        ...row("row.lostTerms"),
      });
      onTrial(result);
    }
  } finally {
    await writer.close();
    await trialCluster.close();
  }
}
