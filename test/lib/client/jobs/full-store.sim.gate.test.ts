/** Schedules in a store that is beyond its quota. */
import { expect, test } from "vitest";
import { simulated } from "../simulated.ts";
import { BEGAN_MS, EVERY_2_S, KEY, replica, untilSecond } from "./schedule-replicas.ts";

test(
  "when the store is over its quota, an existing schedule still runs and records its failures, while other large writes are refused",
  simulated(async (sim) => {
    const { kv, limits } = sim.client();
    const a = replica(sim, EVERY_2_S, () => {
      if (sim.now > 5000 && sim.now < 9000) throw new Error('磁盘"已满"'.repeat(100));
    });
    await untilSecond(sim, 3);
    await limits.set({ storeBytes: 10 });
    const { usedBytes } = await limits.get();
    await untilSecond(sim, 9);
    expect((await a.schedule.status()).lastRun).toMatchObject({
      outcome: "failed",
      error: expect.stringContaining("磁盘"),
    });
    await untilSecond(sim, 13);
    expect(a.ticks).toEqual([2, 4, 6, 8, 10, 12]);
    expect((await limits.get()).usedBytes).toBeLessThanOrEqual(usedBytes);
    for (const key of [KEY, `${KEY}-2`])
      await expect(kv.put(key, "x".repeat(2000))).rejects.toMatchObject({ code: "LIMIT_EXCEEDED" });
  }),
);

test(
  "a schedule's history stops growing while the store is more than half full: each new run replaces the oldest",
  simulated(async (sim) => {
    const { client, schedule } = replica(sim, { everyMs: 1000 });
    const seconds = async () => (await schedule.history()).map(({ dueAt }) => (dueAt.getTime() - BEGAN_MS) / 1000);
    await untilSecond(sim, 4.5);
    const before = await seconds();
    await client.limits.set({ storeBytes: 2 * (await client.limits.get()).usedBytes - 100 });
    await untilSecond(sim, 9.5);
    expect(await seconds()).toEqual(before.map((second) => second + 5));
    await client.limits.set({ storeBytes: 0 });
    await untilSecond(sim, 11.5);
    expect(await seconds()).toHaveLength(before.length + 2);
  }),
);

test(
  "300 new schedules that a full store refuses do not delay the ticks of an existing schedule",
  simulated(async (sim) => {
    const { client, ticks } = replica(sim, EVERY_2_S);
    await untilSecond(sim, 3);
    await client.limits.set({ storeBytes: 10 });
    for (let at = 0; at < 300; at++) void client.schedule(`${at}`, EVERY_2_S).run(() => {});
    await untilSecond(sim, 5);
    expect(ticks).toEqual([2, 4]);
  }, "cluster of 1"),
);
