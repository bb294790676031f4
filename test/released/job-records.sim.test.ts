/** The keys that the first version with controls and history stored for a paused schedule and a failing shard. Never regenerate them. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { shardGroupsOf } from "../../src/lib/client/jobs/shards/state.ts";
import { recordingClient } from "../lib/client/jobs/recording-client.ts";
import { simulated } from "../lib/client/simulated.ts";

const RECORDS = Object.entries<string>(
  JSON.parse(readFileSync(new URL("fixtures/job-records.json", import.meta.url), "utf8")),
);

test(
  "a stored schedule keeps its history and its pause, and its interrupted trigger runs",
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

test("a stored group of shards shows its list and its failure without a replica", () => {
  const records = RECORDS.filter(([key]) => !key.includes("/replicas/"));
  expect(shardGroupsOf(records, () => null)).toMatchObject([
    { name: "mail/boxes", unserved: ["eu", "us"], failing: ["eu"] },
  ]);
});
