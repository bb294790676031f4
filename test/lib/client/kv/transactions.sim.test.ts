/** Transactions, pipelined writes, limits and bad input. */

import { expect, test } from "vitest";
import { failureMessage } from "../../../../src/i18n/error-message.ts";
import { checkedTransaction } from "../../../../src/lib/client/kv/transactions.ts";
import { type Client, follow, hold, present, simulated } from "../simulated.ts";

const sum = (values: Iterable<string>) => [...values].reduce((total, value) => total + Number(value), 0);

test(
  "while transactions move money between accounts during network faults and a leader change, every reader and watcher sees the same total",
  simulated(async (sim) => {
    const keys = ["bank/a", "bank/b", "bank/c"];
    await sim.client().kv.transact({ write: keys.map((put) => ({ put, value: "100" })) });
    const sums = new Set<number>();
    const seen = follow(sim.client(), "bank/");
    seen.onBatch = () => sums.add(sum(seen.state.values()));
    const outcomes = new Set<boolean>();
    const transfer = async ({ kv }: Client, offset: number) => {
      for (let round = offset; round < offset + 30; round++) {
        const { items } = await kv.list("bank/");
        sums.add(sum(items.map((entry) => entry.string())));
        const pair = [present(items[round % 3]), present(items[(round + 1) % 3])];
        const { done } = await kv.transact({
          expect: pair.map(({ key, revision }) => ({ key, revision })),
          write: pair.map((entry, at) => ({
            put: entry.key,
            value: String(entry.json<number>() + (at === 0 ? -round : round)),
          })),
        });
        outcomes.add(done);
      }
    };
    const lossy = { from: null, to: null, loss: 0.02, duplication: 0.05, reordering: 0.05, reorderMs: 20 };
    sim.environment.conditions.begin(lossy);
    const transfers = [0, 1, 2].map((offset) => transfer(sim.client({ callTimeoutMs: 60_000 }), offset));
    await sim.sleep(100);
    await Promise.all([sim.replaceLeader(), ...transfers]);
    expect([sums, outcomes.size]).toEqual([new Set([300]), 2]);
  }),
);

test(
  "a transaction whose answer is lost is retried, runs once, and reports its first outcome",
  simulated(async (sim) => {
    const client = sim.client();
    const other = sim.client();
    await client.kv.put("warm", "x");
    const heal = sim.cut(null, client.name);
    const create = () =>
      client.kv.transact({ expect: [{ key: "a", absent: true }], write: [{ put: "a", value: "1" }] });
    const outcomes = Promise.all([create(), create()]);
    await sim.sleep(100);
    const created = await other.kv.get("a");
    await other.kv.delete("a");
    await sim.replaceLeader();
    heal();
    expect(await outcomes).toMatchObject([{ done: true, revision: created?.revision }, { done: false }]);
    expect(await other.kv.get("a")).toBeNull();
  }),
);

test(
  "256 concurrent puts are pipelined, and finish within 50 ms in all",
  simulated(async (sim) => {
    const { kv } = sim.client();
    await kv.put("warm", "x");
    const beganMs = sim.now;
    await Promise.all(Array.from({ length: 256 }, () => kv.put("a", "x")));
    expect(sim.now - beganMs).toBeLessThan(50);
  }),
);

test.each([1, 2, 3])(
  "concurrent puts run once each and in the order of the calls, whatever the network does (seed %i)",
  (seed) =>
    simulated(
      async (sim) => {
        const client = sim.client({ callTimeoutMs: 120_000 });
        const seen = follow(sim.client(), "k");
        await sim.until(() => seen.lines.length === 1);
        for (const [from, to] of [
          [client.name, null],
          [null, client.name],
        ] as const)
          sim.environment.conditions.begin({ from, to, loss: 0.1, duplication: 0.2, reordering: 0.3, reorderMs: 50 });
        const puts = [];
        for (let value = 0; value < 1200; value++) {
          puts.push(client.kv.put("k", String(value)));
          if (value % 40 === 0) await sim.sleep(1);
          if (value % 500 === 499) await sim.replaceLeader();
        }
        const revisions = await Promise.all(puts);
        await sim.until(() => seen.state.get("k") === "1199");
        expect(seen.lines.slice(1)).toEqual(revisions.map((_, value) => `k=${value}`));
        expect(seen.revisions).toEqual(revisions);
      },
      "cluster of 3",
      seed,
    )(),
);

