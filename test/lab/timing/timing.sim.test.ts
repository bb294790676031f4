/**
 * Tests how timeout settings are measured on a simulated network, and how the recommended setting is chosen from the
 * results.
 */

import { expect, test } from "vitest";
import { timingTable } from "../../../src/cli/commands/timing/report.ts";
import { timingTranslator } from "../../../src/cli/commands/timing/text.ts";
import { recommendForClients, recommendTiming, searchSettings } from "../../../src/lab/timing/choice.ts";
import type { TimingConditions } from "../../../src/lab/timing/conditions.ts";
import { simulateTiming } from "../../../src/lab/timing/simulated.ts";

const setting = { electionTimeoutMinMs: 500, electionTimeoutMaxMs: 1000, heartbeatMs: 100, leaseMs: 300 };
const PERFECT = { rttMs: 0, jitterMs: 0, loss: 0, syncMs: 0, pauseMs: 0, pauseEveryMs: 3000 };
const measure = (conditions: Partial<TimingConditions>) =>
  simulateTiming({ nodes: 3, setting, conditions: { ...PERFECT, ...conditions }, durationMs: 20_000, trials: 3 });

test("a failover takes one and a half round trips and an fsync after a crash, but an election timeout after a pause", async () => {
  const result = await measure({ rttMs: 80, syncMs: 20 });
  expect(result).toMatchObject({ isStable: true, leaseShare: 1, falseElectionsPerHour: 0, watchedMs: 20_000 });
  expect(result.crash.p50).toBeGreaterThan(140);
  expect(result.crash.p50).toBeLessThan(170);
  expect(result.pause.p50).toBeGreaterThan(500);
  expect(result.idleMessagesPerSecond).toBeCloseTo(40, 0);
});

test("a timeout setting is rated unstable if slow round trips leave gaps between the leader's leases", async () => {
  const result = await measure({ rttMs: 220 });
  expect(result).toMatchObject({ isStable: false, flaws: ["lease"], falseElectionsPerHour: 0 });
  // A lease lasts 270 ms from the sending of a heartbeat, whose answer takes 220 ms. So it covers 50 ms of every 100.
  expect(result.leaseShare).toBeCloseTo(0.5, 1);
});

test("process pauses that are longer than the election timeout cause needless elections", async () => {
  expect((await measure({ pauseMs: 1200 })).falseElectionsPerHour).toBeGreaterThan(0);
});

test("a timeout setting is rejected if slow fsyncs make elections so long that a client loses its lock", async () => {
  const { locksLost, flaws } = await measure({ syncMs: 1500 });
  expect(locksLost).toBeGreaterThan(0);
  expect(flaws).toContain("lock");
});

test("a timeout setting is rejected if a split vote could cost a client its lock, even though no measured failover did", async () => {
  expect(await measure({ syncMs: 600 })).toMatchObject({ locksLost: 0, flaws: ["lock"] });
});

test("a timeout setting that is already rated unstable is measured with only 20 failovers of each kind, not 100", async () => {
  const task = { nodes: 3, setting, conditions: { ...PERFECT, rttMs: 244 }, durationMs: 5000, trials: 100 };
  expect(await simulateTiming(task)).toMatchObject({ crash: { n: 20 }, pause: { n: 20 } });
});

test("the option isInFull measures a timeout setting completely, even after it has proved unstable", async () => {
  const task = { nodes: 3, setting, conditions: { ...PERFECT, pauseMs: 1200 }, durationMs: 40_000, trials: 21 };
  expect((await simulateTiming(task)).watchedMs).toBeLessThan(40_000);
  const result = await simulateTiming({ ...task, isInFull: true });
  expect(result).toMatchObject({ isStable: false, watchedMs: 40_000, crash: { n: 21 }, pause: { n: 21 } });
  expect(result.falseElections).toBeGreaterThan(0);
  expect(result.falseElectionsPerHour).toBe(90 * result.falseElections);
});

