/** `increment`, `update`, `deletePrefix` and `count`, on a simulated cluster. */
import { expect, test } from "vitest";
import type { StoredEntry } from "../../../../src/lib/client/values/kv-entry.ts";
import { type Client, hold, present, simulated, TTL_MS } from "../simulated.ts";

const plusOne = (entry: StoredEntry | null): string => String(Number(entry?.string() ?? 0) + 1);
const textOf = async ({ kv }: Client, key: string) => (await kv.get(key))?.string();

async function fill({ kv }: Client, count: number): Promise<void> {
  for (let first = 0; first < count; first += 100)
    await kv.transact({ write: Array.from({ length: 100 }, (_, at) => ({ put: `p/${first + at}`, value: "" })) });
}

test(
  "fifty concurrent increments take one log entry each, and return fifty different numbers",
  simulated(async (sim) => {
    const { kv } = sim.client();
    await kv.increment("hits", 0);
    const before = sim.committed;
    const numbers = await Promise.all(Array.from({ length: 50 }, () => kv.increment("hits")));
    expect(numbers).toEqual(Array.from({ length: 50 }, (_, at) => at + 1));
    expect(sim.committed - before).toBe(50);
  }),
);

test(
  "an increment whose answers are lost, and whose leader dies, counts once",
  simulated(async (sim) => {
    const client = sim.client({ callTimeoutMs: 60_000 });
    await client.kv.increment("hits");
    const heal = sim.cut(null, client.name);
    const sum = client.kv.increment("hits", 10);
    await sim.sleep(2500);
    await sim.replaceLeader();
    heal();
    expect([await sum, await textOf(client, "hits")]).toEqual([11, "11"]);
  }),
);

test(
  "increment fails with INVALID_VALUE on a key that holds no whole number, and with INVALID_OPTION for a fractional amount",
  simulated(async (sim) => {
    const { kv } = sim.client();
    await kv.put("name", "alice");
    await expect(kv.increment("name")).rejects.toMatchObject({
      code: "INVALID_VALUE",
      message: expect.stringContaining("name: it or the sum is not a whole number"),
      values: { key: "name" },
    });
    await expect(kv.increment("n", 0.5)).rejects.toMatchObject({ code: "INVALID_OPTION", values: { option: "by" } });
  }),
);

test(
  "getWithTtl reports a remaining TTL that falls with real time, even while the cluster is idle",
  simulated(async (sim) => {
    const { kv } = sim.client();
    await sim.sleep(60_000);
    await Promise.all([kv.increment("rate", 1, { ttlMs: 8000 }), kv.put("plain", "")]);
    await sim.sleep(5000);
    const ttlMs = (await kv.getWithTtl("rate", "linearizable"))?.ttlMs;
    expect(ttlMs).toBeGreaterThan(2800);
    expect(ttlMs).toBeLessThan(3300);
    expect(await kv.getWithTtl("plain", "stale")).toMatchObject({ ttlMs: 0 });
  }),
);

test(
  "fifty concurrent updates of one key all take effect, with under a third of the attempts that retrying immediately would need",
  simulated(async (sim) => {
    const clients = Array.from({ length: 5 }, () => sim.client());
    let attempts = 0;
    const compute = (entry: StoredEntry | null) => {
      attempts += 1;
      return plusOne(entry);
    };
    const updates = clients.flatMap(({ kv }) => Array.from({ length: 10 }, () => kv.update("n", compute)));
    const written = (await Promise.all(updates)).map((entry) => entry.json<number>());
    expect(written.sort((a, b) => a - b)).toEqual(Array.from({ length: 50 }, (_, at) => at + 1));
    expect(attempts).toBeLessThan(1275 / 3);
  }),
);

test(
  "an update writes with its ttlMs, and writes nothing if its function throws, returns no value or is aborted",
  simulated(async (sim) => {
    const client = sim.client();
    const { kv } = client;
    const entry = await kv.update("n", async (old) => plusOne(old), { ttlMs: 1000 });
    await expect(kv.update("n", () => Promise.reject("no"))).rejects.toBe("no");
    await expect(kv.update("n", () => undefined as never)).rejects.toMatchObject({ values: { option: "value" } });
    const stop = new AbortController();
    const hanging = () => new Promise<string>(() => stop.abort("stop"));
    await expect(kv.update("n", hanging, { signal: stop.signal })).rejects.toBe("stop");
    expect(await kv.get("n")).toEqual(entry);
    await sim.sleep(1500);
    expect(await kv.get("n")).toBeNull();
  }),
);

test(
  "an update that conflicts every time gives up with OVERLOADED",
  simulated(async (sim) => {
    const { kv } = sim.client();
    const compute = async () => String(await kv.put("n", "other"));
    await expect(kv.update("n", compute)).rejects.toMatchObject({ code: "OVERLOADED", values: { key: "n" } });
  }),
);

test(
  "kv.update fails with UNCERTAIN and does not write again when the answer to its write is lost",
  simulated(async (sim) => {
    const client = sim.client();
    await client.kv.put("n", "0");
    let heal = () => {};
    const updated = client.kv.update("n", (entry) => {
      heal = sim.cut(null, client.name);
      return plusOne(entry);
    });
    await expect(updated).rejects.toMatchObject({ code: "UNCERTAIN" });
    heal();
    expect(await textOf(client, "n")).toBe("1");
  }),
);

