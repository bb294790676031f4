/**
 * The level `greedy` of a chaos run: greedy clients take turns beside a bystander, and there is no other
 * fault. The leader must keep its term, the bystander must come to no harm, and a greedy client may be
 * refused only at a stated limit.
 */

import { connect } from "../../lib/client/connect.ts";
import { reasonOf } from "../../lib/errors.ts";
import type { NatsAccess } from "../../lib/nats/security.ts";
import { realClock } from "../../lib/platform/real-clock.ts";
import { abortable, abortablePause, linkSignals } from "../../lib/platform/signals.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Rng } from "../rng.ts";
import { Bystander } from "../workload/greedy/bystander.ts";
import {
  GREEDY_KINDS,
  type GreedyKind,
  type GreedySizes,
  isStatedLimit,
  prepareGreedy,
} from "../workload/greedy/greedy-client.ts";
import { type LoadClient, loadClientOf } from "../workload/greedy/load-client.ts";
import type { Findings } from "./report.ts";

export interface GreedyLoadDeps {
  readonly cluster: Pick<Cluster, "name" | "observe">;
  readonly nats: NatsAccess;
  /** Keeps the names of this run apart from those of earlier runs on the same cluster. */
  readonly run: string;
  readonly rng: Rng;
  readonly findings: Findings;
  /** Counts a greedy client as a fault. */
  readonly count: (what: string) => void;
}

/** All clients of a chaos run share one thread, so a greedy client's own work must not take seconds. */
const SIZES: GreedySizes = {
  valueBytes: 200_000,
  reads: 600,
  writes: 64,
  watches: 200,
  watchConnections: 20,
  resumes: 1_000,
  missedWrites: 5_000,
  burst: 10_000,
  locks: 2_000,
};
const BYSTANDER_INTERVAL_MS = 50;
const GAP_MS = 200;

/**
 * Runs until `signal` aborts.
 * @throws GraftError if the bystander cannot start
 */
export async function runGreedyLoad(deps: GreedyLoadDeps, signal: AbortSignal): Promise<void> {
  const { cluster, run, rng, findings } = deps;
  const client = await connectAs("bystander", deps);
  const bystander = new Bystander({
    client,
    clock: realClock,
    prefix: `chaos-${run}-bystander/`,
    intervalMs: BYSTANDER_INTERVAL_MS,
    onHarm: ({ what }) => findings.violated("bystander", what),
  });
  try {
    await bystander.start();
    const forget = cluster.observe((event) => {
      if (event.type === "leaderChange")
        findings.violated("stable leader", `${event.node} leads the new term ${event.term}`);
    });
    while (!signal.aborted)
      for (const kind of rng.shuffled(GREEDY_KINDS)) if (!signal.aborted) await runRound(kind, deps, signal);
    forget();
    await bystander.stop();
  } finally {
    await client.close();
  }
}

/** Runs one round of a new greedy client, and reports its first failure. */
async function runRound(kind: GreedyKind, deps: GreedyLoadDeps, over: AbortSignal): Promise<void> {
  const { run, findings, count } = deps;
  const statement = `greedy ${kind}`;
  const ended = new AbortController();
  const { signal, unlink } = linkSignals(over, ended.signal);
  const clients: Promise<LoadClient>[] = [];
  const connectOne = (): Promise<LoadClient> => {
    signal.throwIfAborted();
    const client = connectAs("greedy", deps);
    clients.push(client);
    return client;
  };
  const onFailure = (error: unknown): void => {
    if (signal.aborted || isStatedLimit(error)) return;
    findings.violated("greedy client", `${kind}: a call failed: ${reasonOf(error)}`);
    ended.abort();
  };
  count(statement);
  findings.note({ type: "faultBegan", statement });
  const prefix = `chaos-${run}-greedy/`;
  const prepared = prepareGreedy(kind, {
    connect: connectOne,
    prefix,
    sizes: SIZES,
    signal,
    onDone: () => undefined,
    onFailure,
  });
  await abortable(
    prepared.then((round) => round()),
    signal,
  ).catch(onFailure);
  ended.abort();
  unlink();
  await Promise.allSettled(clients.map(async (client) => (await client).close()));
  findings.note({ type: "faultEnded", statement });
  await abortablePause(realClock, GAP_MS, over);
}

const connectAs = async (name: string, { cluster, nats }: GreedyLoadDeps): Promise<LoadClient> =>
  loadClientOf(await connect({ ...nats, cluster: cluster.name, name: `chaos-${name}` }));
