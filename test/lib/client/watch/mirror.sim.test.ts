/** Watches of one key, mirrors, and typed JSON keys, on a simulated cluster. */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { newHostLink } from "../../../../src/lab/simulator/environment/host-link.ts";
import { HOLD_MS } from "../../../../src/lib/client/calls/store-access.ts";
import type { JsonBatch } from "../../../../src/lib/client/kv/json-kv.ts";
import type { InputSchema } from "../../../../src/lib/service/typed-machine/definition.ts";
import { deferred, type Simulation, simulated } from "../simulated.ts";

const textsOf = (map: ReadonlyMap<string, { string(): string }>) =>
  [...map].map(([key, entry]) => `${key}=${entry.string()}`).sort();

async function greatestAgeMs(sim: Simulation, mirror: { ageMs: number }, forMs: number): Promise<number> {
  let greatestMs = 0;
  for (const endMs = sim.now + forMs; sim.now < endMs; await sim.sleep(50))
    greatestMs = Math.max(greatestMs, mirror.ageMs);
  return greatestMs;
}

describe("a watch of one key", () => {
  test(
    "yields only that key, and receives no data for longer keys that begin with it, also when it resumes from a cursor",
    simulated(async (sim) => {
      const writer = sim.client();
      const reader = sim.client();
      const writeOthers = () => writer.kv.put("mode2", new Uint8Array(100_000));
      await Promise.all([writer.kv.put("mode", "a"), writeOthers()]);
      const watch = reader.kv.watch({ key: "mode" });
      const { value: reset } = await watch.next();
      expect(reset).toMatchObject({ type: "reset", entries: [{ key: "mode" }] });
      const next = watch.next();
      await writeOthers();
      await sim.sleep(100);
      const writtenAtMs = sim.now;
      const revision = await writer.kv.put("mode", "b");
      expect((await next).value).toMatchObject({ changes: [{ key: "mode", revision }] });
      expect(sim.now - writtenAtMs).toBeLessThan(HOLD_MS / 2);
      await Promise.all(Array.from({ length: 1100 }, (_, at) => writer.kv.put(`mode/${at}`, "")));
      const { value: resumed } = await reader.kv.watch({ key: "mode", after: reset?.cursor }).next();
      expect(resumed).toMatchObject({ changes: [{ key: "mode", revision }] });
      expect(reader.traffic.received).toBeLessThan(5000);
    }),
  );

  test(
    "gets no other key, even while the same client watches that key as a prefix",
    simulated(async (sim) => {
      const { kv } = sim.client();
      const [one, all] = await Promise.all([kv.mirror({ key: "mode" }), kv.mirror({ prefix: "mode" })]);
      await kv.transact({ write: ["mode", "mode2"].map((put) => ({ put, value: "1" })) });
      await sim.until(() => all.size === 2 && one.size > 0);
      expect(textsOf(one)).toEqual(["mode=1"]);
      const { value: batch } = await kv.watch({ prefix: "mode" }).next();
      expect((await kv.watch({ key: "mode", after: batch?.cursor }).next()).value?.type).toBe("reset");
      for (const options of [{ key: "" }, { key: "a", prefix: "a" }])
        await expect(kv.watch(options).next()).rejects.toMatchObject({ values: { option: "key" } });
    }),
  );
});

