/** The option `signal` of the client's calls, on a simulated cluster. */
import { getEventListeners } from "node:events";
import { expect, test } from "vitest";
import type { Kv } from "../../../../src/lib/client/kv/kv.ts";
import { aborted, type Client, hold, present, simulated } from "../simulated.ts";

const ABSENT = { type: "absent" } as const;
const ANYTHING = { "~standard": { validate: (value: unknown) => ({ value }) } };

const writes = (client: Client, kv: Kv, signal: AbortSignal): Promise<unknown>[] => [
  kv.put("a", "1", { signal }),
  kv.put("b", "1", { ttlMs: 60_000, signal }),
  kv.put("c", "1", { ephemeral: true, signal }),
  kv.compareAndSet("d", ABSENT, "1", { signal }),
  kv.compareAndSet("e", ABSENT, "1", { ttlMs: 60_000, signal }),
  kv.compareAndDelete("d", { type: "value", value: "1" }, { signal }),
  kv.delete("a", { signal }),
  kv.delete("a", { revision: 1, signal }),
  kv.transact({ write: [{ delete: "b" }] }, { signal }),
  kv.increment("n", 1, { signal }),
  kv.deletePrefix("p/", { signal }),
  kv.json("j/", ANYTHING).put("a", 1, { signal }),
  kv.json("j/", ANYTHING).delete("a", { signal }),
  client.limits.set({ watchers: 99 }, { signal }),
];

const reads = (client: Client, kv: Kv, signal: AbortSignal): Promise<unknown>[] => [
  kv.get("a", { signal }),
  kv.list({ signal }),
  kv.listKeys("a", { signal, consistency: "stale" }),
  kv.count({ signal }),
  kv.update("u", () => "1", { signal }),
  kv.mirror({ signal }),
  kv.json("j/", ANYTHING).get("a", { signal }),
  kv.json("j/", ANYTHING).list({ signal }),
  kv.json("j/", ANYTHING).update("u", () => 1, { signal }),
  kv.json("j/", ANYTHING).mirror({ signal }),
  client.limits.get({ signal }),
  client.locks.query({ signal }),
  client.shards("group", 1).owners({ signal }),
  client.shards("group", 1).status({ signal }),
  // These methods of a schedule count as reads here, because the first request that each of them sends is a read.
  ...(["status", "history", "trigger", "pause", "resume", "cancel", "remove"] as const).map((call) =>
    client.schedule(call, { cron: "@daily" })[call]({ signal }),
  ),
];

const reasonsOf = async (calls: Promise<unknown>[]): Promise<unknown[]> =>
  (await Promise.allSettled(calls)).map((each) => (each.status === "rejected" ? each.reason : "fulfilled"));

test(
  "every client call that is given an already aborted signal rejects with the abort reason, and sends nothing",
  simulated(async (sim) => {
    const client = sim.client();
    await client.kv.put("x", "1");
    const signal = AbortSignal.abort("stop");
    const { sent } = client.traffic;
    const reasons = await reasonsOf([...writes(client, client.kv, signal), ...reads(client, client.kv, signal)]);
    await sim.sleep(1000);
    expect(new Set(reasons)).toEqual(new Set(["stop"]));
    expect(client.traffic.sent).toBe(sent);
  }),
);

test(
  "aborting calls that were sent but not answered rejects writes with UNCERTAIN and reads with the abort reason",
  simulated(async (sim) => {
    const client = sim.client();
    await client.kv.put("x", "1");
    sim.cut(null, client.name);
    const stop = new AbortController();
    const written = reasonsOf(writes(client, client.kv, stop.signal));
    const read = reasonsOf(reads(client, client.kv, stop.signal));
    await sim.sleep(100);
    const abortedAtMs = sim.now;
    stop.abort("stop");
    for (const reason of await written) expect(reason).toMatchObject({ code: "UNCERTAIN", cause: "stop" });
    expect(new Set(await read)).toEqual(new Set(["stop"]));
    expect(sim.now).toBe(abortedAtMs);
  }),
);

test(
  "calls that have ended leave no listener on their signal",
  simulated(async (sim) => {
    const client = sim.client();
    const { signal } = new AbortController();
    await Promise.all([...writes(client, client.kv, signal), ...reads(client, client.kv, signal)]);
    expect(getEventListeners(signal, "abort")).toEqual([]);
  }),
);

test(
  "a write under lock A that is aborted with the LOCK_LOST error of lock B does not make the client lose lock A",
  simulated(async (sim) => {
    const client = sim.client();
    const kept = hold(client, "kept");
    const ended = hold(client, "ended");
    await sim.until(() => kept.grant && ended.grant);
    ended.release();
    await ended.outcome;
    const { kv, lost } = present(kept.grant);
    await expect(kv.put("a", "1", { signal: present(ended.grant).lost })).rejects.toMatchObject({ code: "LOCK_LOST" });
    expect(lost.aborted).toBe(false);
  }),
);

test(
  "close waits for earlier writes although the last write was aborted",
  simulated(async (sim) => {
    const client = sim.client();
    const puts = Array.from({ length: 20 }, (_, at) => client.kv.put(`k${at}`, new Uint8Array(100_000)));
    const last = client.kv.put("last", "1", { signal: AbortSignal.abort() }).catch(() => undefined);
    await Promise.all([...puts, last, client.close()]);
    expect((await sim.client().kv.listKeys()).items).toHaveLength(20);
  }),
);

test(
  "an abort rejects a waiting locks.acquire or once() with the abort reason, and ends an election observer",
  simulated(async (sim) => {
    const client = sim.client();
    await client.locks.acquire("job");
    void client.once("job", ({ signal }) => aborted(signal));
    const stop = new AbortController();
    const { signal } = stop;
    const leaders = client.election("job").observe({ signal });
    await leaders.next();
    const last = leaders.next();
    const reasons = reasonsOf([client.locks.acquire("job", { signal }), client.once("job", () => {}, { signal })]);
    await sim.sleep(200);
    stop.abort("stop");
    expect([await reasons, (await last).done]).toEqual([["stop", "stop"], true]);
  }, "cluster of 1"),
);
