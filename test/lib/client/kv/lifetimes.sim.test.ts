/** What `update` and `increment` make of a key's TTL and lease, at feature level 4 and below. */
import { describe, expect, test } from "vitest";
import { z } from "zod";
import type { Kv } from "../../../../src/lib/client/kv/kv.ts";
import type { UpdateOptions } from "../../../../src/lib/client/kv/update-options.ts";
import { DEFAULT_TIMING, featureLevelOf } from "../../../../src/lib/raft/core/types.ts";
import { present, Simulation, simulated, TTL_MS } from "../simulated.ts";

const BOTH = { ttlMs: 600_000, ephemeral: true };
const same = () => "1";

async function lifetimeOf(kv: Kv, key = "k"): Promise<string> {
  const entry = await kv.getWithTtl(key, "linearizable");
  if (entry === null) return "absent";
  const parts = [entry.ttlMs > 0 && `${Math.ceil(entry.ttlMs / 60_000)} min`, entry.ephemeral && "lease"];
  return parts.filter(Boolean).join(", ") || "permanent";
}

describe("at feature level 4", () => {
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

/** Runs `body` on a cluster whose nodes all agree only to feature level 3. */
const atLevel3 = (body: (sim: Simulation) => Promise<void>) => async () => {
  const sim = new Simulation("cluster of 3, election timeout 2s..3s, heartbeat 100ms", 1);
  const { environment } = sim;
  await environment.form(3);
  let isOver = false;
  const outcome = sim.leader().then(() => body(sim));
  void Promise.allSettled([outcome]).then(() => {
    isOver = true;
  });
  await environment.pass(600_000, () => isOver);
  expect([isOver, environment.violations]).toEqual([true, []]);
  await outcome;
};

function restartForLevel4(sim: Simulation): void {
  for (const node of sim.nodes) node.preferFeatureLevel(4);
  sim.stopAll()();
}

describe("at feature level 3", () => {
  test(
    "an update makes a key permanent, and an increment leaves a counter so, also when the log is replayed at level 4",
    atLevel3(async (sim) => {
      const { kv } = sim.client();
      await kv.put("k", "0", BOTH);
      await kv.update("k", same);
      await kv.put("counter", "0");
      await kv.increment("counter", 1, { ttlMs: 60_000 });
      const lifetimes = () => Promise.all([lifetimeOf(kv), lifetimeOf(kv, "counter")]);
      expect(await lifetimes()).toEqual(["permanent", "permanent"]);
      restartForLevel4(sim);
      await sim.until(() => featureLevelOf(sim.environment.cluster.configuration()) === 4);
      expect(await lifetimes()).toEqual(["permanent", "permanent"]);
      await sim.expectEqualStates();
    }),
  );

  test(
    "a call that reaches the leader while the level is about to rise waits for the raise, and keeps its rule",
    atLevel3(async (sim) => {
      const { kv } = sim.client();
      await kv.put("k", "0");
      // The leader cannot raise the level before it has heard from this node, and waits a moment for that.
      const late = present(sim.nodes[0]);
      const heal = sim.isolate(late.id);
      restartForLevel4(sim);
      const incremented = kv.increment("k", 1, { ttlMs: 60_000 });
      await sim.leader();
      await sim.sleep(20);
      expect((await sim.client().kv.get("k"))?.string()).toBe("0");
      heal();
      await incremented;
      expect(await lifetimeOf(kv)).toBe("1 min");
    }),
  );

  test(
    "a member that stays silent delays such a call by much less than an election timeout",
    atLevel3(async (sim) => {
      const { kv } = sim.client();
      await kv.put("k", "0");
      sim.isolate(present(sim.nodes[0]).id);
      restartForLevel4(sim);
      await sim.leader();
      const startMs = sim.now;
      await kv.increment("k", 1, { ttlMs: 60_000 });
      expect(sim.now - startMs).toBeLessThan(DEFAULT_TIMING.electionTimeoutMinMs);
    }),
  );
});
