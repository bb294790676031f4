/** Schedules and shards of the current client, on a cluster and beside replicas of the earlier releases. */
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { releasesSince } from "../../scripts/releases.mjs";
import type { Graft } from "../../src/index.ts";
import { deferred } from "../lib/client/simulated.ts";
import { Program } from "../support/program.ts";
import { releasedLibrary, releasedMissing, releasedSkipNote } from "./released.ts";
import { oldAndNew, testSchedulesBeside, testShardsBeside } from "./upgrade-jobs.ts";

const earlierSince = (first: string) => releasesSince(first).slice(0, -1);

beforeAll(async () => {
  if (!releasedMissing) await Promise.all(earlierSince("0.3.0").map(releasedLibrary));
});

test.skipIf(releasedMissing)(
  `the current client's schedules and shards work on a cluster whose nodes run the old release 0.3.0${releasedSkipNote}`,
  async () => {
    const cluster = await (await releasedLibrary("0.3.0")).startCluster({ size: 1, logLevel: "silent" });
    onTestFinished(() => cluster.close());
    const env = { NATS_URL: (await cluster.access()).nats.servers.join(), EVERY_MS: "200" };
    const cron = new Program("examples/cron.js", [], env);
    const replicas = [1, 2].map(() => new Program("examples/shards.js", [], env));
    await expect.poll(() => new Set(cron.lines).size).toBeGreaterThan(2);
    await expect.poll(() => replicas.map(({ lines }) => lines.at(-1)?.split(" ").at(-1))).toEqual(["15", "15"]);
  },
);

test.skipIf(releasedMissing)(
  `a replica of the old release 0.4.0 and a current replica run one schedule together, and no tick is repeated or skipped${releasedSkipNote}`,
  async () => {
    const { old, current } = await oldAndNew("0.4.0");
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

    // A cancel or a trigger that arrives while the old replica is running a tick must not make it run that tick again.
    const schedule = current.schedule("job");
    await expect(schedule.cancel()).rejects.toThrow("version 0.4.0");
    await schedule.trigger();
    secondRun.resolve();
    expect(await schedule.trigger({ wait: true })).toMatchObject({ runner: "new", outcome: "failed" });
    // A replica of release 0.4.0 takes the schedule's lock before a tick is due, so it may run every tick until it is
    // closed. The test therefore expects further ticks only from the old replica.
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

testSchedulesBeside(earlierSince("0.5.0"));
testShardsBeside(earlierSince("0.4.0"));
