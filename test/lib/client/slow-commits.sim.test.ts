/** A client distinguishes slow commits from a slow connection. */
import { expect, test } from "vitest";
import { newHostLink } from "../../../src/lab/simulator/environment/host-link.ts";
import { times } from "../../../src/lab/workload/greedy/load-client.ts";
import { hold, simulated } from "./simulated.ts";

test.each([1200, 3000, 4500])(
  "when disk syncs slow down to %i ms, a client's steady writes soon complete within two syncs each, and are not resent",
  (syncMs) =>
    simulated(async (sim) => {
      const client = sim.client();
      const writeFor = async (syncs: number) => {
        const waits: Promise<number>[] = [];
        for (let count = 0; count < 12 * syncs; count++) {
          const startMs = sim.now;
          waits.push(
            client.kv.put("k", new Uint8Array(500)).then(
              () => sim.now - startMs,
              () => Number.POSITIVE_INFINITY,
            ),
          );
          await sim.sleep(syncMs / 12);
        }
        return waits;
      };
      await writeFor(1);
      for (const { disk } of sim.nodes) disk.slowMs = syncMs;
      await writeFor(10);
      const sentBefore = client.traffic.sent;
      const waits = await Promise.all(await writeFor(5));
      expect(Math.max(...waits)).toBeLessThan(2.1 * syncMs);
      expect(client.traffic.sent - sentBefore).toBeLessThan(600 * waits.length);
    }, "cluster of 1")(),
);

test(
  "clients that saturate a shared link keep its queue short enough that another client on that link keeps its lock",
  simulated(async (sim) => {
    const hostLink = newHostLink(100_000);
    const holder = hold(sim.client({ hostLink }), "import");
    await sim.until(() => holder.grant);
    const write = async (at: number) => {
      await sim.sleep(1500 * at);
      const { kv } = sim.client({ hostLink });
      await Promise.all(times(150, () => kv.put("k", new Uint8Array(4000))));
    };
    await Promise.all(times(5, write));
    holder.release();
    expect(await holder.outcome).toBe("released");
  }, "cluster of 1"),
);
