/** What a new client meets while a leader of version 0.2.0 has followers that already understand feature level 3. */
import { beforeAll, describe, expect, test } from "vitest";
import type { Graft } from "../../src/index.ts";
import { distOf, releasedMissing, releasedSkipNote } from "./released.ts";
import { eventually, MixedCluster } from "./upgrade-cluster.ts";

const IDS = ["a", "b", "c"];

/** Returns "ok" for each call, or its error's code, the call that it names and the nodes. */
const outcomesOf = (calls: readonly Promise<unknown>[]): Promise<string[]> =>
  Promise.all(
    calls.map((call) =>
      call.then(
        () => "ok",
        ({ code, values }) => `${code} ${values.call} ${values.nodes}`,
      ),
    ),
  );

/** Makes new calls among released ones in one turn, so that they share a session and a batch. */
async function expectRefusals(graft: Graft, nodes: string, nodesOfQuery = nodes): Promise<void> {
  const { kv } = graft;
  const puts: Promise<number>[] = [];
  const refused: Promise<unknown>[] = [];
  for (const value of ["1", "2", "3"]) {
    puts.push(kv.put("order", value));
    refused.push(kv.increment("hits"));
  }
  refused.push(kv.deletePrefix("order"), kv.count());
  expect(await outcomesOf(refused)).toEqual([
    ...Array(3).fill(`FEATURE_NOT_ENABLED kv.increment ${nodes}`),
    `FEATURE_NOT_ENABLED kv.deletePrefix ${nodes}`,
    `FEATURE_NOT_ENABLED kv.count ${nodesOfQuery}`,
  ]);
  const revisions = await Promise.all(puts);
  // The puts follow each other in the log in the order of the calls.
  expect(revisions).toEqual(revisions.toSorted((a, b) => a - b));
  expect([(await kv.get("order"))?.string(), await kv.get("hits")]).toEqual(["3", null]);
  await graft.locks.request("lock", () => undefined);
}

describe.skipIf(releasedMissing)(`commands of feature level 3${releasedSkipNote}`, { timeout: 180_000 }, () => {
  beforeAll(() => distOf("0.2.0"), 180_000);

  test("are refused by name and never executed until the last node of version 0.2.0 is upgraded", async () => {
    const cluster = await MixedCluster.open();
    await Promise.all(IDS.map((id) => cluster.start(id, id === "c" ? "0.2.0" : "current")));
    await cluster.makeLeader("c");
    const [graft, old] = [await cluster.connect(), await cluster.connect({}, "0.2.0")];
    await eventually(() => graft.limits.get());
    await expectRefusals(graft, "c", "the leader");
    const impatient = await cluster.connect({ namespace: "shop", callTimeoutMs: 300 });
    await expect(impatient.kv.put("order", "shop")).rejects.toMatchObject({
      code: "NO_LEADER",
      message: expect.stringContaining("version 0.2 or older"),
    });

    await cluster.makeLeader("a");
    await expectRefusals(graft, "c");
    const shop = await cluster.connect({ namespace: "shop" });
    await expect(shop.kv.put("order", "shop")).rejects.toMatchObject({
      code: "FEATURE_NOT_ENABLED",
      values: { nodes: "c" },
    });

    await cluster.restartAs("c", "current");
    await cluster.atNewestLevel(IDS);
    expect(await graft.kv.increment("hits")).toBe(1);
    expect((await old.kv.list()).items.map((entry) => `${entry.key} ${entry.string()}`)).toEqual(["hits 1", "order 3"]);
    await expect(shop.kv.put("order", "shop")).rejects.toMatchObject({ code: "UNKNOWN_NAMESPACE" });
    await eventually(async () => {
      const [first, ...others] = await Promise.all(IDS.map((id) => cluster.node(id).call("stateHash")));
      expect(others).toEqual([first, first]);
    });
    expect(cluster.failures).toEqual([]);
  });
});
