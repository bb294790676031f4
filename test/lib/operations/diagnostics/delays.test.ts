import { expect, test } from "vitest";
import { DelayMonitor } from "../../../../src/lib/operations/diagnostics/delays.ts";
import type { ServerState } from "../../../../src/lib/raft/core/state.ts";
import { DEFAULT_TIMING } from "../../../../src/lib/raft/core/types.ts";

/** Returns a leader's delay monitor after one disk sync and one round trip of each given duration, one second apart. */
function monitorAfter(durationsMs: number[]) {
  const disk = {};
  const follower = {};
  const role = { name: "leader", progress: new Map([["n2", follower]]) };
  const state = { disk, role, timing: DEFAULT_TIMING, preferences: { leaseMs: 300 } };
  const monitor = new DelayMonitor(state as unknown as ServerState, 0);
  for (const [at, ms] of durationsMs.entries()) {
    const sentMs = 1000 * (at + 1);
    Object.assign(disk, { lastSyncMs: ms, lastSyncAtMs: sentMs + ms });
    Object.assign(follower, { answeredRound: at + 1, answeredMs: sentMs });
    for (const laterMs of [0, 100, 200]) monitor.poll(sentMs + ms + laterMs);
  }
  return monitor;
}

const times = (count: number, ms: number): number[] => Array(count).fill(ms);

test.for([
  ["too few samples give no value", times(8, 5), null],
  ["outliers do not count", [...times(9, 5), 700, 5, 700, ...times(9, 5)], 5],
  ["answers that one pause has held up count once", [...times(9, 5), 5500, 4500, 3500, 2500, 1500, 500, 5], 5],
  ["a slow spell counts after it has ended", [...times(9, 5), ...times(5, 80), ...times(30, 5)], 80],
] as const)("when the monitor estimates round-trip and disk sync times, %s", ([, durationsMs, ms]) => {
  expect(monitorAfter([...durationsMs]).read(60_000)).toMatchObject({ rttMs: ms, syncMs: ms, coveredMs: 60_000 });
});

test("the delay monitor reports a measured round trip and event-loop pause for an hour, and then forgets them", () => {
  const monitor = monitorAfter(times(9, 5));
  monitor.noteEventLoopDelay(10_000, 600);
  expect(monitor.read(3_600_000)).toMatchObject({ rttMs: 5, followers: [{ node: "n2", rttMs: 5 }], pauseMs: 725 });
  expect(monitor.read(3_700_000)).toMatchObject({
    rttMs: null,
    followers: [],
    syncMs: null,
    pauseMs: null,
    coveredMs: 3_600_000,
  });
});

test("a round trip counts against a follower only if another follower has answered first", () => {
  const n2 = { answeredRound: 0 };
  const n3 = { answeredRound: 0 };
  const role = { name: "leader", progress: new Map(Object.entries({ n2, n3 })) };
  const state = { role, timing: DEFAULT_TIMING, preferences: { leaseMs: 300 } };
  const monitor = new DelayMonitor(state as unknown as ServerState, 0);
  const answer = (follower: object, round: number, ms: number): void => {
    Object.assign(follower, { answeredRound: round, answeredMs: 1000 * round });
    monitor.poll(1000 * round + ms);
  };
  for (let round = 1; round <= 10; round += 1) {
    answer(n2, round, 2);
    answer(n3, round, 40);
  }
  for (let round = 11; round <= 20; round += 1) answer(n3, round, 250);
  expect(monitor.read(60_000).followers).toEqual([
    { node: "n2", rttMs: 2, laggingRttMs: null },
    { node: "n3", rttMs: 250, laggingRttMs: 40 },
  ]);
});
