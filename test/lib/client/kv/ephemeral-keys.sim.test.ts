/** Which conditional writes make a client give up an ephemeral key. */
import { describe, expect, test } from "vitest";
import type { Kv } from "../../../../src/lib/client/kv/kv.ts";
import { type Client, type Simulation, simulated, TTL_MS } from "../simulated.ts";

type Write = (kv: Kv, revision: number) => Promise<unknown>;

const ANYTHING = { "~standard": { validate: (value: unknown) => ({ value }) } };

const DELETES: [string, Write][] = [
  ["delete with a revision", (kv, revision) => kv.delete("key", { revision })],
  ["compareAndDelete", (kv) => kv.compareAndDelete("key", { type: "value", value: "mine" })],
  ["delete of kv.json", (kv, revision) => kv.json("k", ANYTHING).delete("ey", { revision })],
];

const FAILED_WRITES: [string, Write][] = [
  ["compareAndSet", (kv, revision) => kv.compareAndSet("key", { type: "revision", revision }, "new")],
  ["transact", (kv, revision) => kv.transact({ expect: [{ key: "key", revision }], write: [{ delete: "key" }] })],
  ["an aborted delete", (kv, revision) => kv.delete("key", { revision, signal: AbortSignal.abort() }).catch(() => {})],
];

/** Ends the client's lease, and returns whether the client then writes its key again. */
async function returnsAfterLeaseEnd(sim: Simulation, client: Client): Promise<boolean> {
  client.host.pause();
  await sim.sleep(2 * TTL_MS);
  client.host.resume();
  await sim.sleep(TTL_MS);
  return (await client.kv.get("key")) !== null;
}

test(
  "a key stays away if a conditional delete finds it absent at the end of an outage",
  simulated(async (sim) => {
    const client = sim.client({ callTimeoutMs: 20_000 });
    const revision = await client.kv.put("key", "mine", { ephemeral: true });
    await client.kv.put("other", "mine", { ephemeral: true });
    const heal = sim.isolate(client.name);
    await sim.sleep(2 * TTL_MS);
    const deleted = client.kv.delete("key", { revision });
    heal();
    expect(await deleted).toBeNull();
    await sim.sleep(5 * TTL_MS);
    expect((await client.kv.listKeys()).items).toMatchObject([{ key: "other" }]);
  }, "cluster of 1"),
);

describe.each([
  ["without a claim", (client: Client, write: (kv: Kv) => Promise<unknown>) => write(client.kv)],
  [
    "under a lock",
    (client: Client, write: (kv: Kv) => Promise<unknown>) => client.locks.request("a", ({ kv }) => write(kv)),
  ],
])("%s,", (_, run) => {
  /** `change` is what another client does to the key before `write`. */
  const expectReturn = (change: (kv: Kv) => Promise<unknown>, write: Write, returns: boolean) =>
    simulated(async (sim) => {
      const client = sim.client();
      const other = sim.client();
      const revision = await client.kv.put("key", "mine", { ephemeral: true });
      await change(other.kv);
      await run(client, (kv) => write(kv, revision));
      await other.kv.delete("key");
      expect(await returnsAfterLeaseEnd(sim, client)).toBe(returns);
    }, "cluster of 1")();

  test.each(DELETES)("%s that finds the key absent gives it up", (_, write) =>
    expectReturn((kv) => kv.delete("key"), write, false),
  );

  test.each(DELETES)("%s that finds another revision and value keeps the key alive", (_, write) =>
    expectReturn((kv) => kv.put("key", "theirs"), write, true),
  );

  test.each(FAILED_WRITES)("%s that fails while the key is absent keeps it alive", (_, write) =>
    expectReturn((kv) => kv.delete("key"), write, true),
  );
});
