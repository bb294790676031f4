/**
 * Measures how soon the successor of a replica starts its work, with the client's default options. Each node and
 * each replica is a process.
 */
import { RENEWALS_PER_TTL } from "../../src/lib/client/lease/lease.ts";
import { LEASE_TTL_MS } from "../../src/lib/client/lease/lease-ttl.ts";
import { sharedMs } from "../clusters/own-node.ts";
import { ProcessCluster } from "../clusters/process-cluster.ts";
import { pause, withDeadline } from "../clusters/waits.ts";
import { sizeOf } from "../harness/arguments.ts";
import type { Bench, BenchRun } from "../harness/bench.ts";
import { distributions } from "../harness/picture.ts";
import { Replica } from "./coordination-replica.ts";

const RENEWAL_MS = LEASE_TTL_MS / RENEWALS_PER_TTL;

interface CaseRun extends BenchRun {
  readonly cluster: ProcessCluster;
  /** The conditions, which end the name of each result. */
  readonly which: string;
  readonly onTrial: () => void;
}

interface Succession {
  readonly title: string;
  readonly signal: "SIGKILL" | "SIGTERM";
  readonly releaseOnDisconnect: boolean;
}

const CASES: Readonly<Record<string, Succession>> = {
  kill: {
    title: `kill -9 to the successor's start, TTL ${LEASE_TTL_MS} ms`,
    signal: "SIGKILL",
    releaseOnDisconnect: false,
  },
  disconnect: {
    title: "kill -9 to the successor's start, releaseOnDisconnect",
    signal: "SIGKILL",
    releaseOnDisconnect: true,
  },
  drain: {
    title: "end of the drained work to the successor's start, SIGTERM",
    signal: "SIGTERM",
    releaseOnDisconnect: false,
  },
};

export const coordination: Bench = {
  trials: 8,
  nodes: [3],
  nodesMin: 1,
  cases: Object.keys(CASES),
  sync: "fdatasync of each batch on every node",
  run: benchCoordination,
  picture(recorded) {
    const curves = distributions(recorded, "ms");
    return curves.length === 0
      ? null
      : { type: "distribution", title: "Until the successor starts", unit: "ms", curves };
  },
};

async function benchCoordination(run: BenchRun): Promise<void> {
  const { options, signal } = run;
  const which = `${sizeOf(options)} nodes, ${options.broker}`;
  const cluster = await ProcessCluster.open(sizeOf(options), options.broker);
  let done = 0;
  const onTrial = (): void => run.progress(++done, options.trials * options.cases.length);
  try {
    await withDeadline("a healthy cluster", cluster.healthy(), signal);
    for (const succession of options.cases.flatMap((name) => CASES[name] ?? []))
      if (!signal.aborted) await measureSuccession({ ...run, cluster, which, onTrial }, succession);
  } finally {
    await cluster.close();
  }
}

/** The successor of one trial is the holder of the next. */
async function measureSuccession(run: CaseRun, { title, signal, releaseOnDisconnect }: Succession): Promise<void> {
  const samples = run.record.spread(`${title}, ${run.which}`, "ms");
  const replicas: Replica[] = [];
  const start = (): Replica => {
    const replica = new Replica({ servers: run.cluster.servers, election: title, releaseOnDisconnect });
    replicas.push(replica);
    return replica;
  };
  try {
    let holder = start();
    await withDeadline("the first holder", holder.started, run.signal);
    for (let trial = 0; trial < run.options.trials && !run.signal.aborted; trial += 1) {
      const successor = start();
      await withDeadline("a waiting successor", successor.queued, run.signal);
      await pause(Math.random() * RENEWAL_MS);
      const signalledMs = sharedMs();
      holder.signal(signal);
      const fromMs = signal === "SIGTERM" ? await withDeadline("the drain", holder.ended, run.signal) : signalledMs;
      samples.add((await withDeadline("the successor's start", successor.started, run.signal)) - fromMs);
      await holder.kill();
      holder = successor;
      run.onTrial();
    }
  } finally {
    await Promise.all(replicas.map((replica) => replica.kill()));
  }
}
