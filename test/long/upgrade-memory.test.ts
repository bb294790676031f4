/** What nodes, clients and tools of version 0.2.0 meet at feature level 3, when a node is short of memory. */
import { beforeAll, describe, expect, test, vi } from "vitest";
import { distOf, releasedLibrary, releasedMissing, releasedSkipNote } from "./released.ts";
import { CLUSTER, eventually, MixedCluster } from "./upgrade-cluster.ts";

/** Starts a node that takes its container's limit for 1 MB, so it is beyond its memory budget from the start. */
async function startShortOfMemory(cluster: MixedCluster, id: string): Promise<void> {
  vi.stubEnv("NODE_OPTIONS", "--import=data:text/javascript,process.constrainedMemory=()=>1e6");
  await cluster.start(id, "current").finally(() => vi.unstubAllEnvs());
}

describe.skipIf(releasedMissing)(`the memory alarm${releasedSkipNote}`, { timeout: 180_000 }, () => {
  beforeAll(() => distOf("0.2.0"), 180_000);

  test("waits for the last node of version 0.2.0, and then refuses the clients of that version too", async () => {
    const cluster = await MixedCluster.open();
    await Promise.all(["a", "b", "c"].map((id) => cluster.start(id, "0.2.0")));
    const old = await cluster.connect({}, "0.2.0");
    await old.limits.get();
    await cluster.node("a").stop();
    await startShortOfMemory(cluster, "a");
    await cluster.restartAs("b", "current");
    await cluster.makeLeader("b");
    await old.kv.put("at level 2", "v");
    expect(cluster.node("a").log.join()).toContain("below feature level 3");

    await cluster.restartAs("c", "current");
    const { clusterStatus } = await releasedLibrary("0.2.0");
    await eventually(async () => {
      const status = await clusterStatus({ cluster: CLUSTER, servers: cluster.url });
      expect(status).toMatchObject({ state: "degraded", alarms: [{ type: "memory", node: "a" }] });
    });
    await expect(old.kv.put("at level 3", "v")).rejects.toMatchObject({ code: "LIMIT_EXCEEDED" });
    await old.locks.request("lock", ({ kv }) => kv.delete("at level 2"));
    expect((await old.kv.list()).items).toEqual([]);

    await cluster.atNewestLevel(["c"]);
    await cluster.node("c").stop();
    await expect(cluster.start("c", "0.2.0")).rejects.toMatchObject({ code: "DATA_FOLDER_UNREADABLE" });
  });
});
