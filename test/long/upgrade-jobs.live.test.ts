/** Schedules and shards of the current client, on a cluster and beside replicas of a released version. */
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { connect, type Graft, startCluster } from "../../src/index.ts";
import { aborted, deferred } from "../lib/client/simulated.ts";
import { Program } from "../support/program.ts";
import { releasedLibrary, releasedMissing, releasedSkipNote } from "./released.ts";

beforeAll(async () => {
  if (!releasedMissing) await Promise.all(["0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0"].map(releasedLibrary));
});

test.skipIf(releasedMissing)(`schedules and shards work on a cluster of version 0.3.0${releasedSkipNote}`, async () => {
  const cluster = await (await releasedLibrary("0.3.0")).startCluster({ size: 1, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  const env = { NATS_URL: (await cluster.access()).nats.servers.join(), EVERY_MS: "200" };
  const cron = new Program("examples/cron.js", [], env);
  const replicas = [1, 2].map(() => new Program("examples/shards.js", [], env));
  await expect.poll(() => new Set(cron.lines).size).toBeGreaterThan(2);
  await expect.poll(() => replicas.map(({ lines }) => lines.at(-1)?.split(" ").at(-1))).toEqual(["15", "15"]);
});

async function oldAndNew(release = "0.4.0") {
  const cluster = await startCluster({ size: 1, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  const logger = { debug() {}, info() {}, warn() {}, error() {} };
  const options = {
    servers: (await cluster.access()).nats.servers.join(),
    cluster: cluster.name,
    logger,
    ttlMs: 60_000,
  };
  const old = await (await releasedLibrary(release)).connect({ ...options, name: "old" });
  const current = await connect({ ...options, name: "new" });
  for (const client of [old, current]) onTestFinished(() => client.close());
  return { old, current };
}

test.skipIf(releasedMissing)(
  `a replica of version 0.4.0 shares its schedule with a new one${releasedSkipNote}`,
  async () => {
    const { old, current } = await oldAndNew();
    const times = { everyMs: 200, catchUp: "all" } as const;
    const ticks: { client: Graft; dueMs: number }[] = [];
    const secondRun = deferred();
    const run = (client: Graft) =>
      client.schedule("job", times).run(({ dueAt, triggered }) => {
        if (triggered) throw new Error("bad");
        return ticks.push({ client, dueMs: dueAt.getTime() }) === 2 && secondRun.promise;
      });
    const oldEnded = run(old);
    await expect.poll(() => ticks.length).toBe(2);
    void run(current);

    // Requests that arrive during a run of the old replica must not make it repeat its tick.
    const schedule = current.schedule("job");
    await expect(schedule.cancel()).rejects.toThrow("version 0.4.0");
    await schedule.trigger();
    secondRun.resolve();
    expect(await schedule.trigger({ wait: true })).toMatchObject({ runner: "new", outcome: "failed" });
    // The old replica queues early, so it may win every tick until it leaves.
    const before = ticks.length;
    await expect.poll(() => ticks.slice(before).filter(({ client }) => client === old).length).toBeGreaterThan(2);
    expect(ticks.map(({ dueMs }) => dueMs - (ticks[0]?.dueMs ?? 0))).toEqual(ticks.map((_, at) => at * 200));
    expect(await old.schedule("job", times).status()).toMatchObject({ everyMs: 200, skipped: 0 });

    const nightly = current.schedule("nightly", { cron: "0 3 1 1 *" });
    void old.schedule("nightly", { cron: "0 3 1 1 *" }).run(() => {});
    for (const each of [schedule, nightly]) await expect.poll(() => each.pause()).toEqual({ ignoredBy: ["old"] });
    await Promise.all([old.close(), oldEnded]);
    expect(await nightly.pause()).toEqual({ ignoredBy: [] });
    const atResume = ticks.length;
    await schedule.resume();
    await expect.poll(() => ticks.length).toBeGreaterThan(atResume + 2);
  },
);

test.skipIf(releasedMissing).each(["0.5.0", "0.6.0", "0.7.0"])(
  `replicas of version %s and new ones hand a schedule back and forth, and obey each other's requests${releasedSkipNote}`,
  async (release) => {
    const { old, current } = await oldAndNew(release);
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
      expect(await schedule.pause()).toEqual({ ignoredBy: [] });
      expect(await schedule.trigger({ wait: true })).toMatchObject({ runner, outcome: "succeeded" });
      await schedule.resume();
      // A runner that lags would otherwise be stopped between the skipped ticks and the first one after them.
      const resumedMs = Date.now();
      await expect.poll(() => ticks.at(-1)).toBeGreaterThan(resumedMs);
      await moreTicks();
    }
    await stopPrevious();
    const { skipped } = await current.schedule("job").status();
    expect(new Set(ticks).size).toBe(ticks.length);
    expect(ticks.length + skipped).toBe((ticks.at(-1) - ticks[0]) / 200 + 1);
    expect(await old.schedule("job").history()).toEqual(await current.schedule("job").history());
  },
);

test.skipIf(releasedMissing).each(["0.4.0", "0.5.0", "0.6.0", "0.7.0"])(
  `a replica of version %s shares its shards with a new one, and takes one that fails there${releasedSkipNote}`,
  async (release) => {
    const { old, current } = await oldAndNew(release);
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
  },
);
