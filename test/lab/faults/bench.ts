/** The shared setup of the fault tests: a cluster of real workers, a client, and functions that wait for events. */

import { afterAll, onTestFinished } from "vitest";
import { type Cluster, type ClusterOptions, startCluster } from "../../../src/lab/cluster/cluster.ts";
import type { ClusterEvent } from "../../../src/lab/cluster/events.ts";
import { connectKv } from "../../../src/lib/client/session/connect.ts";
import type { KvClient } from "../../../src/lib/client/session/kv-client.ts";
import type { NodeId } from "../../../src/lib/raft/core/types.ts";
import type { NodeReport } from "../../../src/lib/raft/driver/report.ts";
import { eventually } from "../../support/eventually.ts";
import { STEADY, settledLeader } from "../../support/live-cluster.ts";
import { POLL } from "../../support/poll.ts";

/** For tests that inject a fault at once, and then wait for the election timeout that it causes. */
export const SHORT_TIMEOUTS = { electionTimeoutMinMs: 500, electionTimeoutMaxMs: 900, heartbeatMs: 50 };

export interface Bench {
  readonly cluster: Cluster;
  readonly client: KvClient;
  readonly leader: NodeId;
  readonly followers: readonly NodeId[];
  readonly events: readonly ClusterEvent[];
  readonly logs: readonly string[];
  /** Resolves with the first matching event, past or future, whose position is `from` or later. */
  event(matches: (event: ClusterEvent) => boolean, from?: number): Promise<ClusterEvent>;
  /** Polls the node until `isWanted` accepts its report, and returns that report. */
  until(node: NodeId, isWanted: (report: NodeReport) => boolean): Promise<NodeReport>;
  /** Makes a write, and returns its duration in ms. */
  putMs(bytes?: number): Promise<number>;
}

export const nobody = (): never => {
  throw new Error("there is no such node");
};

export const faultBench = (options: Partial<ClusterOptions> = {}): Promise<Bench> =>
  startBench(options, onTestFinished);

/**
 * Returns a function like `faultBench` for the tests of a file that can share a cluster, because a heal undoes all that
 * they do. The first call starts the cluster, and its faults are healed after each test.
 */
export function sharedBench(): () => Promise<Bench> {
  const closes: Close[] = [];
  let starting: Promise<Bench> | undefined;
  afterAll(async () => {
    for (const close of closes) await close();
  });
  return async () => {
    starting ??= startBench({}, (close) => closes.unshift(close));
    const bench = await starting;
    const { cluster } = bench;
    onTestFinished(() => cluster.heal());
    await cluster.waitForSync({ timeoutMs: "1m" });
    const leader = await settledLeader(cluster);
    return { ...bench, leader, followers: cluster.nodeIds.filter((id) => id !== leader) };
  };
}

type Close = () => Promise<void>;

async function startBench(options: Partial<ClusterOptions>, atEnd: (close: Close) => void): Promise<Bench> {
  const events: ClusterEvent[] = [];
  const logs: string[] = [];
  const checks = new Set<() => void>();
  const cluster = await startCluster({
    size: 3,
    timing: STEADY,
    onLog: (line) => logs.push(line),
    onEvent: (event) => {
      events.push(event);
      for (const poll of [...checks]) poll();
    },
    ...options,
  });
  atEnd(() => cluster.close());
  const started = events.find((event) => event.type === "clusterStarted");
  const servers = started?.type === "clusterStarted" ? started.nats.split(",") : nobody();
  const { client, close } = await connectKv({ servers, name: "test", cluster: "graft", callTimeoutMs: 10_000 });
  atEnd(close);
  const leader = await settledLeader(cluster);
  await client.put("warm", new Uint8Array(1));
  const followers = cluster.nodeIds.filter((id) => id !== leader);
  return {
    cluster,
    client,
    leader,
    followers,
    events,
    logs,
    event: (matches, from = 0) =>
      new Promise((resolve, reject) => {
        const poll = (): void => {
          const found = events.slice(from).find(matches);
          if (found === undefined) return;
          checks.delete(poll);
          clearTimeout(timer);
          resolve(found);
        };
        const timer = setTimeout(() => reject(new Error(`not told of: ${JSON.stringify(events)}`)), POLL.timeout);
        checks.add(poll);
        poll();
      }),
    until: (node, isWanted) => untilReport(cluster, node, isWanted),
    async putMs(bytes = 1) {
      const fromMs = performance.now();
      await client.put("key", new Uint8Array(bytes).fill(7));
      return performance.now() - fromMs;
    },
  };
}

const untilReport = (cluster: Cluster, node: NodeId, isWanted: (report: NodeReport) => boolean): Promise<NodeReport> =>
  eventually(async () => {
    const report = await cluster.node(node).report();
    if (!isWanted(report)) throw new Error(`${node} still reports ${JSON.stringify(report)}`);
    return report;
  });

export const leads = (event: ClusterEvent): boolean => event.type === "leaderChange";

export const becomes =
  (node: NodeId, to: string, cause?: string) =>
  (event: ClusterEvent): boolean =>
    event.type === "stateChange" &&
    event.node === node &&
    event.to === to &&
    (cause === undefined || event.cause === cause);

export const ended =
  (type: string) =>
  (event: ClusterEvent): boolean =>
    event.type === "faultEnded" && event.active.fault.type === type;
