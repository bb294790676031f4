/** What `update` and `increment` make of a key's TTL and lease. */
import { describe, expect, test } from "vitest";
import { z } from "zod";
import type { Kv } from "../../../../src/lib/client/kv/kv.ts";
import type { UpdateOptions } from "../../../../src/lib/client/kv/update-options.ts";
import { simulated, TTL_MS } from "../simulated.ts";

const BOTH = { ttlMs: 600_000, ephemeral: true };
const same = () => "1";

async function lifetimeOf(kv: Kv, key = "k"): Promise<string> {
  const entry = await kv.getWithTtl(key, "linearizable");
  if (entry === null) return "absent";
  const parts = [entry.ttlMs > 0 && `${Math.ceil(entry.ttlMs / 60_000)} min`, entry.ephemeral && "lease"];
  return parts.filter(Boolean).join(", ") || "permanent";
}

describe("the lifetime of a key", () => {
  test.each<[UpdateOptions, string]>([
    [{}, "10 min, lease"],
    [{ ttlMs: null }, "lease"],
    [{ ephemeral: false }, "10 min"],
    [{ ttlMs: null, ephemeral: false }, "permanent"],
    [{ ttlMs: 60_000 }, "1 min"],
    [{ ephemeral: true }, "lease"],
  ])("an update with %j leaves a key that had a TTL and a lease with: %s", (options, expected) =>
    simulated(async (sim) => {
      const client = sim.client();
      const updates = [
        () => client.kv.update("k", same, options),
        () => client.kv.json("", z.number()).update("k", () => 1, options),
        () => client.locks.request("lock", ({ kv }) => kv.update("k", same, options)),
      ];
      for (const update of updates) {
        await client.kv.put("k", "0", BOTH);
        await update();
        expect(await lifetimeOf(client.kv)).toBe(expected);
      }
    }, "cluster of 1")(),
  );

  test(
    "steady updates do not delay the expiry of a key, even across a restart of all nodes",
    simulated(async (sim) => {
      const { kv } = sim.client();
      await kv.put("k", "0", { ttlMs: 3000 });
      await kv.update("k", same);
      sim.stopAll()();
      await sim.leader();
      const endMs = sim.now + 3500;
      let hasExpired = false;
      for (; !hasExpired && sim.now < endMs; await sim.sleep(20))
        await kv.update("k", (entry) => {
          hasExpired = entry === null;
          return "1";
        });
      expect([hasExpired, await lifetimeOf(kv)]).toEqual([true, "permanent"]);
      await sim.expectEqualStates();
    }),
  );

  test(
    "a key that another client has updated still ends with the lease of its owner",
    simulated(async (sim) => {
      const owner = sim.client();
      const { kv } = sim.client();
      await owner.kv.put("k", "0", { ephemeral: true });
      await kv.update("k", same);
      await owner.close();
      expect(await lifetimeOf(kv)).toBe("absent");
    }, "cluster of 1"),
  );

  test(
    "the loss of an updated key is reported if the key had kept its lease",
    simulated(async (sim) => {
      const client = sim.client();
      const lost: string[] = [];
      client.on("claimLost", ({ name }) => lost.push(name));
      for (const key of ["kept", "freed"]) await client.kv.put(key, "0", { ephemeral: true });
      await client.kv.put("ttlEnded", "0", { ephemeral: true, ttlMs: 500 });
      await client.kv.update("kept", same);
      await client.kv.update("freed", same, { ephemeral: false });
      await client.kv.update("ttlEnded", same, { ttlMs: null });
      client.host.pause();
      await sim.sleep(2 * TTL_MS);
      client.host.resume();
      await sim.sleep(5 * TTL_MS);
      expect(lost.sort()).toEqual(["kept", "ttlEnded"]);
    }, "cluster of 1"),
  );

  test(
    "an increment gives its TTL only to a counter that has neither a TTL nor a lease",
    simulated(async (sim) => {
      const { kv } = sim.client();
      await kv.put("permanent", "1");
      await kv.put("ttl", "1", { ttlMs: 600_000 });
      await kv.put("lease", "1", { ephemeral: true });
      const keys = ["absent", "permanent", "ttl", "lease"];
      expect(await Promise.all(keys.map((key) => kv.increment(key, 1, { ttlMs: 60_000 })))).toEqual([1, 2, 2, 2]);
      expect(await Promise.all(keys.map((key) => lifetimeOf(kv, key)))).toEqual(["1 min", "1 min", "10 min", "lease"]);
    }, "cluster of 1"),
  );
});