describe("kv.mirror, a local copy of a prefix", () => {
  test(
    "begins with the current keys, emits one change event for a transaction, is read-only, and stops when it is closed",
    simulated(async (sim) => {
      const client = sim.client();
      const { kv } = client;
      await Promise.all([kv.put("c/a", "1"), kv.put("other", "1")]);
      const mirror = await kv.mirror({ prefix: "c/" });
      expect(textsOf(mirror)).toEqual(["c/a=1"]);
      expect(mirror.ageMs).toBeLessThan(1000);
      const events: string[][] = [];
      mirror.on("change", (changes) =>
        events.push(changes.map(({ key, previous, entry }) => `${key} ${previous?.string()} ${entry?.string()}`)),
      );
      const removed = vi.fn();
      mirror.on("change", removed).off("change", removed);
      await kv.transact({ write: [{ delete: "c/a" }, { put: "c/b", value: "2" }] });
      await sim.until(() => events.length > 0);
      expect(events).toEqual([["c/a 1 undefined", "c/b undefined 2"]]);
      expect(removed).not.toHaveBeenCalled();
      expect(mirror.get("c/b")).toEqual(await kv.get("c/b"));
      for (const method of ["set", "delete", "clear"])
        expect(() => Reflect.get(mirror, method).call(mirror, "c/b")).toThrow("read-only");
      await mirror[Symbol.asyncDispose]();
      await kv.put("c/c", "3");
      await sim.sleep(1000);
      expect([textsOf(mirror), client.stats().watches]).toEqual([["c/b=2"], 0]);
    }),
  );

  test(
    "has an ageMs of a few seconds at most in a healthy cluster, which grows during an outage and falls again afterwards",
    simulated(async (sim) => {
      const { kv } = sim.client();
      const mirror = await kv.mirror();
      const healthyMs = await greatestAgeMs(sim, mirror, 20_000);
      expect(healthyMs).toBeGreaterThan(HOLD_MS);
      expect(healthyMs).toBeLessThan(2 * HOLD_MS + 300);
      const start = sim.stopAll();
      await sim.sleep(15_000);
      expect(mirror.ageMs).toBeGreaterThanOrEqual(15_000);
      start();
      await sim.until(() => mirror.ageMs < 2 * HOLD_MS, 15_000);
    }),
  );

  test(
    "never reports an ageMs that makes it look fresher than it is, while it catches up over a slow link",
    simulated(async (sim) => {
      const { kv } = sim.client();
      const mirror = await sim.client({ hostLink: newHostLink(500_000) }).kv.mirror();
      await Promise.all(Array.from({ length: 20 }, (_, at) => kv.put(`k${at}`, new Uint8Array(200_000))));
      const writtenAtMs = sim.now;
      await sim.until(() => mirror.ageMs < sim.now - writtenAtMs);
      expect(mirror.size).toBe(20);
    }),
  );

  test(
    "drops the keys that a rollback has undone, and emits changes only for those keys",
    simulated(async (sim) => {
      const { kv } = sim.client();
      await kv.put("kept", "1");
      const mirror = await kv.mirror();
      const restore = sim.backUp();
      await sim.leader();
      await kv.put("undone", "1");
      await sim.until(() => mirror.size === 2);
      const changed: string[] = [];
      mirror.on("change", (changes) => changed.push(...changes.map(({ key }) => key)));
      restore();
      await sim.until(() => changed.length > 0);
      expect([changed, textsOf(mirror)]).toEqual([["undone"], ["kept=1"]]);
    }),
  );

  test(
    "fails to open if its signal aborts or the client closes first, and ignores the signal once it is open",
    simulated(async (sim) => {
      const client = sim.client();
      const cutOff = sim.client();
      const stop = new AbortController();
      const mirror = await client.kv.mirror({ signal: stop.signal });
      sim.isolate(cutOff.name);
      const aborted = cutOff.kv.mirror({ signal: stop.signal });
      const closed = cutOff.kv.mirror();
      stop.abort("stop");
      await expect(aborted).rejects.toBe("stop");
      await Promise.all([expect(closed).rejects.toMatchObject({ code: "CLIENT_CLOSED" }), cutOff.close()]);
      await client.kv.put("a", "1");
      await sim.until(() => mirror.has("a"));
    }),
  );

  test(
    "emits a LIMIT_EXCEEDED error when the cluster's limit on watchers is exceeded",
    simulated(async (sim) => {
      const client = sim.client();
      await client.limits.set({ watchers: 1 });
      await client.kv.mirror();
      await sim.sleep(100);
      const codes: string[] = [];
      (await sim.client().kv.mirror()).on("error", ({ code }) => codes.push(code));
      await sim.until(() => codes.length > 0);
      expect(codes).toEqual(["LIMIT_EXCEEDED"]);
    }),
  );
});

