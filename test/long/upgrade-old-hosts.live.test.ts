/**
 * A node of an earlier cluster with the same name is started again beside the present cluster. One side runs release
 * 0.10.0, and the other runs the current code.
 */
import { join } from "node:path";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { thisProcess } from "../../src/cli/framework/this-process.ts";
import { backup, clusterStatus, connectOperator, rescue } from "../../src/index.ts";
import { attachDashboard } from "../../src/lab/dashboard/attached.ts";
import { openOperatorChannel } from "../../src/lib/operations/operator/channel.ts";
import { followDashboard } from "../lab/dashboard/stream.ts";
import { testFolder } from "../support/live-cluster.ts";
import { distOf, releasedMissing, releasedSkipNote } from "./released.ts";
import { CLUSTER, MixedCluster } from "./upgrade-cluster.ts";

const OLD = "0.10.0";
const IDS = ["n1", "n2", "n3"];

describe.skipIf(releasedMissing)(`with nodes of release ${OLD}${releasedSkipNote}`, { timeout: 120_000 }, () => {
  beforeAll(() => distOf(OLD), 180_000);

  test.each([
    ["current", OLD],
    [OLD, "current"],
  ])(
    "the operator's tools reach the leader (version %s), even if a node (version %s) left over from another cluster has the same id",
    async (members, old) => {
      const cluster = await MixedCluster.openSteady();
      await Promise.all(IDS.map((id) => cluster.start(id, old, { dataDir: cluster.dataDir(`old-${id}`) })));
      await Promise.all(IDS.map((id) => cluster.node(id).kill()));
      await Promise.all(IDS.map((id) => cluster.start(id, members)));
      await cluster.atNewestLevel(IDS);
      await cluster.makeLeader("n1");
      const { clusterId } = await cluster.node("n1").call("report");
      await cluster.start("n1", old, { dataDir: cluster.dataDir("old-n1") });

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
      const { nodes } = await followDashboard(dashboard.url);
      // The dashboard must always show n1 as the leader. If it mixed up the two processes named n1, the role would
      // alternate.
      const roles = [];
      const latestRoles = () => {
        roles.push(nodes().find(({ id }) => id === "n1")?.view?.role);
        return roles.slice(-20);
      };
      await expect.poll(latestRoles).toEqual(Array(20).fill("leader"));
    },
  );

  test(`after a node is rescued into a new cluster on ${OLD}, a member of the old cluster refuses to start, unless it runs ${OLD} too`, async () => {
    const cluster = await MixedCluster.openSteady();
    await Promise.all(IDS.map((id) => cluster.start(id, "current")));
    await Promise.all(IDS.map((id) => cluster.node(id).kill()));
    await rescue(cluster.dataDir("n1"), { confirm: true });
    await cluster.start("n1", OLD);
    await expect(cluster.start("n2", "current")).rejects.toMatchObject({ code: "CLUSTER_SUPERSEDED" });
    await cluster.node("n1").kill();
    await expect(cluster.start("n2", "current")).rejects.toMatchObject({ code: "CLUSTER_SUPERSEDED" });
    await cluster.start("n2", OLD);
  });
});
