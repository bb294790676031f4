/** The calls on keys that version 0.2.0 lacks, while a cluster of that version is upgraded. The keys begin with "n". */
import { expect } from "vitest";
import type { Graft } from "../../src/index.ts";
import { eventually } from "../support/eventually.ts";
import type { UpgradeChecks } from "./upgrade-cluster.ts";

const NUMBER = {
  "~standard": {
    validate: (value: unknown) => (typeof value === "number" ? { value } : { issues: [{ message: "no number" }] }),
  },
};

/**
 * Updates, JSON keys and mirrors are served throughout. Afterwards the released client sees the
 * effects of the new calls.
 */
export async function keyChecks({ kv }: Graft, old: Graft): Promise<UpgradeChecks> {
  // The other keys of the prefix fill more than one page of an old leader's reset.
  await eventually(() => kv.put("n", "0", { ttlMs: 3_600_000 }));
  await Promise.all(["n1", "n2"].map((key) => kv.put(key, new Uint8Array(200_000))));
  expect((await kv.getWithTtl("n", "linearizable"))?.ttlMs).toBe(0);
  const [listed] = (await kv.listWithTtl({ prefix: "n", after: "", consistency: "linearizable" })).items;
  expect([listed?.key, listed?.ttlMs]).toEqual(["n", undefined]);
  const numbers = kv.json("", NUMBER);
  const mirror = await numbers.mirror({ key: "n" });
  let updates = 0;
  const expectServed = async (): Promise<void> => {
    const startMs = performance.now();
    await kv.put("n3", "not a number");
    const entry = await numbers.update("n", (last) => (last?.value ?? 0) + 1);
    updates += 1;
    // Under a stream of changes no answer is empty, and the age must still fall.
    await eventually(async () => {
      await kv.put("n3", "not a number");
      expect([[...mirror], mirror.invalid.size]).toEqual([[["n", entry]], 0]);
      expect(mirror.ageMs).toBeLessThan(performance.now() - startMs);
    });
  };
  await expectServed();

  const afterwards = async (): Promise<void> => {
    await expectServed();
    const watch = old.kv.watch({ prefix: "n" });
    await watch.next();
    expect(await kv.increment("n", 10)).toBe(updates + 10);
    expect((await old.kv.get("n"))?.string()).toBe(String(updates + 10));
    expect((await watch.next()).value).toMatchObject({ changes: [{ type: "put", key: "n" }] });
    expect([await kv.count({ prefix: "n" }), await kv.deletePrefix("n")]).toEqual([4, 4]);
    expect((await watch.next()).value).toMatchObject({ changes: Array(4).fill({ type: "delete", cause: "deleted" }) });
  };
  return { whileMixed: expectServed, afterwards };
}
