/**
 * The current code must read the keys that earlier versions stored for schedules and shards. The fixtures hold paused
 * schedules and a failing shard, and must never be regenerated.
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { shardGroupsOf } from "../../src/cli/commands/schedule/shards.ts";
import { recordingClient } from "../lib/client/jobs/recording-client.ts";
import { BEGAN_MS } from "../lib/client/jobs/schedule-replicas.ts";
import { aborted, simulated } from "../lib/client/simulated.ts";
import { LEVEL_4_RELEASES } from "./fixture-files.ts";

const recordsIn = (name) =>
  Object.entries<string>(JSON.parse(readFileSync(new URL(`fixtures/${name}.json`, import.meta.url), "utf8")));
const RECORDS = recordsIn("job-records");

test(
  "a schedule that an earlier version stored keeps its history and stays paused, and its interrupted triggered run is run again",
  simulated(async (sim) => {
    const client = recordingClient(sim);
    for (const [key, text] of RECORDS) await client.kv.put(key, text);
    const schedule = client.schedule("mail/report", { cron: "0 3 * * *", timeZone: "Asia/Shanghai" });
    expect(await schedule.status()).toMatchObject({
      paused: true,
      pendingTriggers: 1,
      lastSuccessAt: expect.any(Date),
    });
    void schedule.run(() => {});
    await sim.sleep(1000);
    expect(await schedule.history()).toMatchObject([
      { dueAt: new Date(3000), outcome: "succeeded", runner: "c1", triggered: true },
      { dueAt: new Date(3000), interrupted: true, runner: "web-1" },
      { dueAt: new Date(2000), outcome: "failed", error: "fetch failed: no route" },
      { dueAt: new Date(1000), outcome: "succeeded" },
    ]);
  }),
);

test("a group of shards that an earlier version stored reports its unserved and failing shards when no replica is running", () => {
  const records = RECORDS.filter(([key]) => !key.includes("/replicas/"));
  expect(shardGroupsOf(records, () => null)).toMatchObject([
    { name: "mail/boxes", unserved: ["eu", "us"], failing: ["eu"] },
  ]);
});

test(
  "a schedule that an earlier version stored keeps its retry delay and its attempt counts, and skips the ticks of its two pauses",
  simulated(async (sim) => {
    const client = recordingClient(sim);
    const runs = [];
    const minuteMs = 1_798_623_000_000;
    client.host.setWall(minuteMs + 109_000 - BEGAN_MS - sim.now);
    for (const [key, text] of recordsIn("job-records-with-waits")) await client.kv.put(key, text);
    void client
      .schedule("usage", { everyMs: 1000, catchUp: "all", retries: 3 })
      .run(({ dueAt, attempt }) => runs.push(`${dueAt.getUTCSeconds()}#${attempt}`));
    await sim.sleep(1500);
    expect(runs).toEqual([]);
    await sim.until(() => runs.length >= 6);
    expect(runs.slice(0, 6)).toEqual(["1#2", "45#2", "46#1", "47#1", "50#1", "53#1"]);
  }),
);

test.each([".", ...LEVEL_4_RELEASES])(
  "a group whose count has changed keeps that count in force, and shows the replica that waits for its end (in %s)",
  (folder) =>
    simulated(async (sim) => {
      const client = recordingClient(sim);
      for (const [key, text] of recordsIn(`${folder}/job-records-with-counts`)) await client.kv.put(key, text);
      const shards = client.shards("users", 2);
      void shards.run(({ signal }) => aborted(signal));
      await sim.sleep(1000);
      expect(await shards.status()).toMatchObject({
        unserved: [0, 1],
        waiting: [
          { client: "c1", count: 2, waitsFor: 4 },
          { client: "web-3", count: 8, waitsFor: 4 },
        ],
      });
    })(),
);
