/** Two clusters of one name meet, and one of them runs the latest release: after a restore, a rescue or by accident. */
import { join } from "node:path";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { thisProcess } from "../../src/cli/framework/this-process.ts";
import { backup, clusterStatus, connectOperator, rescue, restore } from "../../src/index.ts";
import { attachDashboard } from "../../src/lab/dashboard/attached.ts";
import { openOperatorChannel } from "../../src/lib/operations/operator/channel.ts";
import { followDashboard } from "../lab/dashboard/stream.ts";
import { testFolder } from "../support/live-cluster.ts";
import { distOf, libraryOf, releasedMissing, releasedSkipNote } from "./released.ts";
import { CLUSTER, MixedCluster, RELEASED_CONFIGURATION } from "./upgrade-cluster.ts";

const IDS = ["n1", "n2", "n3"];

describe.skipIf(releasedMissing)(`with nodes of the latest release${releasedSkipNote}`, { timeout: 120_000 }, () => {
  beforeAll(() => distOf("released"));

  test("a current node that is restored from their backup serves their client, with higher fencing tokens", async () => {
    const cluster = await MixedCluster.open(RELEASED_CONFIGURATION, { cluster: { name: CLUSTER, size: 1 } });
    await cluster.start("n1", "released");
    const old = await cluster.connect({}, "released");
    const revision = await old.kv.put("before-the-backup", "kept");
    const file = join(await testFolder(), "old.backup");
    const release = await libraryOf("released");
    await release.backup(file, { cluster: CLUSTER, ...cluster.login("admin"), callTimeoutMs: 30_000 });
    const holder = await cluster.connect({}, "released");
    const lostToken = await holder.locks.request("lock", ({ fencingToken }) => fencingToken);
    await old.kv.put("after-the-backup", "lost");
    await holder.close();
    await cluster.node("n1").kill();

    const { node, folder } = await restore(file, { dataDir: cluster.dataDir("restored/n1"), maxTtlMs: 0 });
    await cluster.start(node, "current", { dataDir: folder });
    for (const graft of [old, await cluster.connect()]) {
      expect((await graft.kv.list()).items).toMatchObject([{ key: "before-the-backup", revision }]);
      expect(await graft.locks.request("lock", ({ fencingToken }) => fencingToken)).toBeGreaterThan(lostToken);
    }
    expect(cluster.failures).toEqual([]);
  });

  test("a current node that is rescued from their folder refuses to start while one of them runs, and then serves their client", async () => {
    const cluster = await MixedCluster.open();
    await Promise.all(IDS.map((id) => cluster.start(id, "released")));
    const { kv } = await cluster.connect({}, "released");
    await cluster.node("n3").stop();
    const before = await kv.put("before", "");
    await cluster.node("n1").kill();

    await rescue(cluster.dataDir("n1"), { confirm: true });
    const refusal = { code: "OLD_CLUSTER_RUNNING", values: { nodes: "n2" } };
    await expect(cluster.start("n1", "current")).rejects.toMatchObject(refusal);
    await cluster.node("n2").kill();
    await cluster.start("n1", "current");
    expect(await kv.put("after", "")).toBeGreaterThan(before);
    expect((await kv.list()).items.map(({ key }) => key)).toEqual(["after", "before"]);
  });

  describe.each([
    ["current", "released"],
    ["released", "current"],
  ] as const)("when the present cluster is %s and an earlier one %s", (present, earlier) => {
    test("a member of the earlier cluster refuses to start after a rescue, even once the rescued node is down", async () => {
      const cluster = await MixedCluster.openSteady();
      await Promise.all(IDS.map((id) => cluster.start(id, earlier)));
      await Promise.all(IDS.map((id) => cluster.node(id).kill()));
      await (await libraryOf(present)).rescue(cluster.dataDir("n1"), { confirm: true });
      await cluster.start("n1", present);
      await expect(cluster.start("n2", earlier)).rejects.toMatchObject({ code: "CLUSTER_SUPERSEDED" });
      await cluster.node("n1").kill();
      await expect(cluster.start("n2", present)).rejects.toMatchObject({ code: "CLUSTER_SUPERSEDED" });
    });

    test("the operator's tools reach the leader, even if a node of the earlier cluster has the same id", async () => {
      const cluster = await MixedCluster.openSteady();
      await Promise.all(IDS.map((id) => cluster.start(id, earlier, { dataDir: cluster.dataDir(`old-${id}`) })));
      await Promise.all(IDS.map((id) => cluster.node(id).kill()));
      await Promise.all(IDS.map((id) => cluster.start(id, present)));
      await cluster.makeLeader("n1");
      const { clusterId } = await cluster.node("n1").call("report");
      await cluster.start("n1", earlier, { dataDir: cluster.dataDir("old-n1") });

      const access = { cluster: CLUSTER, servers: cluster.url, callTimeoutMs: 30_000 };
      const operator = await connectOperator(access);
      onTestFinished(() => operator.close());
      await operator.setLimits("default", { sessions: 77 });
      expect(await operator.namespaces()).toMatchObject([{ limits: { sessions: 77 } }]);
      expect(await backup(join(await testFolder(), "backup"), access)).toMatchObject({ clusterId });
      await expect
        .poll(() => clusterStatus(access))
        .toMatchObject({ clusterId, leader: "n1", otherClusters: [{ nodes: ["n1"], hasQuorum: false }] });

      const channel = await openOperatorChannel(access);
      onTestFinished(() => channel.close());
      const dashboard = await attachDashboard(channel, thisProcess, { port: 0, language: "en" });
      onTestFinished(dashboard.close);
      let page = await followDashboard(dashboard.url);
      // The dashboard must always show n1 as the leader. If it mixed up the two processes named n1, the role would
      // alternate.
      const roles = [];
      const latestRoles = async () => {
        // If the earlier cluster has answered first, the dashboard turns to the present one, and a page loads again.
        if (page.hasEnded()) page = await followDashboard(dashboard.url);
        roles.push(page.nodes().find(({ id }) => id === "n1")?.view?.role);
        return roles.slice(-20);
      };
      await expect.poll(latestRoles).toEqual(Array(20).fill("leader"));
    });
  });
});