/** A synchronous schema that turns `{ n: "7" }` into the number 7. Its validator throws on null. */
const sync: InputSchema<{ n: string }, number> = {
  "~standard": {
    validate(value) {
      const { n } = value as { n: unknown };
      return typeof n === "string" ? { value: Number(n) } : { issues: [{ message: "expected text", path: ["n"] }] };
    },
  },
};
const async: typeof sync = { "~standard": { validate: async (value) => sync["~standard"].validate(value) } };

describe.each(Object.entries({ sync, async }))("kv.json with a schema that is %s", (_, schema) => {
  test(
    "a write stores the value as given, and a read returns it as transformed by the schema",
    simulated(async (sim) => {
      const { kv } = sim.client();
      const typed = kv.json("配置/", schema);
      const revision = await typed.put("a", { n: "7" });
      expect((await kv.get("配置/a"))?.string()).toBe('{"n":"7"}');
      expect([await typed.get("a"), await typed.get("b")]).toEqual([{ key: "a", revision, value: 7 }, null]);
      for (const key of ["a", "b"]) await typed.update(key, (entry) => ({ n: String((entry?.value ?? 0) + 1) }));
      expect(await typed.list({ limit: 1 })).toMatchObject({ items: [{ key: "a", value: 8 }], next: "a" });
      expect(await typed.list({ after: "a" })).toMatchObject({ items: [{ key: "b", value: 1 }], next: null });
      await typed.delete("a");
      expect(await kv.count()).toBe(1);
    }),
  );

  test(
    "refuses to write or return an invalid value, with an error that names the key and the reason",
    simulated(async (sim) => {
      const { kv } = sim.client();
      const typed = kv.json("p/", schema);
      const invalid = (reason: string) => ({
        code: "INVALID_VALUE",
        values: { key: "p/a", reason: expect.stringContaining(reason) },
      });
      for (const [value, reason] of [
        // The asynchronous schema only calls the other one, so nothing shows that `n` is not a key of a dictionary.
        [{ n: 7 }, `value.${schema === sync ? "n" : "*"} fails the schema`],
        [{ n: "7", at: new Date() }, "value.at is a Date"],
        [undefined, "value is undefined"],
        [null, "has thrown"],
      ] as [never, string][]) {
        await expect(typed.put("a", value)).rejects.toMatchObject(invalid(reason));
        await expect(typed.update("a", () => value)).rejects.toMatchObject(invalid(reason));
      }
      expect(await kv.count()).toBe(0);
      await kv.put("p/a", "{");
      for (const call of [() => typed.get("a"), () => typed.list(), () => typed.update("a", () => ({ n: "1" }))])
        await expect(call()).rejects.toMatchObject(invalid("JSON"));
    }),
  );

  test(
    "its watches and mirrors report an invalid value, and go on with the other keys",
    simulated(async (sim) => {
      const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
      onTestFinished(() => warn.mockRestore());
      const { kv } = sim.client();
      const typed = kv.json("p/", schema);
      await Promise.all([kv.put("p/bad", Uint8Array.of(34, 255, 34)), typed.put("a", { n: "1" })]);
      const watch = typed.watch();
      const mirror = await typed.mirror();
      const next = async () => (await watch.next()).value as JsonBatch<number>;
      expect(await next()).toMatchObject({ entries: [{ key: "a", value: 1 }], invalid: [{ key: "bad" }] });
      expect([[...mirror.keys()], [...mirror.invalid.keys()]]).toEqual([["a"], ["bad"]]);
      expect(warn.mock.calls).toEqual([[expect.stringContaining("p/bad"), expect.anything()]]);
      const errors: unknown[] = [];
      mirror.on("error", ({ values }) => errors.push(values.key));
      await kv.transact({
        write: [{ put: "p/a", value: "null" }, { put: "p/b", value: '{"n":"2"}' }, { delete: "p/bad" }],
      });
      expect(await next()).toMatchObject({
        changes: [
          { type: "invalid", key: "a", error: { code: "INVALID_VALUE" } },
          { type: "put", key: "b", value: 2 },
          { type: "delete", key: "bad" },
        ],
      });
      await sim.until(() => errors.length > 0);
      expect([[...mirror.keys()], [...mirror.invalid.keys()], errors]).toEqual([["b"], ["a"], ["p/a"]]);
      expect(mirror.get("b")).toEqual(await typed.get("b"));
    }),
  );
});

