/**
 * Namespaces and the memory alarm need feature level 3, which a cluster reaches only when no node runs release 0.2.0.
 * This tests what clients and tools see before and after the last node is upgraded.
 */
import { beforeAll, describe, expect, test } from "vitest";
import { eventually } from "../support/eventually.ts";
import { distOf, releasedLibrary, releasedMissing, releasedSkipNote } from "./released.ts";
import { CLUSTER, MixedCluster } from "./upgrade-cluster.ts";

/** With this limit a node is beyond its memory budget from the start. */
const SHORT_OF_MEMORY = { memoryLimitBytes: 16 * 2 ** 20 };

describe.skipIf(releasedMissing)(`the last node of version 0.2.0${releasedSkipNote}`, { timeout: 180_000 }, () => {
  beforeAll(() => distOf("0.2.0"), 180_000);

  test("keeps the cluster from using namespaces and the memory alarm until that node is upgraded", async () => {
    const cluster = await MixedCluster.open();
    await Promise.all([
      cluster.start("a", "current", SHORT_OF_MEMORY),
      cluster.start("b", "current"),
      cluster.start("c", "0.2.0"),
    ]);
    await cluster.makeLeader("c");
    const old = await cluster.connect({}, "0.2.0");
    await eventually(() => old.limits.get());
    const impatient = await cluster.connect({ namespace: "shop", callTimeoutMs: 300 });
    await expect(impatient.kv.put("order", "shop")).rejects.toMatchObject({
      code: "NO_LEADER",
      message: expect.stringMatching(/namespace shop.*version 0\.2 or older/),
    });

    await cluster.makeLeader("b");
    const shop = await cluster.connect({ namespace: "shop" });
    await expect(shop.kv.put("order", "shop")).rejects.toMatchObject({
      code: "FEATURE_NOT_ENABLED",
      values: { nodes: "c" },
    });
    await eventually(() => expect(cluster.node("a").log.join()).toContain("below feature level 3"));
    await old.kv.put("at level 2", "v");

    await cluster.restartAs("c", "current");
    const { clusterStatus } = await releasedLibrary("0.2.0");
    await eventually(async () => {
      const status = await clusterStatus({ cluster: CLUSTER, servers: cluster.url });
      expect(status).toMatchObject({ state: "degraded", alarms: [{ type: "memory", node: "a" }] });
    });
    await expect(shop.kv.put("order", "shop")).rejects.toMatchObject({ code: "UNKNOWN_NAMESPACE" });
    await expect(old.kv.put("at level 3", "v")).rejects.toMatchObject({ code: "LIMIT_EXCEEDED" });
    await old.locks.request("lock", ({ kv }) => kv.delete("at level 2"));
    expect((await old.kv.list()).items).toEqual([]);

    await cluster.atNewestLevel(["c"]);
    await cluster.node("c").stop();
    await expect(cluster.start("c", "0.2.0")).rejects.toMatchObject({ code: "DATA_FOLDER_UNREADABLE" });
  });
});
