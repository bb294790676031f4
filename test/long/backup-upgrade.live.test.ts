/** Backups of a cluster whose nodes run release 0.1.0, which cannot serve a backup. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { backup } from "../../src/lib/operations/backup/backup.ts";
import { testFolder } from "../support/live-cluster.ts";
import { releasedMissing, releasedSkipNote } from "./released.ts";
import { CLUSTER, MixedCluster } from "./upgrade-cluster.ts";

test.skipIf(releasedMissing)(
  `a backup fails with a clear error while all nodes run release 0.1.0, and works once one node is upgraded${releasedSkipNote}`,
  async () => {
    const cluster = await MixedCluster.open();
    const ids = ["n1", "n2", "n3"];
    await Promise.all(ids.map((id) => cluster.start(id, "0.1.0")));
    await (await cluster.releasedClient()).put("k", Buffer.from("v"));
    const file = join(await testFolder(), "backup");
    const target = { cluster: CLUSTER, servers: cluster.url, callTimeoutMs: 30_000 };
    await expect(backup(file, target)).rejects.toMatchObject({
      code: "BACKUP_FAILED",
      values: { reason: "notSupported" },
    });

    const leader = await cluster.leader();
    const node = ids.find((id) => id !== leader) ?? "";
    await cluster.restartAs(node, "current");
    expect(await backup(file, target)).toMatchObject({ node, keys: 1, featureLevel: 1 });
  },
);
