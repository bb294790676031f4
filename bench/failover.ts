/**
 * Measures the time from a fault until another node leads, until it holds its lease, and until a writing client gets
 * its next response.
 *
 * `harness.ts` defines a trial. Each case has its own cluster and one uncounted warm-up trial. A failed trial ends the
 * benchmark, because skipping it would hide the worst result.
 */
import { findNatsServer } from "../src/lab/broker/nats-server.ts";
import { type BenchBroker, sizeOf } from "./arguments.ts";
import type { Bench, BenchRun } from "./bench.ts";
import { pause, runTrial, type TrialCluster, type TrialFault } from "./harness.ts";
import { contestElections } from "./peers/election-contest.ts";
import { distributionOf } from "./picture.ts";
import { ProcessCluster } from "./process-cluster.ts";
import { type BenchSetting, settingSuffix } from "./setting.ts";
import { WorkerCluster, type WorkerClusterOptions } from "./worker-cluster.ts";
import { WritingClient } from "./writing-client.ts";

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
  readonly title: string;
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
  title: string,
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
  workers(`crash, no hints, timeouts ${min}-${max}, heartbeat ${heartbeatMs}`, crashAtOnce, {
    timing: timing(min, max, heartbeatMs),
    hints: NO_HINTS,
  });

/** A case uses the default timeouts unless its title names others. */
const CASES: Readonly<Record<string, FailoverCase>> = {
  crash: workers("crash of the leader's worker", crash),
  kill: {
    title: "kill -9 of the leader's process",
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
  pause: workers("pause of the leader's thread", paused),
  "cut-out": workers("one-way cut: the leader is not heard", cutOut),
  "cut-in": workers("one-way cut: the leader does not hear", cutIn),
  "nats-lost": workers("the leader loses its connection to NATS", disconnected),
  "nats-restart": workers(`NATS restarts, down for ${BROKER_DOWN_MS} ms`, brokerRestarted),
  "crash-503": workers("crash, plain nats-server, 503 alone", crash, { broker: "plain" }),
  "crash-503-idle": workers("crash while nobody writes, plain nats-server, 503 alone", crashIdle, { broker: "plain" }),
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
  let done = 0;
  for (const name of options.cases) {
    const one = CASES[name];
    if (one === undefined || signal.aborted) return;
    if (name.startsWith("crash-503") && (await findNatsServer()) === null)
      run.note(`${name}: skipped, there is no nats-server on PATH`);
    else await runCase(run, one, () => run.progress(++done, options.cases.length * options.trials));
  }
}

async function runCase({ options, record, signal }: BenchRun, one: FailoverCase, onTrial: () => void): Promise<void> {
  const { broker, trials, setting } = options;
  const nodes = sizeOf(options);
  const title = `${one.title}, ${nodes} nodes${one.title.includes("nats-server") ? "" : `, ${broker}`}${settingSuffix(setting)}`;
  const { trialCluster, fault } = await one.setUp(nodes, broker, setting);
  const writer = await WritingClient.open(trialCluster.servers);
  const led = record.spread(`${title}${TO_LEADER}`, "ms");
  const leased = record.spread(`${title}: to its lease`, "ms");
  const wrote = record.spread(`${title}: to the first acknowledged write`, "ms");
  let split = 0;
  try {
    await runTrial(trialCluster, writer, fault, signal);
    for (let trial = 1; trial <= trials && !signal.aborted; trial += 1) {
      const { ledMs, leasedMs, writes, lostTerms } = await runTrial(trialCluster, writer, fault, signal);
      led.add(ledMs);
      leased.add(leasedMs);
      if (writes !== null) wrote.add(writes.wroteMs);
      if (lostTerms > 0) split += 1;
      record.rate(`${title}: terms without a leader`, "% of trials", (100 * split) / trial, { better: "less" });
      onTrial();
    }
  } finally {
    await writer.close();
    await trialCluster.close();
  }
}
