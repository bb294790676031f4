/**
 * Compares failover and idle CPU with the Go library graft. Both implementations run as processes over a nats-server.
 * Ours also runs as threads, as in `cluster.js`, over `--broker`. They take turns, first with the default timeouts that
 * both share, then with short ones.
 */

import { WorkerCluster } from "../../clusters/worker-cluster.ts";
import { type BenchBroker, type BenchOptions, sizeOf } from "../../harness/arguments.ts";
import type { BenchRun } from "../../harness/bench.ts";
import { summarise } from "../../harness/summary.ts";
import {
  DEFAULT_TIMEOUTS,
  ElectionCluster,
  type ElectionKind,
  goGraft,
  graftTs,
  SHORT_TIMEOUTS,
  settled,
  type Timeouts,
} from "./elections.ts";

const ROUNDS = 2;
const IDLE_MS = 5_000;

interface Contender {
  readonly name: string;
  /** Describes the fault that hits the leader. */
  readonly fault: string;
  start(timeouts: Timeouts, nodes: number, broker: BenchBroker): Promise<ContestedCluster>;
}

interface ContestedCluster {
  failOver(): Promise<number>;
  /** This is absent if the nodes share a process with the benchmark. */
  idlePercent?(forMs: number): Promise<number>;
  close(): Promise<void>;
}

const processesOf = (kind: ElectionKind): Contender => ({
  name: kind.name,
  fault: "kill -9 of the leader's process",
  start: (timeouts, nodes) => ElectionCluster.start(kind, timeouts, nodes),
});

const THREADS: Contender = {
  name: `${graftTs.name} in threads`,
  fault: "crash of the leader's worker",
  start: ({ minMs, maxMs, heartbeatMs }, nodes, broker) =>
    WorkerCluster.open({
      nodes,
      broker,
      timing: { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs, heartbeatMs },
    }),
};

const OURS = [THREADS, processesOf(graftTs)];
const PEER = processesOf(goGraft);

interface Side {
  readonly by: Contender;
  readonly tookMs: number[];
  readonly idlePercents: number[];
}

/** Runs `--trials` failovers for each implementation and each set of timeouts. */
export async function contestElections(run: BenchRun): Promise<void> {
  const { options, signal } = run;
  for (const peer of options.peers)
    if (peer !== "graft") run.note(`${peer}: skipped, its failover is not measured here; \`commit --peers\` has it`);
  if (!options.peers.includes("graft")) return;
  const reason = goGraft.absent();
  if (reason !== null) return run.note(`${goGraft.name}: skipped, ${reason}`);
  const contests = [DEFAULT_TIMEOUTS, SHORT_TIMEOUTS].map((timeouts) => ({
    timeouts,
    sides: [...OURS, PEER].map((by): Side => ({ by, tookMs: [], idlePercents: [] })),
  }));
  const blocks = contests.flatMap(({ timeouts, sides }) =>
    Array.from({ length: ROUNDS }, () => sides.map((side) => ({ timeouts, side }))).flat(),
  );
  try {
    for (const [done, { timeouts, side }] of blocks.entries()) {
      if (!signal.aborted) await block(side, timeouts, options, signal);
      run.progress(done + 1, blocks.length);
    }
  } finally {
    for (const { timeouts, sides } of contests) recordResults(run, timeouts, sides);
  }
}

async function block(side: Side, timeouts: Timeouts, options: BenchOptions, signal: AbortSignal): Promise<void> {
  const cluster = await side.by.start(timeouts, sizeOf(options), options.broker);
  try {
    await settled();
    if (cluster.idlePercent !== undefined) side.idlePercents.push(await cluster.idlePercent(IDLE_MS));
    const failovers = Math.ceil(options.trials / ROUNDS);
    for (let trial = 0; trial < failovers && !signal.aborted; trial += 1) {
      side.tookMs.push(await cluster.failOver());
      await settled();
    }
  } finally {
    await cluster.close();
  }
}

function recordResults({ record }: BenchRun, { minMs, maxMs, heartbeatMs }: Timeouts, sides: readonly Side[]): void {
  const title = `${minMs}-${maxMs}/${heartbeatMs} ms`;
  for (const { by, tookMs, idlePercents } of sides) {
    record.spread(`${by.name}: ${by.fault} to a new leader, ${title}`, "ms").addAll(tookMs);
    if (idlePercents.length > 0)
      record.rate(`${by.name}: CPU of the idle nodes, ${title}`, "% of a core", mean(idlePercents), {
        better: "less",
      });
  }
  const peer = sides.find(({ by }) => by === PEER);
  if (peer === undefined || peer.tookMs.length === 0) return;
  const took = summarise("", "ms", peer.tookMs);
  for (const { by, tookMs } of sides) {
    if (by === PEER || tookMs.length === 0) continue;
    const own = summarise("", "ms", tookMs);
    const ratio = (what: "p50" | "p99"): void =>
      record.rate(`${PEER.name} to ${by.name}: ${what} of the failover, ${title}`, "times", took[what] / own[what], {
        better: "more",
      });
    ratio("p50");
    ratio("p99");
  }
}

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