test(
  "deletePrefix deletes the keys that the client wrote before the call, keeps its later ones, and reports its progress",
  simulated(async (sim) => {
    const client = sim.client();
    const { kv } = client;
    await fill(client, 2100);
    const progress: number[] = [];
    const [, count] = await Promise.all([
      kv.put("p/before", ""),
      kv.deletePrefix("p/", { onProgress: (deleted) => progress.push(deleted) }),
      kv.put("p/later", ""),
    ]);
    expect([count, progress]).toEqual([2101, [1000, 2000, 2101]]);
    expect([await kv.count({ prefix: "p/" }), await kv.deletePrefix("none/")]).toEqual([1, 0]);
    await expect(kv.deletePrefix("")).rejects.toMatchObject({ code: "INVALID_OPTION", values: { option: "prefix" } });
    await sim.expectEqualStates();
  }),
);

test(
  "deletePrefix rejects with UNCERTAIN if it is aborted after its first step has deleted some of the keys",
  simulated(async (sim) => {
    const client = sim.client();
    await fill(client, 1100);
    const stop = new AbortController();
    const deleted = client.kv.deletePrefix("p/", { signal: stop.signal, onProgress: () => stop.abort("stop") });
    await expect(deleted).rejects.toMatchObject({ code: "UNCERTAIN", cause: "stop", values: { deleted: 1000 } });
    expect(await client.kv.count()).toBe(100);
  }),
);

test(
  "when a client recreates its ephemeral keys after its lease has expired, it omits those changed by increment, update or deletePrefix",
  simulated(async (sim) => {
    const client = sim.client();
    const { kv } = client;
    for (const key of ["counted", "updated", "gone/a", "kept", "text"])
      await kv.put(key, key === "text" ? "x" : "1", { ephemeral: true });
    await Promise.all([kv.increment("counted"), kv.update("updated", plusOne, { ephemeral: true })]);
    await Promise.all([kv.deletePrefix("gone/"), kv.increment("text").catch(() => undefined)]);
    const heal = sim.isolate(client.name);
    await sim.sleep(2 * TTL_MS);
    heal();
    await sim.sleep(10 * TTL_MS);
    expect((await kv.listKeys()).items.map(({ key }) => key)).toEqual(["kept", "text"]);
  }),
);

test(
  "increment, deletePrefix, update and a JSON put under a lock get LOCK_LOST if the lock is lost before they reach the cluster",
  simulated(async (sim) => {
    const client = sim.client();
    await client.kv.put("n", "1");
    const anything = { "~standard": { validate: (value: unknown) => ({ value }) } };
    const calls: ((kv: Client["kv"]) => Promise<unknown>)[] = [
      (kv) => kv.increment("n"),
      (kv) => kv.deletePrefix("n"),
      (kv) => kv.update("n", plusOne),
      (kv) => kv.json("", anything).put("n", 5),
    ];
    for (const call of calls) {
      const owner = sim.client({ callTimeoutMs: 60_000 });
      const holder = hold(owner, "lock");
      await sim.until(() => holder.grant);
      const heal = sim.cut(owner.name, null);
      const refused = expect(call(present(holder.grant).kv)).rejects.toMatchObject({ code: "LOCK_LOST" });
      await sim.sleep(2 * TTL_MS);
      heal();
      await refused;
    }
    expect(await textOf(client, "n")).toBe("1");
  }),
);

test(
  "count and list cover only their prefix, and a page has 1000 keys by default",
  simulated(async (sim) => {
    const client = sim.client();
    const { kv } = client;
    await fill(client, 1100);
    const revision = await kv.put("q", "");
    expect([await kv.count({ prefix: "p/" }), await kv.count()]).toEqual([1100, 1101]);
    const first = await kv.listKeys("p/", { after: null });
    const second = await kv.list("p/", { after: present(first.next) });
    expect([first.items.length, second.items.length, second.next]).toEqual([1000, 100, null]);
    expect([first.revision, second.revision]).toEqual([revision, revision]);
  }, "cluster of 1"),
);

test(
  "a leader without a majority answers reads with consistency stale, but not reads with the default consistency",
  simulated(async (sim) => {
    const { kv } = sim.client({ callTimeoutMs: 300 });
    const typed = kv.json("", { "~standard": { validate: (value: unknown) => ({ value }) } });
    await kv.put("a", "1");
    const leader = await sim.leader();
    for (const node of sim.nodes) if (node !== leader) node.die("kill");
    const outcomes = async (options?: { consistency: "stale" }) => {
      const reads = [kv.get("a", options), kv.list(options), kv.listKeys("a", options), kv.count(options)];
      const settled = await Promise.allSettled([...reads, typed.get("a", options), typed.list(options)]);
      return settled.map(({ status }) => status);
    };
    expect(await outcomes({ consistency: "stale" })).toEqual(Array(6).fill("fulfilled"));
    expect(await outcomes()).toEqual(Array(6).fill("rejected"));
  }),
);