test(
  "a store over its quota refuses writes that grow it, but still deletes keys, grants locks and expires TTLs",
  simulated(async (sim) => {
    const client = sim.client();
    const { kv, limits } = client;
    await kv.put("big", "x".repeat(1000));
    await kv.put("ttl", "x", { ttlMs: 500 });
    const { usedBytes } = await limits.set({ storeBytes: 100 });
    expect(usedBytes).toBe(1003 + 4 + 2 * 256);
    const full = { code: "LIMIT_EXCEEDED", values: { limit: "storeBytes", allowed: 100, value: usedBytes + 258 } };
    await expect(kv.put("a", "x")).rejects.toMatchObject(full);
    await expect(kv.put("a", "x", { ttlMs: 5 })).rejects.toMatchObject(full);
    await expect(client.once("a", () => {})).rejects.toMatchObject({ code: "LIMIT_EXCEEDED" });
    await client.locks.request("job", ({ kv }) => kv.put("big", "smaller"));
    await kv.delete("big");
    await sim.sleep(700);
    expect(await limits.get()).toMatchObject({ usedBytes: 0, storeBytes: 100 });
  }, "cluster of 1"),
);

test(
  "a call that exceeds a limit gets LIMIT_EXCEEDED with the name of that limit",
  simulated(async (sim) => {
    const client = sim.client();
    const { kv } = client;
    await client.limits.set({
      leases: 1,
      waiters: 1,
      holders: 1,
      watchers: 1,
      ephemeralKeys: 1,
      transactionOperations: 2,
      leaseTtlMs: 3000,
    });
    const exceeds = (call: Promise<unknown>, limit: string, value: number) =>
      expect(call).rejects.toMatchObject({ code: "LIMIT_EXCEEDED", values: { limit, value } });
    await exceeds(
      sim.client({ ttlMs: 4000 }).locks.request("a", () => {}),
      "leaseTtlMs",
      4000,
    );
    hold(client, "job");
    hold(client, "job");
    await kv.put("e1", "x", { ephemeral: true });
    await exceeds(kv.put("e2", "x", { ephemeral: true }), "ephemeralKeys", 2);
    await exceeds(
      client.locks.request("job", () => {}),
      "waiters",
      2,
    );
    await exceeds(
      client.locks.request("other", () => {}),
      "holders",
      2,
    );
    await exceeds(
      sim
        .client()
        .election("e")
        .run(() => {}),
      "leases",
      2,
    );
    await exceeds(kv.transact({ write: [..."abc"].map((key) => ({ delete: key })) }), "transactionOperations", 3);
    const first = follow(client, "");
    await sim.until(() => first.cursor);
    await sim.sleep(50);
    await exceeds(kv.watch({ after: first.cursor }).next(), "watchers", 2);
    expect((await kv.listKeys()).items.map(({ key }) => key)).toEqual(["e1"]);
  }, "cluster of 1"),
);

test(
  "limits.get returns the defaults at first, and limits.set changes only the given limits and returns all of them",
  simulated(async (sim) => {
    const { limits } = sim.client();
    const defaults = {
      storeBytes: 2 ** 30,
      leaseTtlMs: 600_000,
      transactionOperations: 128,
      leases: 20_000,
      ephemeralKeys: 10_000,
      holders: 50_000,
      waiters: 50_000,
      watchers: 10_000,
      usedBytes: 0,
    };
    expect(await limits.get()).toEqual(defaults);
    await limits.set({ holders: 7 });
    expect(await limits.set({ waiters: 8 })).toEqual({ ...defaults, holders: 7, waiters: 8 });
  }, "cluster of 1"),
);

const untyped = (value: unknown) => value as never;
const work = () => {};

