/** How a client counts its calls and publishes them on the tracing channel. */
import { AsyncLocalStorage } from "node:async_hooks";
import { tracingChannel } from "node:diagnostics_channel";
import { expect, onTestFinished, test, vi } from "vitest";
import type { TracedCall } from "../../../src/lib/client/monitor/call-tracer.ts";
import { follow, hold, simulated } from "./simulated.ts";

const channel = tracingChannel<TracedCall, TracedCall>("graft-ts:call");

/** Subscribes to the tracing channel. Returns an array that collects each call when that call ends. */
function subscribe() {
  const ended: TracedCall[] = [];
  const listener = (call: unknown) => void ended.push(call as TracedCall);
  channel.asyncEnd.subscribe(listener);
  onTestFinished(() => void channel.asyncEnd.unsubscribe(listener));
  return ended;
}

const ANY_VALUE = { "~standard": { version: 1, vendor: "test", validate: (value: unknown) => ({ value }) } } as const;

const inCluster = (body: Parameters<typeof simulated>[0]) => simulated(body, "cluster of 1");

test(
  "the caller gets the error that a lock's work has thrown, and a subscriber gets it without its other fields",
  inCluster(async (sim) => {
    const ended = subscribe();
    const error = Object.assign(new Error("refused"), { code: "E1", token: "s3cret" });
    await expect(sim.client().locks.request("l", () => Promise.reject(error))).rejects.toBe(error);
    expect(ended).toMatchObject([{ error: { message: "refused", code: "E1", stack: error.stack } }]);
    expect(ended[0]?.error).not.toHaveProperty("token");
  }),
);

test(
  "each client call is published once on the tracing channel, with its operation and its target",
  inCluster(async (sim) => {
    const client = sim.client();
    const ended = subscribe();
    await client.ping();
    await client.kv.put("a", "1");
    await client.kv.delete("a", { revision: 1 });
    await client.kv.list({ prefix: "p/" });
    await client.locks.request("l", ({ kv }) => kv.put("fenced", "1"));
    await client.once("o", () => {});
    await client.limits.get();
    for await (const _ of client.election("e").observe()) break;
    for await (const _ of client.kv.watch({ prefix: "w/" })) break;
    await (await client.locks.acquire(["x", "y"])).release();
    await client.kv.update("n", () => "1");
    await client.kv.json("j/", ANY_VALUE).put("k", 1);
    (await client.kv.mirror({ key: "m" })).close();
    await client.close();
    expect(ended.map(({ operation, target }) => `${operation} ${target ?? ""}`.trim())).toEqual([
      "ping",
      "kv.put a",
      "kv.delete a",
      "kv.list p/",
      "kv.put fenced",
      "locks.request l",
      "once o",
      "limits.get",
      "election.observe e",
      "kv.watch w/",
      "locks.acquire x,y",
      "locks.release x,y",
      "kv.update n",
      "kv.json.put k",
      "kv.mirror m",
      "close",
    ]);
    expect(ended[1]).toEqual({ operation: "kv.put", cluster: "sim", target: "a", result: expect.any(Number) });
    expect(client.stats().calls).toBe(ended.length);
  }),
);

test(
  "a call or a watch that fails is traced with its error, and stats() counts the failure by its code",
  inCluster(async (sim) => {
    const client = sim.client();
    const ended = subscribe();
    const invalid = { code: "INVALID_OPTION" };
    await expect(client.kv.put("", "1")).rejects.toMatchObject(invalid);
    await expect(client.kv.watch({ after: "nonsense" }).next()).rejects.toMatchObject(invalid);
    await expect(client.locks.request("l", () => Promise.reject(new Error("own")))).rejects.toThrow("own");
    await expect(Reflect.get(client.machine().commands, "add")(1n)).rejects.toMatchObject(invalid);
    expect(ended).toMatchObject([
      { operation: "kv.put", error: invalid },
      { operation: "kv.watch", error: invalid },
      { operation: "locks.request", error: { message: "own" } },
      { operation: "machine.command", target: "add", error: invalid },
    ]);
    expect(client.stats().failures).toEqual({ INVALID_OPTION: 3 });
  }),
);

test(
  "with several requests queued for one lock, a call inside a lock's callback is traced as a child of that callback's request",
  inCluster(async (sim) => {
    const client = sim.client();
    const storage = new AsyncLocalStorage<TracedCall>();
    const parents = new Map<TracedCall, TracedCall | undefined>();
    channel.start.bindStore(storage, (call) => {
      parents.set(call, storage.getStore());
      return call;
    });
    onTestFinished(() => {
      channel.start.unbindStore(storage);
      storage.disable();
    });
    await Promise.all([1, 2, 3].map(() => client.locks.request("l", ({ kv }) => kv.get("a").then(() => kv.get("b")))));
    const calls = [...parents.keys()];
    const indexes = [...parents.values()].map((parent) => (parent === undefined ? null : calls.indexOf(parent)));
    expect(indexes).toEqual([null, null, null, 0, 0, 1, 1, 2, 2]);
  }),
);