test(
  "a kv.json put with a synchronous schema stays in order with the client's other writes",
  simulated(async (sim) => {
    const { kv } = sim.client();
    await Promise.all([kv.json("", sync).put("a", { n: "1" }), kv.delete("a")]);
    expect(await kv.get("a")).toBeNull();
  }),
);

test(
  "while a slow schema is still validating a change, the ageMs of a kv.json mirror keeps growing",
  simulated(async (sim) => {
    const { kv } = sim.client();
    const checked = deferred();
    const slow = { "~standard": { validate: (value: unknown) => checked.promise.then(() => ({ value })) } };
    const mirror = await kv.json("", slow).mirror();
    await kv.put("a", "1");
    await sim.sleep(20_000);
    expect([mirror.size, mirror.ageMs >= 20_000]).toEqual([0, true]);
    checked.resolve();
    await sim.until(() => mirror.size === 1 && mirror.ageMs < 2 * HOLD_MS);
  }),
);

test(
  "kv.json writes honour ttlMs, ephemeral and revision, and return what they have written or deleted",
  simulated(async (sim) => {
    const client = sim.client();
    const typed = client.kv.json("p/", sync);
    const other = sim.client().kv.json("p/", sync);
    const keys = async () => (await other.list()).items.map(({ key }) => key);
    const revision = await typed.put("a", { n: "1" });
    expect(await typed.delete("a", { revision: revision + 1 })).toBeNull();
    expect(await typed.delete("a", { revision })).toBe(revision);
    for (const [key, options] of Object.entries({ ttl: { ttlMs: 1000 }, ephemeral: { ephemeral: true } })) {
      await typed.put(`put ${key}`, { n: "1" }, options);
      expect(await typed.update(`update ${key}`, () => ({ n: "2" }), options)).toEqual(
        await typed.get(`update ${key}`),
      );
    }
    await sim.sleep(2000);
    expect(await keys()).toEqual(["put ephemeral", "update ephemeral"]);
    await client.close();
    expect(await keys()).toEqual([]);
  }, "cluster of 1"),
);

test(
  "list, mirror and watch of kv.json select by prefix or key, and the watch resumes from a cursor and ends with its signal",
  simulated(async (sim) => {
    const { kv } = sim.client();
    const typed = kv.json("p/", sync);
    const { revision } = await kv.transact({
      write: ["p/a", "p/ab", "p/b"].map((put) => ({ put, value: '{"n":"1"}' })),
    });
    expect(await typed.list({ prefix: "a" })).toMatchObject({ items: [{ key: "a" }, { key: "ab" }], revision });
    expect([...(await typed.mirror({ prefix: "b" })).keys()]).toEqual(["b"]);
    expect([...(await typed.mirror({ key: "a" })).keys()]).toEqual(["a"]);
    const { value: reset } = await typed.watch({ key: "a" }).next();
    expect(reset).toMatchObject({ type: "reset", entries: [{ key: "a", revision, value: 1 }] });
    const spoiled = await kv.put("p/a", "{");
    const deleted = await kv.transact({ write: [{ delete: "p/a" }, { delete: "p/ab" }] });
    const stop = new AbortController();
    const resumed = typed.watch({ key: "a", after: reset?.cursor, signal: stop.signal });
    expect((await resumed.next()).value).toMatchObject({
      changes: [
        { type: "invalid", key: "a", revision: spoiled },
        { type: "delete", key: "a", revision: deleted.revision, cause: "deleted" },
      ],
    });
    const last = resumed.next();
    stop.abort();
    expect((await last).done).toBe(true);
  }, "cluster of 1"),
);
