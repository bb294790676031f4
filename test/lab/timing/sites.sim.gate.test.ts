/** On sites, each figure of a simulated measurement follows from the round trips. Messages and syncs add a few ms. */
import { expect, test } from "vitest";
import type { SiteLayout } from "../../../src/lab/faults/sites.ts";
import { NO_CONDITIONS } from "../../../src/lab/timing/conditions.ts";
import { simulateTiming } from "../../../src/lab/timing/simulated.ts";
import { simulateFailovers } from "../../../src/lab/timing/simulated-failovers.ts";
import { longestRttMs } from "../../../src/lab/timing/site-plan.ts";
import { SEED } from "../../support/seed.ts";

const setting = { electionTimeoutMinMs: 1000, electionTimeoutMaxMs: 2000, heartbeatMs: 100, leaseMs: 300 };
const clusterOf = (sites: SiteLayout["sites"], rttMs: SiteLayout["rttMs"]) => ({
  nodes: Object.values(sites).reduce((sum, size) => sum + size),
  setting,
  conditions: { ...NO_CONDITIONS, layout: { sites, rttMs }, rttMs: longestRttMs({ sites, rttMs }) },
});
const worldOf = (asiaMs: number) =>
  clusterOf({ eu: 2, us: 2, asia: 1 }, { "eu:us": 80, "eu:asia": asiaMs, "us:asia": asiaMs });

function expectLeast(timesMs: readonly number[], trueMs: number): void {
  expect(Math.min(...timesMs)).toBeGreaterThanOrEqual(trueMs);
  expect(Math.min(...timesMs)).toBeLessThan(trueMs + 10);
}

test("after the loss of the leader's site, the others wait for a timeout, and vote in two trips to the far site", async () => {
  const trials = await simulateFailovers({ ...worldOf(150), failure: "site-loss", trials: 8, seed: SEED });
  expect(Math.min(...trials.map(({ noticedMs }) => noticedMs))).toBeGreaterThan(1000 - 100 - 75);
  expectLeast(
    trials.map(({ noticedMs, ledMs }) => ledMs - noticedMs),
    2 * 150,
  );
  for (const { ledMs, leasedMs, writes } of trials) {
    expect(Math.min(leasedMs, writes.wroteMs) - ledMs).toBeGreaterThanOrEqual(150);
    // Each trial has the leader in eu and the client in us again.
    expectLeast([writes.usualGapMs], 80 + 80);
  }
});

test("the last response of the old leader is not taken for the first of the new one, though it comes later", async () => {
  // The nodes of eu elect a new leader in a few ms, and its response takes 100 ms to us.
  const near = clusterOf({ eu: 4, us: 1 }, { "eu:us": 200 });
  for (const { ledMs, writes } of await simulateFailovers({ ...near, failure: "crash", trials: 8, seed: SEED }))
    expect(writes.wroteMs).toBeGreaterThanOrEqual(ledMs + 100);
});

test("a lease that is shorter than the round trip leaves only the time to the lease unmeasured", async () => {
  const conditions = { ...NO_CONDITIONS, rttMs: 400 };
  const [trial] = await simulateFailovers({ nodes: 3, setting, conditions, failure: "crash", trials: 1, seed: SEED });
  expect(trial.leasedMs).toBeNull();
  expectLeast([trial.ledMs], 1.5 * 400);
  expectLeast([trial.writes.wroteMs], 2.5 * 400);
});

test("a timing is rejected if the leader's lease lapses only after the loss of a site", async () => {
  const result = await simulateTiming({ ...worldOf(220), durationMs: 20_000, trials: 1, isInFull: true });
  expect(result).toMatchObject({ flaws: ["lease"], falseElections: 0, locksLost: 0, watchedMs: 20_000 });
  // A lease lasts 270 ms from a heartbeat. Without eu it covers 50 ms of every 100, and that is half of the time.
  expect(result.leaseShare).toBeCloseTo(0.75, 1);
  expect(result.siteLoss.p50).toBeGreaterThan(1000 - 100 + 2 * 220);
  // The new leader commits the write in one more round trip to asia.
  expect(result.siteLossWrite.p50).toBeGreaterThanOrEqual(result.siteLoss.p50 + 220);
  // The leader sends a heartbeat to four followers, and each responds.
  expect(result.idleMessagesPerSecond).toBeCloseTo(80, 0);
});

test("a timing is rejected if the lease lapses only for a leader in the far site, and the bound is that of one state", async () => {
  const far = clusterOf({ eu: 2, asia: 1 }, { "eu:asia": 400 });
  const result = await simulateTiming({ ...far, durationMs: 20_000, trials: 1, isInFull: true });
  expect(result).toMatchObject({ flaws: ["lease"], falseElectionsPerDayMax: Math.ceil((2.9957 * 86_400) / 10) });
});

test("a timing is rejected if no leader can stay in office in the far site", async () => {
  const far = clusterOf({ eu: 4, asia: 1 }, { "eu:asia": 2500 });
  const result = await simulateTiming({ ...far, durationMs: 4000, trials: 1 });
  expect(result).toMatchObject({ isStable: false, isStableForClients: false, falseElectionsPerDayMax: null });
  expect(result.flaws).toContain("farLeader");
});

test("a timing has no trials of a site's loss if the first site is needed for a majority", async () => {
  const result = await simulateTiming({ ...clusterOf({ eu: 2, us: 1 }, { "eu:us": 80 }), durationMs: 2000, trials: 1 });
  expect(result.isStable).toBe(true);
  expect(result).not.toHaveProperty("siteLoss");
});
