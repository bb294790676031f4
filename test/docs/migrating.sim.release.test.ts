/** Runs the replacements that the tables of migrating.md give, as they are written there, on a simulated cluster. */
import { describe, expect, test } from "vitest";
import { aborted, type Client, simulated, TTL_MS } from "../lib/client/simulated.ts";
import { chineseOf, read } from "./pages.ts";

const PAGE = "docs/migrating.md";

/** Returns the code that both languages give in the row that contains `row`. `part` chooses among several pieces. */
function replacementFor(row: string, part = "graft."): string {
  const line = read(PAGE)
    .split("\n")
    .find((each) => each.startsWith("|") && each.includes(row));
  const code = line
    ?.split("|")[2]
    ?.match(/`[^`]+`/g)
    ?.find((each) => each.includes(part));
  if (code === undefined) throw new Error(`${PAGE} has no replacement for ${row}`);
  expect(read(chineseOf(PAGE))).toContain(code);
  return code.slice(1, -1);
}

const evaluate = (code: string, variables: Record<string, unknown>): Promise<unknown> =>
  new Function(...Object.keys(variables), `return (async () => ${code})()`)(...Object.values(variables));

describe("a program that comes from etcd3", () => {
  test.each([
    ["string", ["0", "", null]],
    ["json", [0, false, null]],
  ])("gets null from the replacement of %s() only for an absent key", (method, expected) =>
    simulated(async (sim) => {
      const graft = sim.client();
      await graft.kv.put("zero", "0");
      await graft.kv.put("falsy", method === "json" ? "false" : "");
      const code = replacementFor(`client.get(key).${method}()`);
      const answers = ["zero", "falsy", "absent"].map((key) => evaluate(code, { graft, key }));
      expect(await Promise.all(answers)).toEqual(expected);
    }, "cluster of 1")(),
  );

  test(
    "gets each previous value once from the replacement of getPrevious, although its writes conflict",
    simulated(async (sim) => {
      const code = `{ await ${replacementFor("value(value).getPrevious()")}; return previous?.string() ?? "absent"; }`;
      const swap = (value: string) => evaluate(code, { graft: sim.client(), key: "key", value, previous: null });
      const previous = await Promise.all(["a", "b", "c"].map(swap));
      const last = (await sim.client().kv.get("key"))?.string();
      expect([...previous, last].sort()).toEqual(["a", "absent", "b", "c"]);
    }, "cluster of 1"),
  );

  test(
    "deletes an entry that it has read only if the entry is unchanged, and gets null otherwise",
    simulated(async (sim) => {
      const graft = sim.client();
      const code = replacementFor("delete().key(key).getPrevious()");
      await graft.kv.put("key", "old");
      const old = await graft.kv.get("key");
      const revision = await graft.kv.put("key", "new");
      expect(await evaluate(code, { graft, key: "key", entry: old })).toBeNull();
      expect(await evaluate(code, { graft, key: "key", entry: await graft.kv.get("key") })).toBe(revision);
    }, "cluster of 1"),
  );

  test(
    "keeps the value and the TTL, and raises the revision with the replacement of touch, which throws for an absent key",
    simulated(async (sim) => {
      const graft = sim.client();
      const code = replacementFor("touch()");
      const revision = await graft.kv.put("key", Uint8Array.of(0xff, 0), { ttlMs: 1000 });
      await evaluate(code, { graft, key: "key" });
      const entry = await graft.kv.get("key");
      expect([...(entry?.value ?? [])]).toEqual([0xff, 0]);
      expect(entry?.revision).toBeGreaterThan(revision);
      await sim.sleep(5000);
      expect(await graft.kv.get("key")).toBeNull();
      await expect(evaluate(code, { graft, key: "absent" })).rejects.toThrow(TypeError);
    }, "cluster of 1"),
  );

  test(
    "lists keys in ascending order, and can sort them by their last writes",
    simulated(async (sim) => {
      const { kv } = sim.client();
      for (const key of ["b", "c", "a"]) await kv.put(key, "");
      const { items } = await kv.list();
      expect(await evaluate(replacementFor("sort(", "toSorted"), { items })).toMatchObject(
        ["b", "c", "a"].map((key) => ({ key })),
      );
      expect(items.map(({ key }) => key)).toEqual(["a", "b", "c"]);
    }, "cluster of 1"),
  );

  test(
    "proclaims a value as the leader with a key that others watch, and that outlasts the term",
    simulated(async (sim) => {
      const leader = sim.client();
      const observer = sim.client();
      const code = replacementFor("proclaim", "kv.put");
      const batches = observer.kv.watch({ key: "address" });
      await batches.next();
      const resign = new AbortController();
      const work = ({ kv }: Pick<Client, "kv">) =>
        evaluate(code, { kv, key: "address", value: "10.0.0.7" }).then(() => resign.abort());
      await leader.election("role").run(work, { signal: resign.signal });
      expect((await batches.next()).value).toMatchObject({ changes: [{ type: "put", key: "address" }] });
      expect((await observer.kv.get("address"))?.string()).toBe("10.0.0.7");
    }, "cluster of 1"),
  );

  test(
    "learns of the end of its lease from the signal of a lock",
    simulated(async (sim) => {
      const client = sim.client();
      const { signal } = await client.locks.acquire("role");
      client.host.pause();
      await sim.sleep(2 * TTL_MS);
      client.host.resume();
      await aborted(signal);
      expect(signal.reason).toMatchObject({ code: "LOCK_LOST" });
    }, "cluster of 1"),
  );
});

describe("two replicas that left a redlock to expire", () => {
  const ms = 5000;

  test.each([
    ["once", "Do a task", (code: string) => code],
    ["compareAndSet", "Let one caller", (code: string) => `${code} && task()`],
  ])("run their task once in each period with %s", (_, row, programOf) =>
    simulated(async (sim) => {
      const replicas = [sim.client(), sim.client()];
      const code = programOf(replacementFor(row));
      const runs: number[] = [];
      for (const period of [1, 2, 3]) {
        const task = () => runs.push(period);
        for (const graft of replicas) await evaluate(code, { graft, name: "report", task, ms });
        await sim.sleep(ms + 1000);
      }
      expect(runs).toEqual([1, 2, 3]);
    }, "cluster of 1")(),
  );

  test(
    "run their task once at each tick with a schedule",
    simulated(async (sim) => {
      const ticks: number[] = [];
      const task = ({ dueAt }: { dueAt: Date }) => ticks.push(dueAt.getTime());
      const replicas = [sim.client(), sim.client()];
      const code = replacementFor("Run a job");
      const running = replicas.map((graft) => evaluate(code, { graft, name: "report", task, ms }));
      await sim.until(() => ticks.length === 3);
      await Promise.all([...replicas.map((graft) => graft.close()), ...running]);
      expect(ticks.map((tick) => tick - (ticks[0] ?? 0))).toEqual([0, ms, 2 * ms]);
    }, "cluster of 1"),
  );
});
