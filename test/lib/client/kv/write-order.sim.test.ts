/** A put whose schema is asynchronous keeps its place among the writes of its key, and holds up nothing else. */
import { expect, test } from "vitest";
import type { Graft } from "../../../../src/lib/client/graft.ts";
import type { Kv } from "../../../../src/lib/client/kv/kv.ts";
import type { InputSchema } from "../../../../src/lib/service/typed-machine/definition.ts";
import { type Simulation, simulated, TTL_MS } from "../simulated.ts";

/** The value is the time that its check takes. A negative one fails. */
const slow = (sim: Simulation): InputSchema<number> => ({
  "~standard": {
    async validate(given) {
      const value = Number(given);
      await sim.sleep(Math.abs(value));
      return value < 0 ? { issues: [{ message: "negative" }] } : { value };
    },
  },
});

test.each<[string, (kv: Kv, sim: Simulation) => Promise<unknown>, string | undefined]>([
  ["delete", (kv) => kv.delete("k"), undefined],
  ["put", (kv) => kv.put("k", "7"), "7"],
  ["ephemeral put", (kv) => kv.put("k", "7", { ephemeral: true }), "7"],
  ["put with a quicker check", (kv, sim) => kv.json("", slow(sim)).put("k", 1), "1"],
  ["increment", (kv) => kv.increment("k"), "101"],
  ["compareAndSet", (kv) => kv.compareAndSet("k", { type: "value", value: "100" }, "7"), "7"],
  ["transaction", (kv) => kv.transact({ write: [{ delete: "k" }] }), undefined],
  ["deletePrefix", (kv) => kv.deletePrefix("k"), undefined],
])("a later %s does not overtake a put that is being checked", (_, write, stored) =>
  simulated(async (sim) => {
    const { kv } = sim.client();
    await Promise.all([kv.json("", slow(sim)).put("k", 100), write(kv, sim)]);
    expect((await kv.get("k"))?.string()).toBe(stored);
  }, "cluster of 1")(),
);

test(
  "a write waits with the bytes that it was given, and goes on when the checks before it fail or are aborted",
  simulated(async (sim) => {
    const { kv } = sim.client();
    const typed = kv.json("", slow(sim));
    const stop = new AbortController();
    const bytes = Buffer.from("given");
    const writes = [
      typed.put("k", 2000),
      typed.put("k", -200),
      typed.put("k", 600_000, { signal: stop.signal }),
      kv.put("k", "", { signal: stop.signal }),
      kv.put("k", bytes),
    ];
    const outcomes = Promise.all(writes.map((write) => write.catch((error) => error.code ?? error)));
    bytes.fill(0);
    await sim.sleep(1000);
    stop.abort("stop");
    const revision = expect.any(Number);
    expect(await outcomes).toEqual([revision, "INVALID_VALUE", "stop", "stop", revision]);
    expect((await kv.get("k"))?.string()).toBe("given");
  }, "cluster of 1"),
);

test(
  "a slow check holds up no other key, lock or command, and has no time limit",
  simulated(async (sim) => {
    const client = sim.client();
    const { kv } = client;
    const startMs = sim.now;
    const writes = [kv.json("", slow(sim)).put("k", 60_000), kv.increment("k")];
    await client.locks.request("lock", (lock) => lock.kv.put("k2", ""));
    await kv.deletePrefix("k2");
    // This cluster has no state machine, so it refuses the command as soon as it gets it.
    await Reflect.get(client.machine().commands, "any")().catch(() => undefined);
    expect(sim.now - startMs).toBeLessThan(1000);
    expect(await Promise.all(writes)).toEqual([expect.any(Number), 60_001]);
  }, "cluster of 1"),
);

test.each<[string, (kv: Kv) => Promise<unknown>, (kv: Kv) => Promise<unknown>, string[]]>([
  [
    "transaction",
    (kv) => kv.transact({ expect: [{ key: "a/k", value: "100" }], write: [{ put: "b", value: "" }] }),
    (kv) => kv.increment("b", 1).catch(() => kv.put("saw b", "")),
    ["a/k", "b", "saw b"],
  ],
  ["deletePrefix", (kv) => kv.deletePrefix("a/"), (kv) => kv.put("a/new", ""), ["a/new"]],
  [
    "deletePrefix with another behind it",
    (kv) => kv.deletePrefix("a/"),
    (kv) => Promise.all([kv.deletePrefix("a/n"), kv.put("a/new", "")]),
    ["a/new"],
  ],
])("a waiting %s is not overtaken on its other keys", (_, waiting, later, keys) =>
  simulated(async (sim) => {
    const { kv } = sim.client();
    await Promise.all([kv.json("", slow(sim)).put("a/k", 100), waiting(kv), later(kv)]);
    expect((await kv.list()).items.map(({ key }) => key)).toEqual(keys);
  }, "cluster of 1")(),
);

test(
  "an ephemeral key that is deleted while its put is being checked is not written again after the lease has ended",
  simulated(async (sim) => {
    const { kv, name } = sim.client();
    await Promise.all([kv.json("", slow(sim)).put("k", 100, { ephemeral: true }), kv.delete("k")]);
    const heal = sim.isolate(name);
    await sim.sleep(3 * TTL_MS);
    heal();
    await sim.sleep(3 * TTL_MS);
    expect(await kv.get("k")).toBeNull();
  }, "cluster of 1"),
);

type UnderClaim = (client: Graft, work: (fenced: Kv) => void) => Promise<unknown>;

