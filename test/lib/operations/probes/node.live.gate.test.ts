/** The probes, the metrics and the status of real nodes. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { startCluster } from "../../../../src/index.ts";
import { startBroker } from "../../../../src/lab/broker/server.ts";
import { startNode } from "../../../../src/lib/node/start-node.ts";
import { clusterStatus } from "../../../../src/lib/operations/operator/status.ts";
import { createProbes } from "../../../../src/lib/operations/probes/probes.ts";
import { ownCluster } from "../../../e2e/own-cluster.ts";
import { eventually } from "../../../support/eventually.ts";
import { nobodysAddress, STEADY, settledLeader, testFolder } from "../../../support/live-cluster.ts";

const valuesIn = (text: string): Record<string, number> =>
  Object.fromEntries([...text.matchAll(/^graft_(\S+) (\S+)$/gm)].map(([, name, value]) => [name, Number(value)]));

test("the metrics and the status reflect a client's keys, locks and watches, and show an alarm when the store nears its quota", async () => {
  const { url, leader: node } = await ownCluster(1, { thread: "same" });
  const { kv, locks, limits } = node.client;
  await kv.put("a", "x".repeat(9700));
  const watch = kv.watch();
  await watch.next();
  void watch.next().catch(() => undefined);
  await locks.request("lock", () =>
    eventually(async () => {
      const values = valuesIn(await node.metrics());
      expect(values).toMatchObject({ is_leader: 1, ready: 1, keys: 1, leases: 1, locks_held: 1, watchers: 1 });
      expect(values).toMatchObject({ requests_shed_total: expect.any(Number) });
      expect(values).toMatchObject({ 'leader_changes_total{cause="firstElection"}': 1, proposals_pending: 0 });
      for (const name of ["commit_duration", "wal_fsync_duration", "event_loop_delay"])
        expect(values[`${name}_seconds_count`]).toBeGreaterThan(0);
    }),
  );
  const status = () => clusterStatus({ cluster: "zy", servers: url, callTimeoutMs: 30_000 });
  expect(await status()).toMatchObject({
    state: "healthy",
    leader: "n1",
    lastLeaderChange: { cause: "firstElection" },
  });
  await limits.set({ storeBytes: 10_000 });
  expect(await status()).toMatchObject({ state: "degraded", alarms: [{ type: "quota" }] });
  expect(valuesIn(await node.metrics())).toMatchObject({
    'alarm{type="quota",member=""}': 1,
    store_quota_bytes: 10_000,
  });
});

test.for(["worker", "same"] as const)(
  "the health probes answer in every phase of a node, from before its start until after its stop (thread: %s)",
  async (thread) => {
    const folder = await testFolder();
    const servers = await nobodysAddress();
    const probes = createProbes();
    const start = async (id: string) => {
      const own = { cluster: { name: "zy", size: 2 }, nats: { servers }, dataDir: join(folder, id), timing: STEADY };
      const node = await startNode({ ...own, thread, logLevel: "silent", ...(id === "n1" && { probes }) });
      onTestFinished(() => node.close());
      return node;
    };
    const until = (reason: string | null) =>
      eventually(async () =>
        expect(await probes.health()).toMatchObject({ live: true, ready: reason === null, reason }),
      );
    await until("starting");
    await expect(start("n1")).rejects.toMatchObject({ code: "NATS_UNREACHABLE" });
    await until("disconnected");

    const broker = await startBroker({ port: Number(new URL(servers).port) });
    onTestFinished(() => broker.close());
    const starting = start("n1");
    await until("forming");
    expect(valuesIn(await probes.metrics())).toMatchObject({ live: 1, ready: 0, has_leader: 0 });
    const [node] = await Promise.all([starting, start("n2")]);
    await until(null);

    await broker.close();
    await until("disconnected");
    const closing = node.close();
    expect(await node.health()).toMatchObject({ ready: false, reason: expect.stringMatching(/^stop/) });
    await closing;
    expect(await probes.health()).toEqual({ live: false, ready: false, reason: "stopped", error: null });
  },
);

test("a node whose worker thread hangs is reported as not live, by health() and by its metrics", async () => {
  const release = join(await testFolder(), "release");
  const stateMachine = new URL("../../../e2e/machines/blocks.mjs", import.meta.url);
  const { leader: node } = await ownCluster(1, { stateMachine });
  node.propose(Buffer.from(release)).catch(() => undefined);
  await eventually(async () => expect(await node.health()).toMatchObject({ live: false, reason: "unresponsive" }));
  expect(valuesIn(await node.metrics())).toMatchObject({ live: 0, is_leader: 0 });
  await writeFile(release, "");
  await eventually(async () => expect(await node.health()).toMatchObject({ live: true, ready: true }));
  expect(valuesIn(await node.metrics()).event_loop_delay_seconds_sum).toBeGreaterThan(1);
});

test("a follower whose disk is stuck is reported as catching up until it has stored the committed entry", async () => {
  const cluster = await startCluster({ size: 3, timing: STEADY });
  onTestFinished(() => cluster.close());
  const leader = await settledLeader(cluster);
  const follower = cluster.nodeIds.find((id) => id !== leader);
  const { servers } = (await cluster.access()).nats;
  const status = () => clusterStatus({ cluster: "graft", servers });
  const { kv } = await cluster.connect();
  await expect.poll(status).toMatchObject({ state: "healthy" });
  await cluster.node(follower).disk("stuck");
  await kv.put("a", "1");
  await expect.poll(async () => (await status()).nodes.find(({ id }) => id === follower).problem).toBe("catchingUp");
  await cluster.heal();
  await expect.poll(status).toMatchObject({ state: "healthy" });
});
