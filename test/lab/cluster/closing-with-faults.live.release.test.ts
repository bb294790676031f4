/** `cluster.close()` does not wait for a timeout because of a fault that a test has left active. */
import { expect, onTestFinished, test } from "vitest";
import { type Cluster, startCluster } from "../../../src/lab/cluster/cluster.ts";
import type { ClusterNode } from "../../../src/lab/cluster/cluster-node.ts";
import { withResolvers } from "../../../src/lib/platform/with-resolvers.ts";
import { STEADY, settledLeader } from "../../support/live-cluster.ts";

const FORCED = { force: true, forMs: null };

async function clusterWithClient() {
  const cluster = await startCluster({ size: 3, timing: STEADY, logLevel: "silent" });
  onTestFinished(() => cluster.kill());
  await settledLeader(cluster);
  const client = await cluster.connect({ callTimeoutMs: Number.POSITIVE_INFINITY });
  await client.kv.put("member", "1", { ephemeral: true });
  return { cluster, client, nodes: cluster.nodeIds.map((id) => cluster.node(id)) };
}

test.each<[string, (node: ClusterNode) => Promise<void>]>([
  ["stuck disks", (node) => node.disk("stuck", FORCED)],
  ["very slow disks", (node) => node.disk("slow", { ms: 60_000, ...FORCED })],
  ["clogged connections", (node) => node.clog(FORCED)],
])("closing a cluster with %s lets a pending write succeed, and no node has to be terminated", async (_, inject) => {
  const { cluster, client, nodes } = await clusterWithClient();
  await Promise.all(nodes.map(inject));
  const written = client.kv.put("key", "1");
  await cluster.close();
  expect(await written).toBeGreaterThan(0);
  // Each worker has closed by itself. A worker that had not stopped in time would have been terminated instead.
  expect(nodes.map((node) => Reflect.get(node, "worker").end.how)).toEqual(["closed", "closed", "closed"]);
});

test.each<[string, (cluster: Cluster) => Promise<void>]>([
  ["a crashed majority", (cluster) => cluster.inject({ type: "crash", nodes: ["n1", "n2"] }, FORCED)],
  ["a stopped broker", (cluster) => cluster.inject({ type: "brokerStop", forMs: null }, FORCED)],
])("with %s, a pending write fails as soon as the cluster begins to close", async (_, inject) => {
  const { cluster, client } = await clusterWithClient();
  await inject(cluster);
  const written = client.kv.put("key", "1").catch((error) => error.code);
  const closed = cluster.close();
  const nextTurn = () => new Promise((resolve) => setImmediate(resolve, "still pending"));
  expect(await Promise.race([written, nextTurn().then(nextTurn)])).toMatch(/^(CLIENT_CLOSED|UNCERTAIN)$/);
  await closed;
});

test("a lock holder can make its last write while the cluster closes, even if a follower is down and a node is being added", async () => {
  const { cluster, client } = await clusterWithClient();
  await cluster.node(cluster.nodeIds.find((id) => id !== cluster.leader)).crash();
  const granted = withResolvers();
  const closing = withResolvers();
  const written = client.locks.request("job", async () => {
    granted.resolve();
    await closing.promise;
    return client.kv.put("key", "last");
  });
  await granted.promise;
  cluster.add().catch(() => undefined);
  while (cluster.nodeIds.length < 4) await new Promise(setImmediate);
  const closed = cluster.close();
  closing.resolve();
  expect(await written).toBeGreaterThan(0);
  await closed;
});
