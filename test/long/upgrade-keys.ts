/**
 * Checks the key-value calls that release 0.2.0 lacks, while a cluster of that release is upgraded. All keys here begin
 * with "n".
 */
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
 * Checks that `update`, JSON keys and mirrors work throughout the upgrade. Afterwards the client of release 0.2.0 must
 * see the effects of `increment` and `deletePrefix`.
 */
export async function keyChecks({ kv }: Graft, old: Graft): Promise<UpgradeChecks> {
  // The mirror below follows only the key "n". The large keys "n1" and "n2" share its prefix, so that an old leader
  // needs more than one page to send the mirror's initial state.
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
    // The mirror's `ageMs` must be refreshed even while other keys change so often that no watch response is empty.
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
