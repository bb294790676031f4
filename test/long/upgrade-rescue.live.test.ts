/**
 * The current code rescues a cluster of release 0.1.0 from one node's data folder, while a client of that release keeps
 * running.
 */
import { beforeAll, describe, expect, test } from "vitest";
import { rescue } from "../../src/index.ts";
import { distOf, releasedMissing, releasedSkipNote } from "./released.ts";
import { MixedCluster } from "./upgrade-cluster.ts";

const VALUE = Buffer.from("v");

describe.skipIf(releasedMissing)(`a node rescued from release 0.1.0${releasedSkipNote}`, { timeout: 120_000 }, () => {
  beforeAll(() => distOf("0.1.0"), 180_000);

  test("refuses to start while a node of the old cluster runs, and afterwards serves the old cluster's client", async () => {
    const cluster = await MixedCluster.open();
    await Promise.all(["a", "b", "c"].map((id) => cluster.start(id, "0.1.0")));
    const client = await cluster.releasedClient();
    await cluster.node("c").stop();
    const before = await client.put("before", VALUE);
    await cluster.node("a").kill();

    await rescue(cluster.dataDir("a"), { confirm: true });
    const refusal = { code: "OLD_CLUSTER_RUNNING", values: { nodes: "b" } };
    await expect(cluster.start("a", "current")).rejects.toMatchObject(refusal);
    await cluster.node("b").kill();
    await cluster.start("a", "current");
    expect(await client.put("after", VALUE)).toBeGreaterThan(before);
    expect((await client.list()).items.map(({ key }) => key)).toEqual(["after", "before"]);
  });
});
