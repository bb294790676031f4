/**
 * Tests which workloads the seeds choose, how simulated CPU work takes time, and that a run detects a lack of progress.
 */
import { expect, test } from "vitest";
import { Rng } from "../../../../src/lab/rng.ts";
import { EventLoop } from "../../../../src/lab/simulator/environment/event-loop.ts";
import { COST_MS, Host } from "../../../../src/lab/simulator/environment/host.ts";
import { FULL_SPEED } from "../../../../src/lab/simulator/faults/episodes.ts";
import { simulate } from "../../../../src/lab/simulator/search/run.ts";
import { isPossible } from "../../../../src/lab/simulator/workloads/machine.ts";
import { drawSetup } from "../../../../src/lab/simulator/workloads/setup.ts";

test("2,000 seeds cover every pair of workloads, and each seed includes the client that checks progress", () => {
  const drawn = Array.from(
    { length: 2000 },
    (_, seed) => drawSetup({ seed, nodes: null }, new Rng(`${seed}`)).workloads,
  );
  const names = new Set(drawn.flat());
  expect(names.size).toBeGreaterThanOrEqual(11);
  expect(new Set(drawn.flatMap((all) => all.flatMap((a) => all.map((b) => a + b)))).size).toBe(names.size ** 2);
  expect(drawn.filter((all) => !all.includes("bystander"))).toEqual([]);
});

test.each([
  [[4, null, 5], 5, true],
  [[3, null, 5], 5, true],
  [[3, null, 4], 5, false],
  [[3, null], 3, false],
  [[4, 3], 4, false],
  [[2], 4, false],
])(
  "the counter workload checks whether increments with the results %j can take a counter from 2 to %i: %s",
  (results, after, expected) => {
    expect(isPossible(2, results, after)).toBe(expected);
  },
);

test("simulated CPU work advances its process's clock, and input that arrives meanwhile waits in order", async () => {
  const loop = new EventLoop();
  const host = new Host({ loop, clockRate: 1, cpuFactor: 1, onTurn: () => undefined });
  const seen = [] as string[];
  const startMs = host.clock.nowMs();
  const note = (name: string) => () => seen.push(`${name} at ${Math.round(loop.nowMs)}`);
  host.clock.afterInput(note("afterInput"));
  host.work(0, 10 / COST_MS.key);
  expect(host.clock.nowMs() - startMs).toBeCloseTo(10, 1);
  for (const atMs of [1, 2, 20]) host.inputAfter(atMs, note(`input ${atMs}`));
  await loop.run(30);
  expect(seen).toEqual(["input 1 at 10", "input 2 at 10", "afterInput at 10", "input 20 at 20"]);
});

test("when the leader stays down, the other nodes serve a client before the simulator restarts the old leader", async () => {
  const lines: string[] = [];
  const options = { seed: 1, nodes: 3, profile: "degraded", onLine: (line: string) => lines.push(line) };
  const { violations } = await simulate(options, {
    mayFail: true,
    episodes: [{ ...FULL_SPEED, minority: "down", hitsLeader: true }],
  });
  expect(violations).toEqual([]);
  const steps = lines.join("\n").match(/stays down|bystander is served|minority is repaired|#2 starts/g);
  expect(steps).toEqual(["stays down", "bystander is served", "minority is repaired", "#2 starts"]);
});

test.each(["at once", "later", "under a new leader"] as const)(
  "with one node's disk stuck and a member's removal requested %s, the cluster still serves a client",
  async (removal) => {
    const lines: string[] = [];
    const options = { seed: 1, nodes: 3, profile: "degraded", onLine: (line: string) => lines.push(line) };
    const episodes = [{ ...FULL_SPEED, minority: "stuck disk", removal }] as const;
    expect((await simulate(options, { mayFail: true, episodes })).violations).toEqual([]);
    const steps = new Set(lines.join("\n").match(/operator removes|bystander is served|minority is repaired/g));
    expect([...steps]).toEqual(["operator removes", "bystander is served", "minority is repaired"]);
  },
);

test("the checker `progress` reports a violation if a very slow CPU makes calls exceed their time limits", async () => {
  const changes = { mayFail: true, episodes: [FULL_SPEED], cpuFactor: 2000 };
  const { violations } = await simulate({ seed: 1, nodes: 3, profile: "degraded" }, changes);
  expect(violations).toMatchObject([{ checker: "progress" }]);
});
