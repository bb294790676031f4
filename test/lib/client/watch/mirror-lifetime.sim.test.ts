/** What ends a mirror, and what it recovers from. */
import { expect, test, vi } from "vitest";
import { z } from "zod";
import type { Grant } from "../../../../src/lib/client/claims/work.ts";
import type { Mirror } from "../../../../src/lib/client/watch/mirror.ts";
import { refusedClient } from "../refused-client.ts";
import { aborted, type Client, deferred, hold, present, simulated } from "../simulated.ts";

test(
  "a mirror reports each refusal of NATS once, and then follows the store again without loading it anew",
  simulated(async (sim) => {
    const { kv } = sim.client();
    const reader = refusedClient(sim);
    await kv.put("large", new Uint8Array(100_000));
    const mirror = await reader.kv.mirror();
    const codes: string[] = [];
    mirror.on("error", ({ code }) => codes.push(code));
    for (const value of ["first", "second"]) {
      const permit = reader.refuse();
      await sim.sleep(5000);
      await kv.put("mode", value);
      await sim.sleep(30_000);
      expect(mirror.get("mode")?.string()).not.toBe(value);
      permit();
      await sim.until(() => mirror.get("mode")?.string() === value, 6000);
      await sim.sleep(2000);
    }
    expect(codes).toEqual(["NATS_REFUSED", "NATS_REFUSED"]);
    expect(reader.traffic.received).toBeLessThan(200_000);
  }, "cluster of 1"),
);

test(
  "a mirror beyond the limit on watchers reports that once, and follows the store when there is room",
  simulated(async (sim) => {
    const client = sim.client();
    await client.limits.set({ watchers: 1 });
    const first = await client.kv.mirror();
    await sim.sleep(100);
    const codes: string[] = [];
    const second = (await sim.client().kv.mirror()).on("error", ({ code }) => codes.push(code));
    await sim.sleep(20_000);
    first.close();
    await sim.sleep(10_000);
    await client.kv.put("a", "1");
    await sim.until(() => second.has("a"), 500);
    expect(codes).toEqual(["LIMIT_EXCEEDED"]);
  }, "cluster of 1"),
);

type Work = (grant: Grant) => Promise<void>;

test.each<[string, (client: Client, work: Work, signal: AbortSignal) => Promise<unknown>]>([
  ["an election", (client, work, signal) => client.election("e").run(work, { signal })],
  ["a shard", (client, work, signal) => client.shards("s", 1).run(work, { signal })],
])(
  "a mirror that has the signal of %s calls no listener once that signal aborts, and throws when it is read after the work",
  (_, run) =>
    simulated(async (sim) => {
      const client = sim.client();
      const stop = new AbortController();
      const busy = deferred();
      const listener = vi.fn(() => busy.promise);
      const opened: { mirror: Mirror<unknown>; signal: AbortSignal }[] = [];
      const work: Work = async ({ kv, signal }) => {
        opened.push({ mirror: (await kv.mirror({ prefix: "orders/", signal })).on("change", listener), signal });
        await aborted(signal);
      };
      const running = run(client, work, stop.signal);
      await sim.until(() => opened.length > 0);
      const { mirror, signal } = present(opened[0]);
      for (const key of ["orders/handled", "orders/waiting"]) {
        await client.kv.put(key, "");
        await sim.until(() => mirror.has(key));
      }
      stop.abort();
      await running;
      busy.resolve();
      await client.kv.put("orders/later", "");
      await sim.sleep(5000);
      expect([listener.mock.calls.length, client.stats().watches]).toEqual([1, 0]);
      const reads = [() => mirror.get(""), () => mirror.has(""), () => mirror.size, () => mirror.invalid];
      const walks = [() => [...mirror], () => mirror.keys(), () => mirror.values(), () => mirror.forEach(() => {})];
      for (const read of [...reads, ...walks]) expect(read).toThrow(signal.reason);
    }, "cluster of 1")(),
);

test.each<[string, (client: Client, work: Work) => Promise<unknown>]>([
  ["a lock", (client, work) => client.locks.request("l", work)],
  ["a once", (client, work) => client.once("o", work)],
])("a mirror that has the signal of %s ends when the work returns", (_, run) =>
  simulated(async (sim) => {
    const client = sim.client();
    const mirrors: Mirror<unknown>[] = [];
    await run(client, async ({ signal, lost }) => {
      mirrors.push(await client.kv.mirror({ signal }), await client.kv.mirror({ signal: lost }));
      expect(mirrors.map(({ size }) => size)).toEqual([0, 0]);
    });
    await sim.sleep(100);
    expect(client.stats().watches).toBe(0);
    for (const mirror of mirrors) expect(() => mirror.size).toThrow(/has ended|has released/);
  }, "cluster of 1")(),
);

