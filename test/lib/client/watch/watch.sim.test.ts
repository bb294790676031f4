/** Watches. Several tests reproduce bugs that other systems have shipped. */
import { expect, test } from "vitest";
import { DEFAULT_OPERATOR_LIMITS } from "../../../../src/lib/store/limits.ts";
import { type Client, deferred, follow, present, simulated } from "../simulated.ts";

const LARGE = new Uint8Array(250_000);
const SMALL_LOG = "cluster of 3, snapshot every 20 entries, keep 0 entries";

/** Writes so much to another key that all earlier changes drop out of the store's bounded history of changes. */
async function churn({ kv }: Client) {
  for (let bytes = 0; bytes <= DEFAULT_OPERATOR_LIMITS.historyBytes; bytes += LARGE.length)
    await kv.put("other", LARGE);
}

const numbered = (count: number, from = 0) => Array.from({ length: count }, (_, at) => `a/k=${from + at}`);

test(
  "a watch begins with the current keys of its prefix, and then gets each change under that prefix",
  simulated(async (sim) => {
    const { kv } = sim.client();
    await kv.put("a/1", "one");
    const seen = follow(sim.client(), "a/");
    await sim.until(() => seen.lines.length === 1);
    expect([...seen.state]).toEqual([["a/1", "one"]]);
    await Promise.all([kv.put("b/1", "x"), kv.put("a/2", "two"), kv.delete("a/1"), kv.delete("a/absent")]);
    await sim.until(() => seen.lines.length === 3, 100);
    expect(seen.lines).toEqual(["reset", "a/2=two", "a/1 deleted"]);
  }),
);

test(
  "when a node that caught up by snapshot becomes leader, a lagging watch gets a reset with the full state, and its revisions never go back",
  simulated(async (sim) => {
    const writer = sim.client();
    const watcher = sim.client();
    const seen = follow(watcher, "a/");
    await sim.until(() => seen.lines.length === 1);
    const leader = await sim.leader();
    const laggard = present(sim.nodes.find((node) => node !== leader));
    await writer.kv.put("a/k", "0");
    await sim.until(() => seen.lines.length === 2);
    const heals = [sim.isolate(laggard.name), sim.isolate(watcher.name)];
    for (let value = 1; value <= 60; value++) await writer.kv.put("a/k", String(value));
    heals[0]?.();
    await sim.until(() => laggard.state?.appliedIndex === sim.committed);
    expect(laggard.state?.snapshot?.last.index).toBeGreaterThan(20);
    await leader.driver?.transferLeadership(laggard.id);
    heals[1]?.();
    await sim.until(() => seen.state.get("a/k") === "60");
    await writer.kv.put("a/k", "61");
    await sim.until(() => seen.state.get("a/k") === "61");
    expect(seen.lines).toEqual(["reset", "a/k=0", "reset", "a/k=61"]);
    expect(seen.revisions).toEqual(seen.revisions.toSorted((a, b) => a - b));
  }, SMALL_LOG),
);

test(
  "a watch that stalls until a delete has dropped out of the change history gets a reset: the full state, without the deleted key",
  simulated(async (sim) => {
    const writer = sim.client();
    await writer.kv.put("a/doomed", "x");
    const seen = follow(sim.client(), "a/");
    const stall = deferred();
    seen.stalled = stall.promise;
    await sim.until(() => seen.lines.length === 1);
    // These two values are more than the client buffers for a watch, so it stops fetching changes.
    for (const value of [LARGE, LARGE]) await writer.kv.put("a/doomed", value);
    await sim.sleep(100);
    await writer.kv.delete("a/doomed");
    await churn(writer);
    await writer.kv.put("a/later", "y");
    stall.resolve();
    await sim.until(() => seen.state.has("a/later"));
    expect(seen.lines.map((line) => line.split("=")[0])).toEqual(["reset", "a/doomed", "a/doomed", "reset"]);
    expect([...seen.state.keys()]).toEqual(["a/later"]);
  }, "cluster of 1"),
);

test(
  "after heavy writes to other keys, a watch of a quiet prefix resumes from a recent cursor with exactly the later changes",
  simulated(async (sim) => {
    const writer = sim.client();
    const first = follow(sim.client(), "a/");
    await sim.until(() => first.lines.length === 1);
    const cursors = new Map<string, number>();
    first.onBatch = () => cursors.set(first.cursor, first.lines.length - 1);
    await churn(writer);
    await sim.sleep(4000);
    for (let value = 0; value < 4; value++) {
      await writer.kv.put("b", "noise");
      await sim.sleep(value * 1500);
      await Promise.all([writer.kv.put("b", "noise"), writer.kv.put("a/k", String(value))]);
    }
    await sim.sleep(100);
    expect(first.lines).toEqual(["reset", ...numbered(4)]);
    // A watch that resumes from any recent cursor, even that of an empty batch, gets exactly the changes after that
    // cursor.
    const recent = [...cursors].slice(-6);
    expect(recent.length).toBeGreaterThan(4);
    const resumed = recent.map(([cursor]) => follow(sim.client(), "a/", cursor));
    await sim.sleep(100);
    expect(resumed.map(({ lines }) => lines)).toEqual(recent.map(([, count]) => numbered(4 - count, count)));
  }, "cluster of 1"),
);

