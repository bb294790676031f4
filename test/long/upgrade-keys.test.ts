/** The calls on keys that version 0.2.0 lacks, while a cluster of that version is upgraded. */
import { beforeAll, describe, expect, test } from "vitest";
import type { Graft } from "../../src/index.ts";
import { distOf, releasedMissing, releasedSkipNote } from "./released.ts";
import { eventually, MixedCluster } from "./upgrade-cluster.ts";

const IDS = ["a", "b", "c"];
const NUMBER = {
  "~standard": {
    validate: (value: unknown) => (typeof value === "number" ? { value } : { issues: [{ message: "no number" }] }),
  },
};

/** The write behind each refused call must not be held up by it. */
async function expectRefusedByName({ kv }: Graft): Promise<void> {
  const calls = { increment: kv.increment("n"), deletePrefix: kv.deletePrefix("n"), count: kv.count() };
  const refusals = Object.entries(calls).map(([name, call]) =>
    expect(call).rejects.toMatchObject({ code: "FEATURE_NOT_ENABLED", values: { call: `kv.${name}` } }),
  );
  await Promise.all([...refusals, kv.put("behind", "")]);
}

describe.skipIf(releasedMissing)(`an upgrade from version 0.2.0${releasedSkipNote}`, { timeout: 180_000 }, () => {
  beforeAll(() => distOf("0.2.0"), 180_000);

  test("serves updates, JSON keys and mirrors throughout, and refuses the calls of level 3 by name until it is complete", async () => {
    const cluster = await MixedCluster.open();
    await Promise.all(IDS.map((id) => cluster.start(id, "0.2.0")));
    const [graft, old] = [await cluster.connect(), await cluster.connect({}, "0.2.0")];
    const { kv } = graft;
    // The other keys of the prefix fill more than one page of an old leader's reset.
    await eventually(() => kv.put("n", "0", { ttlMs: 3_600_000 }));
    await Promise.all(["n1", "n2"].map((key) => kv.put(key, new Uint8Array(200_000))));
    expect((await kv.getWithTtl("n", "linearizable"))?.ttlMs).toBe(0);
    const numbers = kv.json("", NUMBER);
    const mirror = await numbers.mirror({ key: "n" });
    const expectServed = async (): Promise<void> => {
      const startMs = performance.now();
      await kv.put("n3", "not a number");
      const entry = await numbers.update("n", (last) => (last?.value ?? 0) + 1);
      // Under a stream of changes no answer is empty, and the age must still fall.
      await eventually(async () => {
        await kv.put("n3", "not a number");
        expect([[...mirror], mirror.invalid.size]).toEqual([[["n", entry]], 0]);
        expect(mirror.ageMs).toBeLessThan(performance.now() - startMs);
      });
    };

    const steps = [
      () => cluster.makeLeader("c"),
      () =>
        cluster
          .restartAs("a", "current")
          .then(() => cluster.restartAs("b", "current"))
          .then(() => cluster.makeLeader("c")),
      () => cluster.makeLeader("a"),
    ];
    for (const step of steps) {
      await step();
      await Promise.all([expectServed(), expectRefusedByName(graft)]);
    }
    await cluster.restartAs("c", "current");
    await cluster.atNewestLevel(IDS);
    await expectServed();

    const watch = old.kv.watch({ prefix: "n" });
    await watch.next();
    expect(await kv.increment("n", 10)).toBe(14);
    expect((await old.kv.get("n"))?.string()).toBe("14");
    expect((await watch.next()).value).toMatchObject({ changes: [{ type: "put", key: "n" }] });
    expect([await kv.count({ prefix: "n" }), await kv.deletePrefix("n")]).toEqual([4, 4]);
    expect((await watch.next()).value).toMatchObject({ changes: Array(4).fill({ type: "delete", cause: "deleted" }) });
    expect(cluster.failures).toEqual([]);
  });
});
