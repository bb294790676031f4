/** Runs selected cases of the fault profile `degraded`, in which disks or links become slow under a steady load. */
import { expect, test } from "vitest";
import type { Episode } from "../../../../src/lab/simulator/faults/episodes.ts";
import { simulate } from "../../../../src/lab/simulator/search/run.ts";

test.each<[string, Episode, number, number]>([
  ["small values when syncs begin to take 60 ms", { slow: "disk", of: "all", ms: 60 }, 60, 4000],
  ["large values when syncs begin to take 100 ms", { slow: "disk", of: "all", ms: 100 }, 25, 12_000],
  ["large values when the nodes move apart", { slow: "link", of: "all", ms: 80 }, 25, 12_000],
  ["large values when the client moves away", { slow: "link", of: "clients", ms: 200 }, 25, 12_000],
])("the cluster sustains a steady load: %s", async (_, episode, putsPerSecond, valueBytes) => {
  const changes = { episodes: [episode], writes: { writers: 1, putsPerSecond, valueBytes } };
  expect((await simulate({ seed: 1, nodes: 3, profile: "degraded" }, changes)).violations).toEqual([]);
});
