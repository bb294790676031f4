/** The event `claimLost` names each ephemeral key that ends with the lease and is not written again. */
import { expect, test } from "vitest";
import type { Kv } from "../../../../src/lib/client/kv/kv.ts";
import { aborted, type Client, type Simulation, simulated, TTL_MS } from "../simulated.ts";

const ephemeral = true;
const register = (kv: Kv, key: string) => kv.compareAndSet(key, { type: "absent" }, "mine", { ephemeral });

function lostKeysOf(client: Client): string[] {
  const lost: string[] = [];
  client.on("claimLost", ({ kind, name, cause }) => kind === "key" && cause.code === "LOCK_LOST" && lost.push(name));
  return lost;
}

async function endLease(sim: Simulation, client: Client, meanwhile?: () => Promise<unknown>) {
  client.host.pause();
  await sim.sleep(2 * TTL_MS);
  await meanwhile?.();
  client.host.resume();
  await sim.sleep(5 * TTL_MS);
}

test(
  "each key that is not written again is reported once",
  simulated(async (sim) => {
    const client = sim.client();
    const { kv } = client;
    const lost = lostKeysOf(client);
    await register(kv, "compareAndSet");
    await register(kv, "compareAndSet"); // It fails, and changes nothing.
    await kv.transact({
      write: [
        { put: "transact", value: "", ephemeral },
        { put: "permanent", value: "" },
      ],
    });
    await kv.put("update", "", { ephemeral });
    await kv.update("update", () => "", { ephemeral });
    await kv.put("increment", "0", { ephemeral });
    await kv.increment("increment");
    await kv.put("ttl", "", { ephemeral, ttlMs: 600_000 });
    await client.locks.request("lock", (lock) => lock.kv.put("claim", "", { ephemeral }));
    await kv.put("plain", "", { ephemeral });
    await endLease(sim, client);
    await endLease(sim, client);
    expect(lost.sort()).toEqual(["claim", "compareAndSet", "increment", "transact", "ttl", "update"]);
    expect(client.stats().claimsLost).toBe(6);
  }, "cluster of 1"),
);

test(
  "no key is reported that the client has given up or never got, that has expired, or that is the library's own",
  simulated(async (sim) => {
    const client = sim.client();
    const { kv } = client;
    const lost = lostKeysOf(client);
    void client.shards("group", 1).run(({ signal }) => aborted(signal));
    await kv.put("taken", "");
    await Promise.all(["deleted", "permanent", "prefix/a", "plain", "taken"].map((key) => register(kv, key)));
    await Promise.all([kv.delete("deleted"), kv.put("permanent", ""), kv.deletePrefix("prefix/")]);
    await Promise.all([register(kv, "at once"), kv.delete("at once"), kv.put("plain", "", { ephemeral })]);
    await kv.put("expired", "", { ephemeral, ttlMs: 100 });
    await sim.sleep(3000);
    await endLease(sim, client);
    await register(kv, "closed");
    await client.close();
    expect(lost).toEqual([]);
  }, "cluster of 1"),
);

test(
  "a key from a plain put is reported if another client has taken it, and not if the client has put it again itself",
  simulated(async (sim) => {
    const client = sim.client();
    const lost = lostKeysOf(client);
    for (const key of ["taken", "same", "own"]) await client.kv.put(key, "mine", { ephemeral });
    await register(client.kv, "trigger");
    client.on("claimLost", ({ name }) => name === "trigger" && client.kv.put("own", "new", { ephemeral }));
    await endLease(sim, client, () => {
      const { kv } = sim.client();
      return Promise.all([kv.put("taken", "theirs"), kv.put("same", "mine", { ephemeral })]);
    });
    expect(lost).toEqual(["trigger", "taken", "same"]);
  }, "cluster of 1"),
);

test(
  "a key that a limit keeps from being written again is reported once, and comes back when there is room",
  simulated(async (sim) => {
    const client = sim.client();
    const other = sim.client();
    const lost = lostKeysOf(client);
    for (const key of ["a", "b"]) await client.kv.put(key, "", { ephemeral });
    await endLease(sim, client, () => other.limits.set({ ephemeralKeys: 1 }));
    expect(lost).toEqual(["b"]);
    await other.limits.set({ ephemeralKeys: 2 });
    await sim.sleep(6000);
    expect(await other.kv.count()).toBe(2);
  }, "cluster of 1"),
);