test(
  "a watcher whose leader hangs and is replaced resumes at the new leader within five seconds",
  simulated(async (sim) => {
    const writer = sim.client();
    const watcher = sim.client();
    const seen = follow(watcher, "a/");
    await sim.until(() => seen.lines.length === 1);
    await sim.sleep(100);
    const old = await sim.leader();
    const others = sim.nodes.filter((node) => node !== old);
    // The watcher misses the new leader's announcement, and the old leader never sends anything again.
    const deaf = others.map(({ name }) => sim.cut(name, watcher.name));
    old.host?.pause();
    await sim.until(() => others.some(({ isLeader }) => isLeader));
    await writer.kv.put("a/k", "0");
    for (const heal of deaf) heal();
    await sim.until(() => seen.lines.length === 2, 5000);
    expect(seen.lines).toEqual(["reset", "a/k=0"]);
  }),
);

test.each([0, 5])(
  "a watcher is reset when an older backup is restored, even if the restored cluster makes %i changes before the watcher reconnects",
  (count) =>
    simulated(async (sim) => {
      const writer = sim.client();
      const watcher = sim.client();
      const seen = follow(watcher, "a/");
      await writer.kv.put("a/kept", "x");
      await sim.until(() => seen.state.size === 1);
      const restore = sim.backUp();
      await writer.kv.put("a/lost", "x");
      await sim.until(() => seen.state.size === 2);
      const heal = sim.isolate(watcher.name);
      restore();
      for (let value = 0; value < count; value++) await writer.kv.put("a/k", String(value));
      heal();
      await sim.until(() => !seen.state.has("a/lost"));
      expect(seen.lines.at(-1)).toBe("reset");
      expect(Object.fromEntries(seen.state)).toEqual({ "a/kept": "x", ...(count > 0 && { "a/k": "4" }) });
    })(),
);

test(
  "a watch reports whether a key expired or its client closed, and misses no change when a message is dropped",
  simulated(async (sim) => {
    const writer = sim.client();
    const watcher = sim.client();
    const dying = sim.client();
    const closing = sim.client();
    const seen = follow(watcher, "a/");
    await sim.until(() => seen.lines.length === 1);
    await sim.sleep(100);
    const heal = sim.cut(null, watcher.name);
    await writer.kv.put("a/ttl", "x", { ttlMs: 300 });
    await sim.sleep(50);
    heal();
    await dying.kv.put("a/dies", "x", { ephemeral: true });
    await closing.kv.put("a/closes", "x", { ephemeral: true });
    dying.kill();
    await closing.close();
    await sim.until(() => seen.lines.length === 7);
    expect(seen.lines).toEqual([
      "reset",
      "a/ttl=x",
      "a/dies=x",
      "a/closes=x",
      "a/closes closed",
      "a/ttl expired",
      "a/dies expired",
    ]);
  }),
);

test(
  "a watch's initial state is consistent although it takes many pages to fetch and transactions go on meanwhile",
  simulated(async (sim) => {
    const writer = sim.client();
    const key = (at: number) => `a/${String(at).padStart(2, "0")}`;
    const value = (count: number) => String(count).padEnd(60_000);
    for (let at = 0; at < 20; at++) await writer.kv.put(key(at), value(0));
    let count = 0;
    const seen = follow(sim.client(), "a/");
    const pairs: unknown[] = [];
    seen.onBatch = () => pairs.push(seen.state.get(key(0)) === seen.state.get(key(19)) && seen.state.size);
    while (count++ < 30)
      await writer.kv.transact({ write: [0, 19].map((at) => ({ put: key(at), value: String(count) })) });
    await sim.until(() => seen.state.get(key(0)) === "30");
    expect(new Set(pairs)).toEqual(new Set([20]));
    expect(seen.lines.filter((line) => line === "reset")).toHaveLength(1);
  }, "cluster of 1"),
);

test(
  "watchers see every change once and in order through leader kills",
  simulated(async (sim) => {
    const writer = sim.client();
    const all = Array.from({ length: 5 }, () => follow(sim.client(), "a/"));
    await sim.until(() => all.every(({ lines }) => lines.length === 1));
    for (let round = 0; round < 5; round++) {
      const puts = Array.from({ length: 40 }, (_, at) => writer.kv.put("a/k", String(round * 40 + at)));
      await sim.sleep(round);
      await Promise.all([sim.replaceLeader(), ...puts]);
    }
    await sim.until(() => all.every(({ state }) => state.get("a/k") === "199"));
    for (const { lines } of all) expect(lines).toEqual(["reset", ...numbered(200)]);
  }),
);

test(
  "a watch that is given the cursor of another prefix starts over with the full state",
  simulated(async (sim) => {
    const client = sim.client();
    await client.kv.put("b/k", "x");
    const first = follow(client, "a/");
    await sim.until(() => first.cursor);
    const second = follow(client, "b/", first.cursor);
    await sim.until(() => second.state.size === 1, 100);
  }, "cluster of 1"),
);

test(
  "a watch finishes fetching its initial state although one of the large keys is rewritten all the time",
  simulated(async (sim) => {
    const { kv } = sim.client();
    for (let at = 0; at < 10; at++) await kv.put(`a/${at}`, new Uint8Array(60_000));
    const seen = follow(sim.client(), "a/");
    for (let writes = 0; seen.state.size === 0; writes++) {
      expect(writes).toBeLessThan(40);
      await kv.put("a/0", new Uint8Array(40_000));
    }
    expect(seen.state.size).toBe(10);
  }, "cluster of 1"),
);
