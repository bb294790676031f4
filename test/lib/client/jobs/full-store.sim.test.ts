/** Schedules in a store that is beyond its quota. */
import { expect, test } from "vitest";
import { simulated } from "../simulated.ts";
import { EVERY_2_S, KEY, replica, untilSecond } from "./schedule-replicas.ts";

test(
  "an existing schedule runs and records its failures in a full store, which still refuses to grow under _graft/",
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
