/** Live queries may get their results later, but must leave the leader and the connection to other calls. */
import { expect, test } from "vitest";
import { newHostLink } from "../../../../src/lab/simulator/environment/host-link.ts";
import { consume, type Halls, withHalls } from "./halls.ts";

/** Starts `each` different live queries on each of `clients` clients, and waits for their first results. */
async function watchers(sim: Halls, clients: number, each: number) {
  const halls = Array.from({ length: clients }, () => sim.hall());
  const all = halls.flatMap(({ watch }) => Array.from({ length: each }, (_, input) => consume(watch.count(input))));
  await sim.until(() => all.every(({ results }) => results.length > 0));
  return { halls, all };
}

/** Repeats `call` for `forMs`, and returns the time that each has taken. */
async function timesMs(sim: Halls, forMs: number, call: () => Promise<unknown>) {
  const times = [];
  for (const endMs = sim.now + forMs; sim.now < endMs; ) {
    const startMs = sim.now;
    await call();
    times.push(sim.now - startMs);
  }
  return times;
}

test.each([
  [1, 1000],
  [100, 10],
])(
  "beside %i clients with %i live queries of 0.2 ms, commands keep most of their rate, and all get the last",
  (clients, each) =>
    withHalls(async (sim) => {
      const { commands, queries } = sim.hall();
      const alone = await timesMs(sim, 500, () => commands.book("a"));
      sim.queryMs = 0.2;
      const { all } = await watchers(sim, clients, each);
      const { runs } = sim;
      const beside = await timesMs(sim, 1600, () => commands.book("a"));
      expect(((sim.runs - runs) * sim.queryMs) / 1600).toBeLessThan(0.4);
      expect(beside.length / 1600).toBeGreaterThan((0.7 * alone.length) / 500);
      // One run of all live queries takes 200 ms.
      expect(Math.max(...beside)).toBeLessThan(100);
      expect(Math.min(...all.map(({ results }) => results.length))).toBeGreaterThanOrEqual(3);
      const last = await queries.count();
      await sim.until(() => all.every(({ results }) => results.at(-1) === last), 1500);
    })(),
);

test(
  "clients whose rounds are out of step do not keep the leader busy in turns",
  withHalls(async (sim) => {
    const { commands } = sim.hall();
    const write = () => commands.book("a").then(() => sim.sleep(10));
    sim.queryMs = 5;
    for (let client = 0; client < 20; client++) {
      consume(sim.hall().watch.count());
      await write();
    }
    await timesMs(sim, 500, write);
    const { runs } = sim;
    await timesMs(sim, 2000, write);
    const share = ((sim.runs - runs) * sim.queryMs) / 2000;
    expect(share).toBeGreaterThan(0.1);
    expect(share).toBeLessThan(0.55);
  }),
);

test(
  "a client's ordinary query does not wait for a whole round of its live queries",
  withHalls(async (sim) => {
    const { halls } = await watchers(sim, 1, 1000);
    const [{ commands, queries }] = halls;
    sim.queryMs = 1;
    await commands.book("a");
    const times = await timesMs(sim, 1000, () => queries.count());
    expect(Math.max(...times)).toBeLessThan(200);
  }),
);

test(
  "one live query follows a stream of commands with at most 100 rounds a second",
  withHalls(async (sim) => {
    const { commands } = sim.hall();
    await watchers(sim, 1, 1);
    await Promise.all(Array.from({ length: 8 }, () => timesMs(sim, 500, () => commands.book("a"))));
    expect(sim.runs).toBeGreaterThan(20);
    expect(sim.runs).toBeLessThan(55);
  }),
);

test(
  "a change after a quiet time reaches a live query one read later than it reaches a watch of keys",
  withHalls(async (sim) => {
    const writer = sim.hall();
    const { client, queries, watch } = sim.hall();
    const meanMs = async (call: () => Promise<unknown>) => {
      let totalMs = 0;
      for (let trial = 0; trial < 20; trial++) {
        await sim.sleep(20);
        totalMs += (await timesMs(sim, 0.001, call))[0];
      }
      return totalMs / 20;
    };
    const keys = client.kv.watch({ key: "key" });
    const counts = watch.count();
    await Promise.all([keys.next(), counts.next()]);
    const afterWrite = (results: AsyncIterator<unknown>, write: () => Promise<unknown>) => async () => {
      const next = results.next();
      await sim.sleep(10);
      await Promise.all([next, write()]);
    };
    const keyMs = await meanMs(afterWrite(keys, () => writer.client.kv.put("key", "value")));
    const liveMs = await meanMs(afterWrite(counts, () => writer.commands.book("a")));
    const readMs = await meanMs(() => queries.count());
    expect(liveMs - keyMs).toBeLessThan(1.5 * readMs);
  }),
);

test(
  "on a slow connection, rounds leave most of the bandwidth free",
  withHalls(async (sim) => {
    const { commands } = sim.hall();
    const { client, watch } = sim.hall({ hostLink: newHostLink(100_000) });
    const all = Array.from({ length: 100 }, (_, input) => consume(watch.count(input)));
    await sim.until(() => all.every(({ results }) => results.length > 0));
    const { sent } = client.traffic;
    await timesMs(sim, 5000, () => commands.book("a").then(() => sim.sleep(100)));
    expect(client.traffic.sent - sent).toBeLessThan(0.35 * 500_000);
    expect(all[0].results.length).toBeGreaterThan(5);
  }),
);

test(
  "a round is not sent if its consumers have left during the pause",
  withHalls(async (sim) => {
    const { commands } = sim.hall();
    const { watch } = sim.hall({ hostLink: newHostLink(50_000) });
    const stop = new AbortController();
    const all = Array.from({ length: 100 }, (_, input) => consume(watch.count(input, stop)));
    await sim.until(() => all.every(({ results }) => results.length === 1));
    await commands.book("a");
    await sim.until(() => all.every(({ results }) => results.length === 2));
    await commands.book("a");
    await sim.sleep(100);
    stop.abort();
    await sim.sleep(5000);
    expect(sim.runs).toBe(200);
  }),
);

test(
  "a round that has waited for a new leader causes no pause",
  withHalls(async (sim) => {
    const { commands, watch } = sim.hall({ callTimeoutMs: 30_000 });
    const other = consume(watch.count("other"));
    // More than can be in flight, so that the round also has reads which do not wait for the failover.
    const all = Array.from({ length: 100 }, (_, input) => watch.count(input));
    const nextOfAll = () => Promise.all(all.map((results) => results.next()));
    await nextOfAll();
    await commands.book("a");
    await sim.until(() => other.results.length === 2);
    (await sim.leader()).host.pause();
    await nextOfAll();
    await commands.book("a");
    const [waitMs] = await timesMs(sim, 0.001, nextOfAll);
    expect(waitMs).toBeLessThan(200);
  }),
);

test(
  "the distance of a new leader does not count as delay",
  withHalls(async (sim) => {
    const { commands, watch } = sim.hall({ callTimeoutMs: 30_000 });
    const old = await sim.leader();
    const seen = consume(watch.count());
    await commands.book("a");
    await sim.sleep(100);
    for (const { id } of sim.nodes) if (id !== old.id) sim.environment.conditions.extraHopMs.set(id, 20);
    old.die("kill");
    await sim.leader();
    await sim.sleep(2000);
    const before = seen.results.length;
    await Promise.all(Array.from({ length: 4 }, () => timesMs(sim, 5000, () => commands.book("a"))));
    // A round needs two reads of 120 ms. A pause would add three more.
    expect(seen.results.length - before).toBeGreaterThan(15);
  }),
);