test(
  "the mirrors of a shard's work end with each of its calls",
  simulated(async (sim) => {
    const client = sim.client();
    const mirrors: Mirror<unknown>[] = [];
    const sizes: number[] = [];
    void client.shards("s", 1).run(async ({ signal, lost }) => {
      const opened = await Promise.all([signal, lost].map((each) => client.kv.mirror({ prefix: "a/", signal: each })));
      sizes.push(...opened.map(({ size }) => size));
      mirrors.push(...opened);
    });
    await sim.until(() => mirrors.length === 6, 30_000);
    await sim.sleep(100);
    expect(sizes).toEqual([0, 0, 0, 0, 0, 0]);
    for (const mirror of mirrors) expect(() => mirror.size).toThrow(/has ended/);
  }, "cluster of 1"),
);

test.each<[string, "signal" | "lost", (client: Client, work: Work) => Promise<unknown>]>([
  ["an election", "signal", (client, work) => client.election("e").run(work)],
  ["an election", "lost", (client, work) => client.election("e").run(work)],
  ["a shard", "signal", (client, work) => client.shards("s", 1).run(work)],
  ["a lock", "signal", (client, work) => client.locks.request("l", work)],
  ["a once", "signal", (client, work) => client.once("o", work).catch(() => {})],
])("while close stops the work of %s, a mirror that has its %s stays current", (_, part, run) =>
  simulated(async (sim) => {
    const client = sim.client();
    const listener = vi.fn();
    const seen: unknown[] = [];
    const running = run(client, async (grant) => {
      const options = { key: "fee", signal: grant[part] };
      const plain = (await client.kv.mirror(options)).on("change", listener);
      const json = await client.kv.json("", z.number()).mirror(options);
      seen.push("begins");
      await aborted(grant.signal);
      await sim.client().kv.put("fee", "2");
      await sim.sleep(100);
      seen.push(plain.get("fee")?.string(), json.get("fee")?.value);
    });
    await sim.until(() => seen.length > 0);
    await Promise.all([client.close(), running]);
    expect(seen).toEqual(["begins", "2", 2]);
    expect([listener.mock.calls.length, client.stats().watches]).toEqual([part === "lost" ? 1 : 0, 0]);
  }, "cluster of 1")(),
);

test(
  "a mirror ends with the drain of its work, although that work has not returned",
  simulated(async (sim) => {
    const client = sim.client();
    const stop = new AbortController();
    const finished = deferred();
    const mirrors: Mirror<unknown>[] = [];
    const work: Work = async ({ signal }) => {
      mirrors.push(await client.kv.mirror({ signal }));
      stop.abort("stop");
      await finished.promise;
    };
    await client.election("e").run(work, { signal: stop.signal, drainMs: 100 });
    expect(() => mirrors[0]?.size).toThrow("stop");
    await sim.until(() => client.stats().watches === 0, 100);
    finished.resolve();
  }, "cluster of 1"),
);

test.each<[string, (client: Client, work: Work) => Promise<unknown>]>([
  ["an election", (client, work) => client.election("e").run(work)],
  ["a shard", (client, work) => client.shards("s", 1).run(work)],
])("the mirror of work that ignores its signal ends when the claim of %s is lost", (_, run) =>
  simulated(async (sim) => {
    const client = sim.client();
    const finished = deferred();
    const opened: { mirror: Mirror<unknown>; lost: AbortSignal }[] = [];
    void run(client, async ({ signal, lost }) => {
      opened.push({ mirror: await client.kv.mirror({ signal }), lost });
      await finished.promise;
    });
    await sim.until(() => opened.length > 0);
    const { mirror, lost } = present(opened[0]);
    const heal = sim.isolate(client.name);
    await aborted(lost);
    expect(() => mirror.size).toThrow(lost.reason);
    heal();
    finished.resolve();
  }, "cluster of 1")(),
);

test(
  "the loss of a lock ends a mirror that has its lost signal, but no mirror that was closed before or has no signal",
  simulated(async (sim) => {
    const client = sim.client();
    const holder = hold(client, "lock");
    await sim.until(() => holder.grant);
    const { kv, signal, lost } = present(holder.grant);
    const listener = vi.fn();
    const ended = (await kv.mirror({ signal: lost })).on("change", listener);
    const closed = await kv.mirror({ signal });
    const plain = await kv.mirror();
    closed.close();
    const heal = sim.isolate(client.name);
    await aborted(lost);
    heal();
    await sim.client().kv.put("a", "1");
    await sim.until(() => plain.has("a"));
    expect(() => ended.size).toThrow(lost.reason);
    expect([listener.mock.calls.length, closed.size, plain.size]).toEqual([0, 0, 1]);
  }, "cluster of 1"),
);
