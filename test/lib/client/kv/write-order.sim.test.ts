/** A put whose schema is asynchronous keeps its place among the client's writes. */
import { expect, test } from "vitest";
import { HOLD_UP_MS_MAX } from "../../../../src/lib/client/calls/write-queue.ts";
import type { Graft } from "../../../../src/lib/client/graft.ts";
import type { Kv } from "../../../../src/lib/client/kv/kv.ts";
import type { InputSchema } from "../../../../src/lib/store/machine/definition.ts";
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
  "a write of another key waits too, with the bytes that it was given, and goes on when the check fails or is aborted",
  simulated(async (sim) => {
    const { kv } = sim.client();
    const typed = kv.json("", slow(sim));
    const stop = new AbortController();
    const bytes = Buffer.from("given");
    const writes = [
      typed.put("first", 100),
      typed.put("invalid", -200),
      typed.put("aborted", 60_000, { signal: stop.signal }),
      kv.put("waiting", "", { signal: stop.signal }),
      kv.put("last", bytes),
    ];
    const outcomes = Promise.all(writes.map((write) => write.catch((error) => error.code ?? error)));
    bytes.fill(0);
    await sim.sleep(1000);
    stop.abort("stop");
    const revision = expect.any(Number);
    expect(await outcomes).toEqual([revision, "INVALID_VALUE", "stop", "stop", revision]);
    expect((await kv.list()).items.map((entry) => `${entry.key}=${entry.string()}`)).toEqual([
      "first=100",
      "last=given",
    ]);
  }, "cluster of 1"),
);

test(
  "checks that hold up a write for too long fail together and write nothing, whereas one that holds up nothing goes on",
  simulated(async (sim) => {
    const { kv } = sim.client();
    const typed = kv.json("", slow(sim));
    const startMs = sim.now;
    const early = ["a", "b"].map((key) => typed.put(key, 4 * HOLD_UP_MS_MAX).catch((error) => error.code));
    const plain = kv.put("c", "");
    const late = typed.put("d", 5 * HOLD_UP_MS_MAX);
    await plain;
    expect(sim.now - startMs).toBeLessThan(HOLD_UP_MS_MAX + 500);
    expect(await Promise.all(early)).toEqual(["TIMED_OUT", "TIMED_OUT"]);
    await late;
    expect((await kv.list()).items.map(({ key }) => key)).toEqual(["c", "d"]);
  }, "cluster of 1"),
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

test(
  "neither the release of a lock nor close overtakes a put that is being checked",
  simulated(async (sim) => {
    const client = sim.client();
    const puts: Promise<number>[] = [];
    await client.locks.request("lock", ({ kv }) => void puts.push(kv.json("", slow(sim)).put("fenced", 100)));
    puts.push(client.kv.json("", slow(sim)).put("last", 100));
    await Promise.all([...puts, client.close()]);
    expect(await sim.client().kv.count()).toBe(2);
  }, "cluster of 1"),
);

const passing = (check: () => Promise<unknown>): InputSchema<number> => ({
  "~standard": { validate: (value) => check().then(() => ({ value: Number(value) })) },
});

test.each<[string, (client: Graft, sim: Simulation) => Promise<unknown>]>([
  ["writes a key", ({ kv }) => kv.put("cache", "")],
  ["writes a key with an asynchronous schema", ({ kv }, sim) => kv.json("", slow(sim)).put("cache", 10)],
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
  "a write that a check has left behind waits like any other once that check has ended",
  simulated(async (sim) => {
    const { kv } = sim.client();
    let deleted: Promise<unknown> | undefined;
    const leaving = passing(async () => {
      deleted = sim.sleep(500).then(() => kv.delete("k"));
    });
    await Promise.all([kv.json("", leaving).put("a", 1), kv.json("", slow(sim)).put("k", 1000)]);
    await deleted;
    expect(await kv.get("k")).toBeNull();
  }, "cluster of 1"),
);

test(
  "a command of the state machine does not overtake a put that is being checked",
  simulated(async (sim) => {
    const client = sim.client();
    const startMs = sim.now;
    const put = client.kv.json("", slow(sim)).put("k", 3000);
    // This cluster has no state machine, so it refuses the command as soon as it gets it.
    await Reflect.get(client.machine().commands, "any")().catch(() => undefined);
    expect(sim.now - startMs).toBeGreaterThanOrEqual(3000);
    await put;
  }, "cluster of 1"),
);

test(
  "close waits for a check for at most its drainMs, and sends the writes behind it",
  simulated(async (sim) => {
    const client = sim.client();
    await client.ping();
    const typed = client.kv.json("", slow(sim));
    const writes = [typed.put("slow", 60_000).catch((error) => error.code), client.kv.put("plain", "")];
    const startMs = sim.now;
    await client.close({ drainMs: 0 });
    expect(sim.now - startMs).toBeLessThan(500);
    expect(await Promise.all(writes)).toEqual(["TIMED_OUT", expect.any(Number)]);
  }, "cluster of 1"),
);
