/** The options of conditional writes. Each is honoured, or the call is refused and changes nothing. */
import { describe, expect, test } from "vitest";
import type { Kv } from "../../../../src/lib/client/kv/kv.ts";
import type { KvCondition } from "../../../../src/lib/client/kv/transactions.ts";
import { type Client, present, simulated } from "../simulated.ts";

const ABSENT = { type: "absent" } as const;

describe.each<[string, (client: Client, use: (kv: Kv) => Promise<void>) => Promise<void>]>([
  ["the client's kv", (client, use) => use(client.kv)],
  ["the kv of a lock", (client, use) => client.locks.request("job", ({ kv }) => use(kv))],
])("through %s", (_, withKv) => {
  test(
    "compareAndSet honours ttlMs and ephemeral: the key is deleted after the TTL, or when its client closes",
    simulated(async (sim) => {
      const client = sim.client();
      const other = sim.client();
      const keys = async () => (await other.kv.listKeys()).items.map(({ key }) => key);
      await withKv(client, async (kv) => {
        const { revision } = await kv.compareAndSet("ttl", ABSENT, "first", { ttlMs: 1000 });
        expect(await kv.compareAndSet("ttl", ABSENT, "second", { ttlMs: 60_000 })).toEqual({ done: false, revision });
        await kv.compareAndSet("ephemeral", ABSENT, "x", { ephemeral: true });
        await kv.compareAndSet("permanent", ABSENT, "x", {});
      });
      expect(await keys()).toEqual(["ephemeral", "permanent", "ttl"]);
      await sim.sleep(2000);
      expect(await keys()).toEqual(["ephemeral", "permanent"]);
      await client.close();
      expect(await keys()).toEqual(["permanent"]);
    }, "cluster of 1"),
  );

  test(
    "compareAndSet and compareAndDelete check a value or a revision, and report the key's revision",
    simulated(async (sim) => {
      await withKv(sim.client(), async (kv) => {
        for (const options of [{}, { ttlMs: 60_000 }])
          for (const type of ["value", "revision"] as const) {
            const expecting = (value: string, revision: number) =>
              type === "value" ? { type, value } : { type, revision };
            const first = await kv.put("key", "1");
            const old = expecting("1", first);
            const written = await kv.compareAndSet("key", old, "2", options);
            const { revision } = present(await kv.get("key"));
            expect(written).toEqual({ done: true, revision });
            expect(await kv.compareAndSet("key", old, "3", options)).toEqual({ done: false, revision });
            expect(await kv.compareAndDelete("key", old)).toEqual({ done: false, revision });
            expect(await kv.compareAndDelete("key", expecting("2", revision))).toEqual({ done: true, revision });
            expect(await kv.compareAndSet("key", old, "3", options)).toEqual({ done: false, revision: null });
          }
      });
    }, "cluster of 1"),
  );

  test(
    "a transaction writes only if all of its conditions hold, and each of its puts has its own ttlMs or ephemeral setting",
    simulated(async (sim) => {
      const client = sim.client();
      const other = sim.client();
      const keys = async () => (await other.kv.listKeys()).items.map(({ key }) => key);
      await withKv(client, async (kv) => {
        const revision = await kv.put("old", "1");
        const write = [
          { delete: "old" },
          { put: "ephemeral", value: "x", ephemeral: true },
          { put: "permanent", value: "x" },
          { put: "ttl", value: "x", ttlMs: 1000 },
        ];
        const holding: KvCondition[] = [
          { key: "old", value: "1" },
          { key: "old", revision },
          { key: "ttl", absent: true },
        ];
        for (const failing of [{ value: "2" }, { revision: revision + 1 }, { absent: true }] as const)
          expect((await kv.transact({ expect: [...holding, { key: "old", ...failing }], write })).done).toBe(false);
        expect(await keys()).toEqual(["old"]);
        const outcome = await kv.transact({ expect: holding, write });
        expect(outcome).toEqual({ done: true, revision: (await kv.get("permanent"))?.revision });
      });
      expect(await keys()).toEqual(["ephemeral", "permanent", "ttl"]);
      await sim.sleep(2000);
      expect(await keys()).toEqual(["ephemeral", "permanent"]);
      await client.close();
      expect(await keys()).toEqual(["permanent"]);
    }, "cluster of 1"),
  );

  test(
    "delete with a revision deletes the key only if the key is at that revision",
    simulated(async (sim) => {
      await withKv(sim.client(), async (kv) => {
        const old = await kv.put("key", "1");
        const current = await kv.put("key", "2");
        expect(await kv.delete("key", { revision: old })).toBeNull();
        expect(await kv.delete("key", { revision: current })).toBe(current);
        expect([await kv.get("key"), await kv.delete("key", { revision: current })]).toEqual([null, null]);
      });
    }, "cluster of 1"),
  );

  test(
    "a read or a write with an unknown option is refused, and changes nothing",
    simulated(async (sim) => {
      await withKv(sim.client(), async (kv) => {
        const revision = await kv.put("key", "1");
        const expectation = { type: "revision", revision };
        const calls: [keyof Kv, unknown[], string][] = [
          ["compareAndSet", ["key", expectation, "2", { ttl: 5 }], "ttl"],
          ["compareAndSet", ["key", { ...expectation, ttlMs: 5 }, "2"], "ttlMs"],
          ["delete", ["key", { version: 1 }], "version"],
          ["compareAndDelete", ["key", expectation, { prefix: true }], "prefix"],
          ["transact", [{ write: [{ put: "key", value: "2" }] }, { ttlMs: 5 }], "ttlMs"],
          ["list", [{ prefx: "mine/" }], "prefx"],
          ["listKeys", ["k", { reverse: true }], "reverse"],
        ];
        for (const [method, args, value] of calls)
          await expect(Reflect.apply(kv[method], kv, args)).rejects.toMatchObject({
            code: "INVALID_OPTION",
            values: { value },
          });
        expect((await kv.get("key"))?.revision).toBe(revision);
      });
    }, "cluster of 1"),
  );
});

test(
  "kv.list honours a limit in its second argument when the first argument is undefined or an object",
  simulated(async (sim) => {
    const { kv } = sim.client();
    for (const key of ["a", "b1", "b2"]) await kv.put(key, "x");
    expect((await kv.list(undefined, { limit: 1 })).next).toBe("a");
    expect((await kv.list({ prefix: "b" }, { limit: 1 })).next).toBe("b1");
  }, "cluster of 1"),
);
