/** Schedules and shards of the current client beside replicas of the latest release. */
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { connect } from "../../src/index.ts";
import { aborted } from "../lib/client/simulated.ts";
import { distOf, libraryOf, releasedMissing, releasedSkipNote, type Version } from "./released.ts";

async function oldAndNew(nodes: Version) {
  const { startCluster } = await libraryOf(nodes);
  const cluster = await startCluster({ size: 1, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  const logger = { debug() {}, info() {}, warn() {}, error() {} };
  const options = {
    servers: (await cluster.access()).nats.servers.join(),
    cluster: cluster.name,
    logger,
    ttlMs: 60_000,
  };
  const old = await (await libraryOf("released")).connect({ ...options, name: "old" });
  const current = await connect({ ...options, name: "new" });
  for (const client of [old, current]) onTestFinished(() => client.close());
  return { old, current };
}

const SUITE = `on %s nodes, a replica of the latest release and a current replica${releasedSkipNote}`;

describe.skipIf(releasedMissing).each(["released", "current"] as const)(SUITE, (nodes) => {
  beforeAll(() => distOf("released"));

  test("take over a schedule from each other, and obey each other's pause and trigger", async () => {
    const { old, current } = await oldAndNew(nodes);
    const ticks = [];
    const start = (client, stop = new AbortController()) => {
      const work = ({ dueAt, triggered }) => triggered || ticks.push(dueAt.getTime());
      const ended = client.schedule("job", { everyMs: 200, catchUp: "all" }).run(work, { signal: stop.signal });
      return () => Promise.all([stop.abort(), ended]);
    };
    const moreTicks = (before = ticks.length) => expect.poll(() => ticks.length).toBeGreaterThan(before + 2);
    let stopPrevious = start(old);
    await moreTicks();
    for (const [runner, next, operator] of [
      ["new", current, old],
      ["old", old, current],
    ]) {
      const stopNext = start(next);
      await moreTicks();
      await stopPrevious();
      stopPrevious = stopNext;
      const schedule = operator.schedule("job");
      await schedule.pause();
      expect(await schedule.trigger({ wait: true })).toMatchObject({ runner, outcome: "succeeded" });
      await schedule.resume();
      // Wait for a tick that is due after the resume. A slow replica could otherwise be stopped before it has run
      // one, and the count of skipped ticks would not add up.
      const resumedMs = Date.now();
      await expect.poll(() => ticks.at(-1)).toBeGreaterThan(resumedMs);
      await moreTicks();
    }
    await stopPrevious();
    const { skipped } = await current.schedule("job").status();
    expect(new Set(ticks).size).toBe(ticks.length);
    expect(ticks.length + skipped).toBe((ticks.at(-1) - ticks[0]) / 200 + 1);
    expect(await old.schedule("job").history()).toEqual(await current.schedule("job").history());
  });

  test("split the shards, and the old replica takes over a shard that fails on the current one", async () => {
    const { old, current } = await oldAndNew(nodes);
    const shards = current.shards("group", 6);
    const owners = async () => (await shards.status()).shards.map(({ owner }) => owner?.client);
    void old.shards("group", 6).run(({ signal }) => aborted(signal));
    await expect.poll(owners).toEqual(Array(6).fill("old"));
    let failing = -1;
    void shards.run(({ shard, signal }) => {
      if (failing < 0) failing = shard;
      return shard === failing ? Promise.reject(new Error("bad")) : aborted(signal);
    });
    await expect.poll(async () => (await owners())[failing]).toBe("old");
    await expect.poll(async () => (await owners()).sort().join()).toBe("new,new,new,old,old,old");
    await old.close();
    await expect.poll(owners).toEqual(Array(6).fill("new"));
  });

  test("never serve two counts of shards at once: the current replica waits until the old one has drained", async () => {
    const { old, current } = await oldAndNew(nodes);
    const stop = new AbortController();
    const drain = new AbortController();
    const shards = current.shards("group", 4);
    const served = { old: 0, new: 0, newBeforeDrain: 0 };
    const oldWork = ({ shard, signal }) => ++served.old && aborted(shard === 7 ? drain.signal : signal);
    void old.shards("group", 8).run(oldWork, { signal: stop.signal, drainMs: 600_000 });
    await expect.poll(() => served.old).toBe(8);
    void shards.run(({ signal }) => ++served[drain.signal.aborted ? "new" : "newBeforeDrain"] && aborted(signal));
    await expect.poll(shards.status).toMatchObject({ waiting: [{ client: "new", count: 4, waitsFor: 8 }] });
    stop.abort();
    await expect.poll(() => current.kv.get("_graft/shards/group/count")).not.toBeNull();
    await expect.poll(shards.status).toMatchObject({ unserved: [0, 1, 2, 3], waiting: [{ waitsFor: 8 }] });
    drain.abort();
    await expect.poll(() => served).toEqual({ old: 8, new: 4, newBeforeDrain: 0 });
  });
});
