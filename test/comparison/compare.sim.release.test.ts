/**
 * Tests the tool that compares the current client with earlier releases in simulated situations, and flags the
 * measurements that got worse.
 */
import { expect, test } from "vitest";
import { graftOver } from "../../src/lib/client/graft.ts";
import { compare, tableOf } from "./compare.ts";
import { Ledger } from "./ledger.ts";

test("the table that compares releases marks fewer completed jobs or more crashes as WORSE, and ignores small differences", () => {
  const table = tableOf([
    { version: "1.0.0", figures: { completed: 100, repeated: 9, deaths: 0, messages: 1000 } },
    { version: "2.0.0", figures: { completed: 100, repeated: 9, deaths: 3, messages: 1000 } },
    { version: "today", figures: { completed: 95, repeated: 0, deaths: 3, messages: 1080 } },
  ]);
  expect(table.split("\n").filter((line) => line.includes("WORSE"))).toEqual([
    expect.stringMatching(/ticks completed .* WORSE than 1.0.0 and 2.0.0$/),
    expect.stringMatching(/deaths .* WORSE than 1.0.0$/),
  ]);
});

test("a scheduled job counts as given up only if it was started, never succeeded, and the schedule has moved on", () => {
  const ledger = new Ledger(0);
  ledger.beginRun("job", 1000, "a", 1000);
  ledger.beginRun("job", 1000, "b", 1500).isComplete = true;
  ledger.beginRun("job", 2000, "a", 2000);
  ledger.beginRun("job", 4000, "a", 4200);
  ledger.endJob("job", [1000, 2000, 3000, 4000], 4000, 4500);
  ledger.sampleShards(10, [6, 1], 2000);
  expect(ledger.measures()).toMatchObject({
    completed: 1,
    repeated: 1,
    givenUp: 1,
    maxLateMs: 1200,
    shardShare: 60,
    unserved: 6,
  });
});

test("the comparison marks the current code as WORSE than a release that recovers faster from a replica's crash", async () => {
  const releases = [
    { version: "faster", graftOver: (deps) => graftOver({ ...deps, ttlMs: 2000 }) },
    { version: "same", graftOver },
  ];
  const table = await compare("a replica crashes once", releases, 1);
  expect(table).toMatch(/unserved shard-seconds .* WORSE than faster$/m);
  expect(table).not.toMatch(/WORSE.*same/);
});
