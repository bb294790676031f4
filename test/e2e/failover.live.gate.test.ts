/** Failover on NATS disconnect events, with real workers: a crashed leader is replaced at once. */

import { expect, onTestFinished, test } from "vitest";
import { type Cluster, startCluster } from "../../src/lab/cluster/cluster.ts";
import type { ClusterEvent } from "../../src/lab/cluster/events.ts";
import { settledLeader } from "../support/live-cluster.ts";

/** These timeouts are so long that none expires during a test. */
const NEVER = { electionTimeoutMinMs: 60_000, electionTimeoutMaxMs: 120_000, heartbeatMs: 100 };

async function cluster(size: number, events: ClusterEvent[]): Promise<Cluster> {
  const started = await startCluster({
    size,
    timing: NEVER,
    logLevel: "silent",
    onEvent: (event) => events.push(event),
  });
  onTestFinished(() => started.close());
  await settledLeader(started);
  return started;
}

test("a crashed leader is replaced without an election timeout, five times in a row", async () => {
  const events: ClusterEvent[] = [];
  const nodes = await cluster(3, events);
  for (let crash = 0; crash < 5; crash += 1) {
    const leader = await nodes.waitForLeader();
    const term = await settledTerm(nodes);
    events.length = 0;
    await nodes.node(leader).crash();
    const successor = await nodes.waitForLeader();
    expect(successor).not.toBe(leader);
    const causes = events.flatMap((event) => (event.type === "stateChange" ? [event.cause] : []));
    expect(causes).toContain("leaderGone");
    expect(causes).not.toContain("electionTimeout");
    await nodes.node(leader).restart();
    expect(await settledTerm(nodes)).toBeGreaterThan(term);
  }
});

/**
 * Waits until all nodes know the leader and have had a heartbeat, which tells them the leader's NATS connection.
 * Returns the term.
 */
async function settledTerm(nodes: Cluster): Promise<number> {
  for (;;) {
    const reports = await Promise.all(nodes.nodeIds.map((id) => nodes.node(id).report()));
    const terms = new Set(reports.map(({ term }) => term));
    const [term = 0] = terms;
    if (terms.size === 1 && reports.every(({ leader, heartbeats }) => leader !== null && heartbeats > 0)) return term;
  }
}