test("the table of timing results shows the effective heartbeat interval beside the requested one, and the rate of needless elections", async () => {
  const task = {
    nodes: 3,
    setting: { ...setting, heartbeatMs: 150 },
    conditions: PERFECT,
    durationMs: 5000,
    trials: 1,
  };
  const result = await simulateTiming(task);
  // Two heartbeats and two responses in each interval of 100 ms.
  expect(result.idleMessagesPerSecond).toBeCloseTo(40, 0);
  const table = timingTable(timingTranslator("en"), [{ ...result, falseElections: 1, watchedMs: 120_000 }]);
  expect(table).toMatch(/500-1000 +100 \(150\) +300 .* 1 in 2 m .*capped at a third of the lease/s);
});

test("on a network that loses every message, no failover is measured and no setting is recommended", async () => {
  const result = await measure({ loss: 1 });
  expect(result).toMatchObject({ leaseShare: 0, crash: { n: 0, p50: null } });
  expect(recommendTiming([result])).toBeNull();
});

test("the recommended setting has the shortest stable election timeout, and among those the shortest heartbeat interval", async () => {
  const base = await measure({});
  const resultOf = (electionTimeoutMinMs: number, heartbeatMs: number, isStable = true) => ({
    ...base,
    setting: { ...setting, electionTimeoutMinMs, heartbeatMs },
    isStable,
  });
  const results = [resultOf(400, 40, false), resultOf(500, 100), resultOf(500, 50), resultOf(750, 20)];
  expect(recommendTiming(results)).toBe(results[2]);
});

test("with the option isForClients, a timeout setting can be recommended even though it leaves gaps between the leader's leases", async () => {
  const task = { nodes: 3, setting, conditions: { ...PERFECT, rttMs: 244 }, durationMs: 80_000, trials: 21 };
  const full = await simulateTiming({ ...task, isForClients: true });
  expect(full).toMatchObject({ isStable: false, isStableForClients: true, watchedMs: 80_000, pause: { n: 21 } });
  const short = await simulateTiming({ ...task, trials: 1 });
  expect(short).toMatchObject({ isStableForClients: null, watchedMs: 5000 });
  expect([recommendForClients([full]), recommendForClients([short]), recommendTiming([full])]).toEqual([
    full,
    null,
    null,
  ]);
  expect(await measure({ pauseMs: 1200 })).toMatchObject({ isStableForClients: false });
});

test("the search for the best timeout setting skips needlessly long timeouts, yet gives the same result as measuring all", async () => {
  const base = await measure({});
  const settings = [300, 500, 750].flatMap((ms) =>
    [5, 10].map((beats) => ({ ...setting, electionTimeoutMinMs: ms, heartbeatMs: ms / beats })),
  );
  for (let outcomes = 0; outcomes < 3 ** settings.length; outcomes += 1) {
    const all = settings.map((one, at) => {
      const grade = Math.floor(outcomes / 3 ** at) % 3;
      return { ...base, setting: one, isStableForClients: grade > 0, isStable: grade > 1 };
    });
    const found: (typeof base)[] = [];
    await searchSettings(settings, { always: [], compared: [] }, async (one, isForClients) => {
      const result = all[settings.indexOf(one)];
      found.push(isForClients || result.isStable ? result : { ...result, isStableForClients: null });
      return found[found.length - 1];
    });
    const best = recommendTiming(all);
    expect(recommendTiming(found)).toBe(best);
    expect(recommendForClients(found)).toBe(recommendForClients(all));
    expect(new Set(found.map((one) => one.setting)).size).toBe(found.length);
    const longestMs = Math.max(...found.map((one) => one.setting.electionTimeoutMinMs));
    expect(longestMs).toBe(best?.setting.electionTimeoutMinMs ?? 750);
  }
});

test.each([
  ["a shorter timeout suits clients", [300, 500], [false]],
  ["it is the first candidate for clients", [500], [false, true]],
])("a setting that is only compared is watched in full only if it may win: %s", async (_, timeoutsMs, expected) => {
  const settings = timeoutsMs.map((ms) => ({ ...setting, electionTimeoutMinMs: ms }));
  const compared = settings.slice(-1);
  const uses: boolean[] = [];
  await searchSettings(settings, { always: [], compared }, async (one, isForClients) => {
    if (compared.includes(one)) uses.push(isForClients);
    return { setting: one, isStable: false, isStableForClients: isForClients || null } as never;
  });
  expect(uses).toEqual(expected);
});
