/**
 * The current code must read what each release since 0.11.0 wrote when its cluster failed. The fixtures come from
 * `write-fixtures.mjs` and must never change.
 */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { releasesSince } from "../../scripts/releases.mjs";
import { clusterOn } from "./fixture-cluster.ts";
import { fixturesOf } from "./fixture-files.ts";

describe.each(releasesSince("0.11.0"))("with the fixtures of the release %s", (version) => {
  const { dataFolderOf } = fixturesOf(version);

  // The verdict names whichever of the two nodes of the restored cluster answered first.
  const successor = expect.stringMatching(/restored|joined/);

  test.each([
    ["an old member", "a", { code: "CLUSTER_SUPERSEDED", values: { successor } }],
    ["a second restore", "second", { code: "OLD_CLUSTER_RUNNING", values: { reason: "secondRestore" } }],
  ])("the folder of %s is refused with the verdict in its superseded.json", async (_, name, error) => {
    await expect(clusterOn([await dataFolderOf(`verdicts/${name}`)])).rejects.toMatchObject(error);
  });

  test("a refused folder starts with its data once superseded.json is deleted", async () => {
    const folder = await dataFolderOf("verdicts/second");
    rmSync(join(folder, "superseded.json"));
    const { graft } = await clusterOn([folder]);
    expect(await graft.kv.increment("counter")).toBe(15);
  });
});