test(
  "writes keep their order when a subscriber joins and leaves the tracing channel between them",
  inCluster(async (sim) => {
    const { kv } = sim.client();
    const listener = () => {};
    const writes = Array.from({ length: 20 }, (_, index) => {
      if (index % 2 === 0) channel.start.subscribe(listener);
      else channel.start.unsubscribe(listener);
      return kv.put("a", `${index}`);
    });
    const revisions = await Promise.all(writes);
    expect(revisions).toEqual(revisions.toSorted((a, b) => a - b));
  }),
);

test(
  "stats() reports the current claims, watches and queued bytes, and counts the retries during an outage",
  inCluster(async (sim) => {
    const client = sim.client({ ttlMs: 20_000 });
    const idle = { claims: 0, claimsLost: 0, watches: 0, queuedBytes: 0 };
    const before = client.stats();
    const holder = hold(client, "a");
    const watcher = follow(client, "w/");
    const mirror = await client.kv.mirror();
    await sim.sleep(100);
    const start = sim.stopAll();
    const written = client.kv.put("big", new Uint8Array(100_000));
    await sim.sleep(1500);
    expect(client.stats()).toMatchObject({ claims: 1, watches: 2 });
    expect(client.stats().queuedBytes).toBeGreaterThan(100_000);
    start();
    await written;
    holder.release();
    watcher.stop();
    mirror.close();
    await sim.sleep(100);
    expect(client.stats()).toMatchObject({ ...idle, calls: 4, retries: { NO_LEADER: expect.any(Number) } });
    expect(before).toEqual({ ...idle, calls: 0, retries: {}, failures: {} });
  }),
);

test(
  "stats() also counts the calls and watches that a schedule makes by itself",
  inCluster(async (sim) => {
    const client = sim.client();
    const ended = subscribe();
    const stop = new AbortController();
    const running = client.schedule("report", { everyMs: 1000 }).run(() => undefined, { signal: stop.signal });
    await sim.sleep(3000);
    expect(client.stats().watches).toBeGreaterThan(0);
    stop.abort();
    await running.catch(() => undefined);
    await sim.sleep(1000);
    expect(ended.map(({ operation }) => operation)).toContain("kv.transact");
    expect(client.stats()).toMatchObject({ calls: ended.length, watches: 0 });
  }),
);

test(
  "a client method that is wrapped by vi.spyOn is recorded once per call, and works after the spy is removed",
  inCluster(async (sim) => {
    const client = sim.client();
    const json = client.kv.json("j/", ANY_VALUE);
    const election = client.election("e");
    const spies = [
      vi.spyOn(client.kv, "put"),
      vi.spyOn(Object.getPrototypeOf(client.kv), "get"),
      vi.spyOn(client.locks, "request"),
      vi.spyOn(client.limits, "get"),
      vi.spyOn(json, "update"),
      vi.spyOn(election, "observe"),
    ];
    const callAll = async () => {
      await client.kv.put("a", "1");
      expect((await client.kv.get("a"))?.string()).toBe("1");
      await client.locks.request("l", () => {});
      await client.limits.get();
      await json.update("k", () => 1);
      for await (const _ of election.observe()) break;
    };
    await callAll();
    expect(spies.map(({ mock }) => mock.calls.length)).toEqual([1, 1, 1, 1, 1, 1]);
    for (const spy of spies) spy.mockRestore();
    await callAll();
    expect(client.stats().calls).toBe(12);
  }),
);

test(
  "a client method works after it was destructured from its object",
  inCluster(async (sim) => {
    const { kv, locks } = sim.client();
    const { get } = kv;
    const { request } = locks;
    await request("l", ({ kv: { put } }) => put("a", "1"));
    expect((await get("a"))?.string()).toBe("1");
  }),
);

test(
  "the copy of a GraftError that a subscriber gets has its values, which a logger does not print",
  simulated(async (sim) => {
    const ended = subscribe();
    const { kv } = sim.client();
    const error = await kv.put("", "x").catch((thrown) => thrown);
    const copy = Object(ended[0]?.error);
    expect(copy).not.toBe(error);
    expect([copy.values.option, Object.keys(copy)]).toEqual(["key", ["name", "code"]]);
  }, "cluster of 1"),
);
