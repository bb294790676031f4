/** The measurement of a timing on worker threads. `timing.sim.test.ts` checks how the figures are judged. */
import { expect, test, vi } from "vitest";
import type { Cluster } from "../../../src/lab/cluster/cluster.ts";
import { measureLive } from "../../../src/lab/timing/live.ts";
import { imposeConditions, keepPausing } from "../../../src/lab/timing/live-cluster.ts";

const PERFECT = { rttMs: 0, jitterMs: 0, loss: 0, syncMs: 0, pauseMs: 0, pauseEveryMs: 3000 };

test("a live measurement watches for its duration, and times one failover of each kind for each trial", async () => {
  const setting = { electionTimeoutMinMs: 500, electionTimeoutMaxMs: 700, heartbeatMs: 50, leaseMs: 300 };
  const conditions = { ...PERFECT, rttMs: 100 };
  const task = { nodes: 3, setting, conditions, durationMs: 200, trials: 1, isInFull: true };
  const shares: number[] = [];
  const result = await measureLive(task, new AbortController().signal, (share) => shares.push(share));
  expect(result).toMatchObject({ setting, crash: { n: 1 }, pause: { n: 1 }, idleMessagesPerSecond: null });
  expect(result.watchedMs).toBeGreaterThanOrEqual(200);
  // The report of the crash takes half a round trip, and the vote a whole one.
  expect(result.crash.p50).toBeGreaterThanOrEqual(150);
  expect(shares.slice(-3)).toEqual([1 / 3, 2 / 3, 1]);
});

test("the conditions become a distance, lasting faults of all links and disks, and pauses that recur", async () => {
  const inject = vi.fn();
  const pause = vi.fn(async () => undefined);
  const observe = vi.fn();
  const setDistance = vi.fn();
  const cluster = { nodeIds: ["n1"], node: () => ({ pause, setDistance }), inject, observe } as unknown as Cluster;
  const conditions = { rttMs: 80, jitterMs: 7, loss: 0.1, syncMs: 20, pauseMs: 3, pauseEveryMs: 1 };
  await imposeConditions(cluster, conditions);
  const links = [{ from: null, to: null }];
  const faults = [
    { type: "link", links, weather: { type: "drop", chance: 0.1 } },
    { type: "disk", nodes: ["n1"], how: { type: "slow", ms: 20 } },
  ];
  expect(inject.mock.calls).toEqual(faults.map((fault) => [fault, { forMs: null, force: true }]));
  expect(setDistance.mock.calls).toEqual([[{ rttMs: 80, jitterMs: 7 }]]);

  keepPausing(cluster, conditions);
  await expect.poll(() => pause.mock.calls.length).toBeGreaterThan(1);
  observe.mock.calls[0][0]({ type: "clusterStopped" });
  expect(pause).toHaveBeenLastCalledWith(3, { force: true });
});
