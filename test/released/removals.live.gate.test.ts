/**
 * The current code must read the member removals that each release since 0.10.0 logged. The fixtures come from
 * `write-fixtures.mjs` and must never change.
 */
import { describe, expect, test } from "vitest";
import { releasesSince } from "../../scripts/releases.mjs";
import { clusterOn } from "./fixture-cluster.ts";
import { fixturesOf } from "./fixture-files.ts";

describe.each(releasesSince("0.10.0"))("with the fixtures of the release %s", (version) => {
  const { dataFolderOf } = fixturesOf(version);

  test("a node starts on the data folder that the leader had after removing a member, with its data and without that member", async () => {
    const { nodes, graft } = await clusterOn([await dataFolderOf("after-removal/restored")]);
    expect(await graft.kv.increment("counter")).toBe(15);
    expect(await nodes[0].report()).toMatchObject({ voters: [{ id: "restored" }], outgoing: [], learners: [] });
  });
});
