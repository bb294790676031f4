/** The measurement of a timing runs on scripted clusters, and must report the times, rates and shares of the script. */
import { expect, test } from "vitest";
import { nextPauseInMs, usedHeartbeatMs } from "../../../src/lab/timing/conditions.ts";
import { measureLive } from "../../../src/lab/timing/live.ts";
import { measureTiming } from "../../../src/lab/timing/measure.ts";
import { scriptThreadClusters } from "../../bench/scripted-cluster.ts";
import { finished, useVirtualHost } from "../../bench/virtual-host.ts";

useVirtualHost();

const setting = { electionTimeoutMinMs: 500, electionTimeoutMaxMs: 1000, heartbeatMs: 100, leaseMs: 300 };
const conditions = { rttMs: 0, jitterMs: 0, loss: 0, syncMs: 0, pauseMs: 0, pauseEveryMs: 3000 };
const task = { nodes: 3, setting, conditions, isInFull: true };

test("a measurement reports false elections by the hour, messages by the second, and percentiles of failovers", async () => {
  const failovers = { crash: 0, pause: 0 };
  let emit = (_event): void => undefined;
  const time = {
    nowMs: 1_000_000,
    random: () => 0,
    until: async (isDone) => isDone(),
    async pass(forMs: number) {
      time.nowMs += forMs;
    },
  };
  const trials = {
    time,
    heartbeatMs: 100,
    rttMs: 0,
    settle: async () => ({ node: "n1", term: 1 }),
    isStillLeader: () => true,
    observe(listener) {
      emit = listener;
      return () => undefined;
    },
  };
  // It has a new term every 10 s and a message every 25 ms, and lacks the lease for a fifth of the time.
  const cluster = {
    trials: trials as never,
    get term() {
      return Math.floor(time.nowMs / 10_000);
    },
    get messages() {
      return time.nowMs / 25;
    },
    get unleasedMs() {
      return time.nowMs / 5;
    },
    watch: time.pass,
    faultOf: (failure: string) => ({
      do() {
        const tookMs = ++failovers[failure] * (failure === "crash" ? 1.5 : 10);
        emit({ type: "leads", node: "n2", term: 2, atMs: time.nowMs + tookMs });
      },
      heal: () => undefined,
    }),
    connect: async () => ({ stats: () => ({ claims: 1, claimsLost: 2 }) }) as never,
  };
  expect(await measureTiming(cluster, { ...task, durationMs: 60_000, trials: 200 })).toMatchObject({
    watchedMs: 60_000,
    falseElections: 6,
    falseElectionsPerHour: 360,
    falseElectionsPerDayMax: null,
    leaseShare: 0.8,
    idleMessagesPerSecond: 40,
    locksLost: 2,
    usedHeartbeatMs: 100,
    crash: { n: 200, p50: 150, p99: 297 },
    pause: { n: 200, p50: 1000, p99: 1980 },
  });
});

test("a live measurement reports the time to a new leader, and the share of time in which a node held the lease", async () => {
  const clusters = scriptThreadClusters();
  // While the cluster is watched, it changes its leader once, and has no lease for 310 ms.
  setTimeout(() => clusters[0].node("n1").pause(), 2000);
  const measuring = measureLive({ ...task, durationMs: 3100, trials: 2 }, new AbortController().signal, () => {});
  expect(await finished(measuring)).toMatchObject({
    watchedMs: 3100,
    falseElections: 1,
    leaseShare: expect.closeTo(0.9, 2),
    crash: { samplesMs: [150, 150] },
    pause: { samplesMs: [150, 150] },
  });
});

test.each([
  [3_600_000, 72],
  [15_000, 17_256],
])("no false election in %i ms bounds their rate at %i a day", async (durationMs, bound) => {
  const time = { nowMs: 0, pass: async () => undefined };
  const cluster = {
    trials: { time, settle: async () => ({ node: "n1", term: 1 }) },
    term: 1,
    unleasedMs: 0,
    messages: null,
    async watch(forMs: number) {
      time.nowMs += forMs;
    },
    connect: async () => ({ stats: () => ({ claims: 1, claimsLost: 0 }) }),
  };
  const result = await measureTiming(cluster as never, { ...task, durationMs, trials: 0 });
  expect(result).toMatchObject({ falseElections: 0, falseElectionsPerDayMax: bound });
});

test("a live measurement on sites watches with one site lost, and times the loss of the first", async () => {
  const clusters = scriptThreadClusters();
  const layout = { sites: { eu: 2, us: 2, asia: 1 }, rttMs: { "eu:us": 80, "eu:asia": 150, "us:asia": 150 } };
  const onSites = { ...task, nodes: 5, conditions: { ...conditions, layout, rttMs: 150 }, durationMs: 2000, trials: 2 };
  const result = await finished(measureLive(onSites, new AbortController().signal, () => {}));
  expect(result).toMatchObject({ watchedMs: 2000, siteLoss: { samplesMs: [150, 150] } });
  expect(result.siteLossWrite.samplesMs).toEqual([190, 190]);
  expect(clusters[0].isolated.map(String)).toEqual(["eu,n3", "eu,n1", "eu,n1"]);
});

test("a process runs for --pause-every between two pauses, on average", () => {
  const runsMs = [0, 0.5, 1].map((random) => nextPauseInMs({ ...conditions, pauseMs: 100 }, random) - 100);
  expect(runsMs).toEqual([0, 3000, 6000]);
});

test("a capped heartbeat is a third of the lease, to a tenth of a ms", () => {
  expect(usedHeartbeatMs({ heartbeatMs: 100, leaseMs: 200 })).toBe(66.7);
});