test(
  "bad input gets an error that names the value, and nothing is sent",
  simulated(async (sim) => {
    const client = sim.client();
    const { kv, locks } = client;
    const calls: [string, unknown, () => unknown][] = [
      ["name", "", () => locks.request("", work)],
      ["name", 7, () => client.election(untyped(7))],
      ["name", "\ud800", () => client.once("\ud800", work)],
      ["limit", 0, () => locks.request("a", { limit: 0 }, work)],
      ["callback", "undefined", () => locks.request("a", {}, untyped(undefined))],
      ["mode", "both", () => locks.request("a", untyped({ mode: "both" }), work)],
      ["signal", "an object", () => locks.request("a", { signal: untyped(new AbortController()) }, work)],
      ["drainMs", -1, () => client.election("a").run(work, { drainMs: -1 })],
      ["keepMs", 0, () => client.once("a", work, { keepMs: 0 })],
      ["ttlMs", 0, () => kv.put("a", "x", { ttlMs: 0 })],
      ["ttlMs", 1.5, () => kv.put("a", "x", { ttlMs: 1.5 })],
      ["options", "ttl", () => kv.put("a", "x", untyped({ ttl: 5 }))],
      ["value", "Number", () => kv.put("a", untyped(10))],
      ["key", "a", () => kv.transact({ write: [{ put: "a", value: "x" }, { delete: "a" }] })],
      ["expect", "a", () => kv.transact({ expect: [untyped({ key: "a" })] })],
      ["expect", "a", () => kv.transact({ expect: [untyped({ key: "a", absent: false })] })],
      ["key", "undefined", () => kv.transact({ write: [untyped(null)] })],
      ["transaction", "writes", () => kv.transact(untyped({ writes: [] }))],
      ["after", "7", () => kv.watch({ after: "7" }).next()],
      ["after", "other.1.2.3", () => kv.watch({ after: "other.1.2.3" }).next()],
      ["watchers", 0, () => client.limits.set({ watchers: 0 })],
    ];
    const before = sim.committed;
    for (const [option, value, call] of calls)
      await expect((async () => call())()).rejects.toMatchObject({ code: "INVALID_OPTION", values: { option, value } });
    await sim.sleep(100);
    expect(sim.committed).toBe(before);
  }, "cluster of 1"),
);

test(
  "lock names, keys and values with special characters come back unchanged",
  simulated(async (sim) => {
    const client = sim.client();
    for (const name of ["\ufeffbom", "a.* >\r\nPUB x", "__proto__", "发票/😀"]) {
      await client.locks.request(name, async ({ kv }) => {
        await kv.put(name, name, { ephemeral: true });
        expect((await client.locks.query({ prefix: name })).map((lock) => lock.name)).toEqual([name]);
      });
      expect(`${(await client.kv.get(name))?.value}`).toBe(name);
      const { value: batch } = await client.kv.watch({ prefix: name }).next();
      expect(batch?.type === "reset" && batch.entries.map((entry) => [entry.key, entry.string()])).toEqual([
        [name, name],
      ]);
    }
  }, "cluster of 1"),
);

test("a transaction copies the value in a condition, so the caller may change its buffer afterwards", () => {
  const value = Uint8Array.of(1);
  const { conditions } = checkedTransaction({ expect: [{ key: "a", value }] });
  value[0] = 2;
  expect(conditions).toMatchObject([{ value: Uint8Array.of(1) }]);
});

test(
  "TOO_LARGE says what is too large and names its key, in the library and in both languages of the commands",
  simulated(async (sim) => {
    const client = sim.client();
    const { kv } = client;
    const huge = new Uint8Array(300_000);
    const large = new Uint8Array(200_000);
    const write = [
      { put: "other", value: new Uint8Array(100_000) },
      { put: "my/key", value: large },
    ];
    const calls: [what: string, words: string, call: () => Promise<unknown>][] = [
      ["value", "the value for the key", () => kv.put("my/key", huge)],
      ["value", "the value for the key", () => kv.put("my/key", huge, { ttlMs: 1000 })],
      ["value", "the value for the key", () => kv.update("my/key", () => huge)],
      ["expectedValue", "the expected value", () => kv.compareAndSet("my/key", { type: "value", value: huge }, "")],
      ["expectedValue", "the expected value", () => kv.transact({ expect: [{ key: "my/key", value: huge }] })],
      ["write", "with its expected value", () => kv.compareAndSet("my/key", { type: "value", value: large }, large)],
      ["transaction", "the transaction", () => kv.transact({ write })],
      ["electionValue", "the election", () => client.election("my/key").run(work, { value: large })],
    ];
    for (const [what, words, call] of calls) {
      const error = await (async () => call())().catch((thrown) => thrown);
      expect(error).toMatchObject({ code: "TOO_LARGE", values: { what } });
      for (const message of [error.message, failureMessage("en", error)])
        expect(message).toMatch(new RegExp(`${words}.*my/key|my/key.*${words}`));
      expect(failureMessage("zh", error)).toMatch(/my\/key.*字节/);
    }
  }, "cluster of 1"),
);