const CLAIMS: [string, UnderClaim][] = [
  ["locks.request", ({ locks }, work) => locks.request("c", ({ kv }) => work(kv))],
  [
    "locks.acquire",
    async ({ locks }, work) => {
      const lock = await locks.acquire("c");
      work(lock.kv);
      await lock.release();
      expect([lock.signal.aborted, lock.lost.aborted]).toEqual([true, true]);
    },
  ],
  [
    "work that throws",
    ({ locks }, work) => locks.request("c", ({ kv }) => Promise.reject(work(kv))).catch(() => undefined),
  ],
  ["once", (client, work) => client.once("c", ({ kv }) => work(kv))],
  [
    "an election",
    (client, work) => {
      const stop = new AbortController();
      return client.election("c").run(({ kv }) => stop.abort(work(kv)), { signal: stop.signal });
    },
  ],
];

test.each(CLAIMS)("the end of %s waits for the writes that the client was given meanwhile", (_, underClaim) =>
  simulated(async (sim) => {
    const client = sim.client();
    await underClaim(client, (fenced) => {
      void client.kv.json("", slow(sim)).put("plain", 1000);
      void client.kv.increment("plain");
      void fenced.json("", slow(sim)).put("fenced", 2000);
    });
    const { items } = await sim.client().kv.list();
    expect(items.map((item) => item.string())).toEqual(["2000", "1001"]);
  }, "cluster of 1")(),
);

test(
  "a release does not wait for a write that the client is given after it, and locks.query waits for the release",
  simulated(async (sim) => {
    const client = sim.client();
    const typed = client.kv.json("", slow(sim));
    const lock = await client.locks.acquire("lock");
    const startMs = sim.now;
    void typed.put("before", 1000);
    void lock.release();
    void typed.put("after", 20_000);
    expect(await client.locks.query()).toEqual([]);
    expect(sim.now - startMs).toBeLessThan(1500);
  }, "cluster of 1"),
);

test(
  "a write whose check outlasts the wait of a release fails, and is not made when the check ends",
  simulated(async (sim) => {
    const client = sim.client();
    const lock = await client.locks.acquire("lock");
    const startMs = sim.now;
    const put = client.kv
      .json("", slow(sim))
      .put("k", 40_000)
      .catch((error) => error.code);
    await lock.release();
    expect([await put, Math.round((sim.now - startMs) / 1000)]).toEqual(["TIMED_OUT", 30]);
    await sim.sleep(20_000);
    expect([await client.kv.count(), await client.locks.query()]).toEqual([0, []]);
  }, "cluster of 1"),
);

test(
  "a lock that is lost while its release waits for a check ends the wait, and request rejects",
  simulated(async (sim) => {
    const client = sim.client();
    const startMs = sim.now;
    const request = client.locks.request("lock", ({ kv }) => {
      kv.json("", slow(sim))
        .put("k", 20_000)
        .catch(() => undefined);
      sim.isolate(client.name);
    });
    await expect(request).rejects.toMatchObject({ code: "LOCK_LOST" });
    expect(sim.now - startMs).toBeLessThan(2 * TTL_MS);
  }, "cluster of 1"),
);

test.each([
  [1000, expect.any(Number), 1000],
  [60_000, "CLIENT_CLOSED", 3000],
])("close waits at most drainMs for a check of %i ms that holds up a release", (checkMs, outcome, closeMs) =>
  simulated(async (sim) => {
    const client = sim.client();
    const lock = await client.locks.acquire("lock");
    const startMs = sim.now;
    const put = lock.kv
      .json("", slow(sim))
      .put("k", checkMs)
      .catch((error) => error.code);
    await Promise.all([lock.release(), client.close({ drainMs: 3000 })]);
    expect([await put, Math.floor((sim.now - startMs) / 500) * 500]).toEqual([outcome, closeMs]);
  }, "cluster of 1")(),
);

const passing = (check: () => Promise<unknown>): InputSchema<number> => ({
  "~standard": { validate: (value) => check().then(() => ({ value: Number(value) })) },
});

test.each<[string, (client: Graft, sim: Simulation) => Promise<unknown>]>([
  ["writes another key", ({ kv }) => kv.put("cache", "")],
  ["writes another key with an asynchronous schema", ({ kv }, sim) => kv.json("", slow(sim)).put("cache", 10)],
  ["takes a lock", ({ locks }) => locks.request("names", ({ kv }) => kv.put("cache", ""))],
])("a check that %s does not wait for itself, and later writes still wait for it", (_, use) =>
  simulated(async (sim) => {
    const client = sim.client();
    const typed = client.kv.json(
      "",
      passing(() => sim.sleep(10).then(() => use(client, sim))),
    );
    await Promise.all([typed.put("a", 1), typed.put("b", 2), client.kv.delete("a")]);
    expect((await client.kv.list()).items.map(({ key }) => key)).toEqual(["b", "cache"]);
  }, "cluster of 1")(),
);

test(
  "close does not wait for a check, and fails its put and the writes behind it",
  simulated(async (sim) => {
    const client = sim.client();
    await client.ping();
    const writes = [client.kv.json("", slow(sim)).put("k", 60_000), client.kv.delete("k"), client.kv.put("other", "")];
    const outcomes = Promise.all(writes.map((write) => write.catch((error) => error.code)));
    const startMs = sim.now;
    await client.close();
    expect(await outcomes).toEqual(["CLIENT_CLOSED", "CLIENT_CLOSED", expect.any(Number)]);
    expect(sim.now - startMs).toBeLessThan(500);
  }, "cluster of 1"),
);
