/**
 * How nodes and clients of release 0.1.0 fare once a cluster has raised its feature level above 1, and so uses kinds of
 * log entries that this release does not know.
 */
import { cpSync, rmSync } from "node:fs";
import { beforeAll, describe, expect, test } from "vitest";
import { eventually } from "../support/eventually.ts";
import { distOf, releasedMissing, releasedSkipNote } from "./released.ts";
import { MixedCluster } from "./upgrade-cluster.ts";

const IDS = ["a", "b", "c"];
const VALUE = Buffer.from("v");

function replaceFolder(folder: string, source: string) {
  rmSync(folder, { recursive: true, force: true });
  cpSync(source, folder, { recursive: true, filter: (path) => !path.endsWith(".sock") });
}

describe.skipIf(releasedMissing)(`raising the feature level${releasedSkipNote}`, { timeout: 120_000 }, () => {
  beforeAll(() => distOf("0.1.0"), 180_000);

  test("shuts out nodes of the old release 0.1.0, which can take part until then", async () => {
    const cluster = await MixedCluster.openSteady();
    await Promise.all(IDS.map((id) => cluster.start(id, "current", id === "c" ? { featureLevel: 1 } : {})));
    const client = await cluster.releasedClient();
    await client.put("before", VALUE);
    await cluster.restartAs("c", "0.1.0");
    await cluster.node("c").stop();
    replaceFolder(cluster.dataDir("unmarked"), cluster.dataDir("c"));

    await cluster.start("c", "current");
    await cluster.atNewestLevel(IDS);
    const revision = await (await cluster.releasedClient()).put("after", VALUE);
    await cluster.node("c").stop();
    await expect(cluster.start("c", "0.1.0")).rejects.toMatchObject({
      code: "DATA_FOLDER_UNREADABLE",
      message: expect.stringContaining("another version"),
    });

    const old = await cluster.start("c", "0.1.0", { dataDir: cluster.dataDir("unmarked") });
    const { lastIndex, appliedIndex } = await old.call("report");
    const graft = await cluster.connect();
    await graft.locks.request("lock", ({ kv }) => kv.put("fenced", VALUE, { ttlMs: 600_000 }));
    await eventually(async () => expect((await old.call("report")).traffic.malformed).toBeGreaterThan(5));
    expect(await old.call("report")).toMatchObject({ lastIndex, appliedIndex, leader: null });
    expect(lastIndex).toBeLessThan(revision);

    const leader = cluster.node(await cluster.leader());
    cluster.start("d", "0.1.0", { join: true }).catch(() => undefined);
    await eventually(() => expect(leader.log.join()).toContain("d cannot join"));
    expect((await leader.call("report")).learners).toEqual([]);
  });

  test("keeps the session ids of 0.1.0 clients unique, even after the data folders are rolled back to older copies", async () => {
    const cluster = await MixedCluster.open();
    const startAll = () => Promise.all(IDS.map((id) => cluster.start(id, "current")));
    const killAll = () => Promise.all(IDS.map((id) => cluster.node(id).kill()));
    await startAll();
    await cluster.atNewestLevel(IDS);
    await killAll();
    for (const id of IDS) replaceFolder(cluster.dataDir(`backup-${id}`), cluster.dataDir(id));
    await startAll();
    const web = await cluster.releasedClient();
    await web.put("lost", VALUE);
    await killAll();
    for (const id of IDS) replaceFolder(cluster.dataDir(id), cluster.dataDir(`backup-${id}`));
    await startAll();

    // If the clients `web` and `job` got the same session id, the second put of `web` would be taken for a retry of the
    // second put of `job`, and would not be executed.
    const job = await cluster.releasedClient();
    await job.put("job-1", VALUE);
    await job.put("job-2", VALUE);
    await web.put("web-2", VALUE);
    expect((await job.listKeys()).items.map(({ key }) => key)).toEqual(["job-1", "job-2", "web-2"]);
  });
});
