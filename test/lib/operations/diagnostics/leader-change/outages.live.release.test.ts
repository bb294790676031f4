/** Tests the cause that nodes record for the election that ends an outage, when no supervisor tells them of crashes. */
import { expect, onTestFinished, test } from "vitest";
import { clusterStatus } from "../../../../../src/index.ts";
import { type Cluster, startCluster } from "../../../../../src/lab/cluster/cluster.ts";
import { STEADY, settledLeader, testFolder } from "../../../../support/live-cluster.ts";

async function start(dataDir: string): Promise<Cluster> {
  const cluster = await startCluster({ size: 3, timing: STEADY, logLevel: "silent", dataDir });
  onTestFinished(() => cluster.close());
  return cluster;
}

/**
 * Returns the node's own record of the latest leader change. It lacks the crashes that only the supervisor has seen.
 */
async function latestWhyOf(cluster: Cluster, id: string) {
  const { nodes } = await clusterStatus({ ...(await cluster.access()).nats, cluster: cluster.name });
  return nodes.find((node) => node.id === id)?.detail?.lastLeaderChange;
}

test("after a restart of all nodes, the leader change has the cause unknown, and not firstElection", async () => {
  const dataDir = await testFolder();
  const first = await start(dataDir);
  await first.waitForSync();
  await first.close();
  const second = await start(dataDir);
  await expect.poll(() => second.whys.at(-1)).toMatchObject({ cause: "unknown", previous: null, final: true });
});

test("a node that was already down when the leader lost its quorum is not blamed for the leader change that follows its return", async () => {
  const cluster = await start(await testFolder());
  const absent = await settledLeader(cluster);
  await cluster.node(absent).crash();
  const leader = await cluster.waitForLeader({ not: absent });
  // Write a key, so that the crashed node's log falls behind and that node cannot win the next election.
  await expect.poll(() => cluster.node(leader).put("key", "1")).toBeGreaterThan(0);
  const { term } = await cluster.node(leader).report();
  await cluster.node(cluster.nodeIds.find((id) => id !== absent && id !== leader) ?? "").crash();
  await expect.poll(() => cluster.leader).toBeNull();
  await cluster.node(absent).restart();
  await expect.poll(async () => (await latestWhyOf(cluster, leader))?.term).toBeGreaterThan(term);
  expect(await latestWhyOf(cluster, leader)).toMatchObject({ previous: leader, cause: "unknown", blamed: [] });
});
