/**
 * Injects faults that depose the leader, one at a time, into real worker threads, and compares the record of each
 * leader change (`why`) with the fault.
 */
import type { Cluster } from "../../src/lab/cluster/cluster.ts";
import type { WhyCause } from "../../src/lib/operations/diagnostics/leader-change/explain.ts";
import { leaderOf, Sabotage } from "../lib/operations/diagnostics/leader-change/saboteur.ts";
import { PAST_STEADY_TIMEOUT_MS, settledLeader } from "../support/live-cluster.ts";

/** The time that a test allows for each trial. */
export const TRIAL_MS_MAX = 15_000;

export interface Trial {
  readonly harm: string;
  readonly cause: WhyCause;
}

/** Returns a trial for each fault. `ms` is the length of the stalls that the leader's state machine causes. */
export const allTrials = (ms: number): readonly Trial[] => [
  { harm: `pause ${ms}`, cause: "paused" },
  { harm: `block ${ms}`, cause: "eventLoopBlocked" },
  { harm: `slow ${ms + 500}`, cause: "diskStalled" },
  { harm: "fail", cause: "diskFailed" },
  { harm: "disconnect", cause: "disconnected" },
  { harm: "@pause", cause: "paused" },
  { harm: "@isolate", cause: "partition" },
  { harm: "@cutFrom", cause: "partition" },
  { harm: "@disconnect", cause: "disconnected" },
  { harm: "@clog", cause: "disconnected" },
  { harm: "@stuck", cause: "diskStalled" },
  { harm: "@failsFsync", cause: "diskFailed" },
  { harm: "@slowLoop", cause: "eventLoopBlocked" },
  { harm: "@torn", cause: "crash" },
  { harm: "@crash", cause: "crash" },
  { harm: "throw", cause: "crash" },
  { harm: "exit", cause: "crash" },
  { harm: "crash", cause: "crash" },
  { harm: "transfer", cause: "transferByRequest" },
  { harm: "close", cause: "shutdown" },
];

/** Injects a fault through the cluster's fault API. */
async function inject(cluster: Cluster, sabotage: Sabotage, leader: string, harm: string): Promise<void> {
  const node = cluster.node(leader);
  const others = cluster.nodeIds.filter((id) => id !== leader);
  const forMs = PAST_STEADY_TIMEOUT_MS;
  if (harm === "@pause") await node.pause(forMs);
  if (harm === "@isolate") await node.isolate(forMs);
  if (harm === "@cutFrom") await cluster.inject({ type: "partition", sides: [[leader], others] }, { forMs });
  if (harm === "@disconnect") await node.disconnect(forMs);
  if (harm === "@clog") await node.clog(forMs);
  if (harm === "@stuck") await node.disk("stuck", { forMs });
  if (harm === "@failsFsync") await node.disk("failsFsync", { forMs });
  if (harm === "@slowLoop") await node.slow({ busyMs: forMs, everyMs: forMs + 50 }, { forMs });
  if (harm === "@torn") await node.tearNextWrite({ forMs });
  if (harm === "@crash") await cluster.inject({ type: "crash", nodes: [leader] }, { forMs });
  if (/stuck|fails|torn/.test(harm)) await sabotage.write();
}

export interface Findings {
  /** The trials whose record names another cause. */
  readonly misses: readonly string[];
  /** The trials whose record blames another node than the leader. */
  readonly wronged: readonly string[];
}

/** Runs the trials in order on one cluster, which is closed when the test ends. */
export async function runTrials(trials: readonly Trial[]): Promise<Findings> {
  const sabotage = new Sabotage({ size: 3, restart: { max: 1_000, withinMs: 60_000 } });
  const cluster = await sabotage.cluster;
  await settledLeader(cluster);
  const misses: string[] = [];
  const wronged: string[] = [];
  for (const [at, { harm, cause }] of trials.entries()) {
    let { leader, term } = await leaderOf(cluster);
    if (harm.startsWith("@")) await inject(cluster, sabotage, leader, harm);
    else if (harm === "crash") await cluster.node(leader).crash();
    else if (harm === "close") await cluster.node(leader).close();
    else if (harm === "transfer") await cluster.node(leader).transferLeadership();
    else ({ leader, term } = await sabotage.harmLeader(harm));
    const why = await sabotage.why(term);
    const seen = `#${at + 1} ${harm} of ${leader} in term ${term}: ${JSON.stringify(why)}`;
    if (why.cause !== cause) misses.push(seen);
    if (why.blamed.some((node) => node !== leader)) wronged.push(seen);
    await cluster.heal();
    await sabotage.calm(leader);
  }
  return { misses, wronged };
}
