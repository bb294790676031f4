/** A time that the dashboard has not observed is a gap, and never an outage, a peak or a line. Time is virtual. */
import { describe, expect, test } from "vitest";
import { clockWithSleep } from "../../../src/lab/dashboard/clock-with-sleep.ts";
import { Feed } from "../../../src/lab/dashboard/feed.ts";
import { GapFinder } from "../../../src/lab/dashboard/gaps.ts";
import { LabObserver } from "../../../src/lab/dashboard/lab-observer.ts";
import { lonePositions, pointsOf } from "../../../src/lab/dashboard/page/chart-points.ts";
import { Model } from "../../../src/lab/dashboard/page/model.ts";
import { bandsOf, outagesOf } from "../../../src/lab/dashboard/page/timeline-ranges.ts";
import { KEPT } from "../../../src/lab/dashboard/protocol.ts";
import { noMeasurements } from "../../../src/lib/operations/diagnostics/trace/sampling.ts";
import { DEFAULT_TIMING } from "../../../src/lib/raft/core/types.ts";
import { COMMITS_PER_SECOND, scriptedCluster } from "./scripted-cluster.ts";
import { view } from "./scripted-page.ts";

type Scripted = ReturnType<typeof scriptedCluster>;

/** Each lets the given time pass unobserved, and calls `meanwhile` in the middle of it. */
const BREAKS: Record<string, (cluster: Scripted, halfMs: number, meanwhile: () => void) => void> = {
  "the command is suspended": (cluster, halfMs, meanwhile) => {
    cluster.sleep(halfMs);
    meanwhile();
    cluster.sleep(halfMs);
  },
  "the page is closed": (cluster, halfMs, meanwhile) => {
    cluster.closePage();
    cluster.run(halfMs);
    meanwhile();
    cluster.run(halfMs);
    cluster.openPage();
  },
  "the connection is lost": (cluster, halfMs, meanwhile) => {
    cluster.state.connection = "down";
    cluster.run(halfMs);
    meanwhile();
    cluster.run(halfMs);
    cluster.state.connection = "up";
  },
  "the connection drops everything without closing": (cluster, halfMs, meanwhile) => {
    cluster.state.connection = "silent";
    cluster.run(halfMs);
    expect(outagesOf(cluster.model)).toEqual([]);
    meanwhile();
    cluster.run(halfMs);
    cluster.state.connection = "up";
  },
};

const ratesOf = ({ samples }: Model) => new Set(samples.map(({ commitsPerSecond }) => commitsPerSecond));

describe.each(Object.entries(BREAKS))("if %s for 20 s", (_, pass) => {
  function played(meanwhile: (cluster: Scripted) => void): Model {
    const cluster = scriptedCluster();
    cluster.run(5000);
    pass(cluster, 10_000, () => meanwhile(cluster));
    cluster.run(5000);
    return cluster.model;
  }

  test("the charts break their line, and show no other rate than the true one", () => {
    const model = played(() => {});
    expect(ratesOf(model)).toEqual(new Set([COMMITS_PER_SECOND]));
    const breaks = pointsOf(model.samples).filter(({ sample }) => sample === null);
    expect(breaks).toHaveLength(1);
    expect(model.samples.filter(({ fromMs, atMs }) => atMs > 5000 && fromMs < 25_000)).toEqual([]);
  });

  test("the timeline leaves that time out of the leader's band", () => {
    const model = played(() => {});
    expect(model.gaps.at(-1)).toEqual({ fromMs: 5000, untilMs: 25_100 });
    expect(bandsOf(model).map(({ fromMs, untilMs }) => [fromMs, untilMs])).toEqual([
      [100, 5000],
      [25_100, 30_000],
    ]);
    expect(outagesOf(model)).toEqual([]);
  });

  test("a change of leader in that time is no outage, and has the time without writes that the new leader reports", () => {
    const model = played((cluster) => cluster.replaceLeader());
    const [, second] = model.leaderships;
    expect(second).toMatchObject({ leader: "n2", why: { previous: "n1" } });
    expect((second?.fromMs ?? 0) - (second?.outageFromMs ?? 0)).toBe(50);
    expect(outagesOf(model)).toEqual([]);
  });
});

test("an election whose event has waited for the command to wake up is marked at its own time", () => {
  const cluster = scriptedCluster();
  cluster.run(5000);
  cluster.sleep(7000);
  cluster.replaceLeader();
  cluster.sleep(13_000);
  cluster.readEvents();
  cluster.run(5000);
  expect(bandsOf(cluster.model).filter(({ term }) => term === 2)).toMatchObject([
    { fromMs: 12_000, untilMs: 12_000 },
    { fromMs: 25_100, untilMs: 30_000 },
  ]);
});

test("nodes are not shown as silent because the command was suspended", () => {
  const cluster = scriptedCluster();
  cluster.run(5000);
  cluster.sleep(20_000);
  cluster.run(100);
  expect(cluster.model.history.nodesAt(25_100).map(({ isDown }) => isDown)).toEqual([false, false, false]);
});

test("the live view stays at the last observed moment while the connection is lost, so that no lease seems to end", () => {
  const cluster = scriptedCluster();
  cluster.run(5000);
  cluster.state.connection = "down";
  cluster.run(5000);
  expect(cluster.model.liveMs).toBe(5000);
});

test("an outage is hatched while NATS reports that all nodes are gone, up to the moment when the page is closed", () => {
  const cluster = scriptedCluster();
  cluster.run(5000);
  cluster.state.running = [];
  // Timers are late, so no answer arrives exactly one second after the last trace.
  cluster.sleep(50);
  cluster.run(5000);
  expect(outagesOf(cluster.model)).toEqual([[5000, 10_050]]);
  cluster.closePage();
  cluster.run(10_000);
  cluster.openPage();
  cluster.run(5000);
  expect(outagesOf(cluster.model)).toEqual([
    [5000, 10_050],
    [20_150, 25_050],
  ]);
});

describe("if no node answers for 5 s", () => {
  async function silentWith(fields: Partial<Scripted["state"]>): Promise<Model> {
    const cluster = scriptedCluster();
    cluster.run(5000);
    Object.assign(cluster.state, fields);
    await cluster.runWithPings(5000);
    return cluster.model;
  }

  test("while NATS answers pings, the nodes are down and the outage is hatched", async () => {
    const model = await silentWith({ isFrozen: true });
    expect(model.history.nodesAt(model.liveMs).map(({ isDown }) => isDown)).toEqual([true, true, true]);
    expect(outagesOf(model)).toEqual([[5000, 10_000]]);
  });

  test.each([
    ["NATS answers no ping either", { connection: "silent" }],
    ["NATS refuses the requests", { isRefused: true }],
  ] as const)("and %s, that time is a gap", async (_, fields) => {
    const model = await silentWith(fields);
    expect(model.gaps.at(-1)).toEqual({ fromMs: 5000, untilMs: null });
    expect(outagesOf(model)).toEqual([]);
  });
});

describe("a write that took 4 s", () => {
  const SLOW_WRITE = { ...noMeasurements(), commit: { count: 1, sumMs: 4000, maxMs: 4000 } };

  /** The page is closed at 5.5 s, in the middle of a sample. */
  function peaksOf(endsAtMs: number, closedMs: number) {
    const cluster = scriptedCluster();
    while (cluster.state.nowMs < 10_000 + closedMs) {
      if (cluster.state.nowMs === 5500) {
        cluster.closePage();
        cluster.run(closedMs);
        cluster.openPage();
      }
      if (cluster.state.nowMs === endsAtMs) cluster.state.measurements = SLOW_WRITE;
      cluster.run(100);
    }
    return cluster.model.samples.flatMap(({ commit }) => commit?.[1] ?? []);
  }

  test.each([5300, 5700, 7000])("and ended at %i ms is charted although the page was reloaded at 5500 ms", (atMs) => {
    expect(peaksOf(atMs, 200)).toEqual([4000]);
  });

  test("and ended just before a long gap is not charted after the gap", () => {
    expect(peaksOf(5300, 20_000)).toEqual([]);
  });
});

describe("`graft cluster`", () => {
  /** Its page opens at 60 s. */
  function lab() {
    let nowMs = 60_000;
    let tick = (): void => {};
    let measurements = noMeasurements();
    const every = (_: number, callback: () => void) => {
      tick = callback;
      return () => {};
    };
    const model = new Model();
    const feed = new Feed((message) => model.apply(message));
    const observer = new LabObserver(feed, { nowMs: () => nowMs, timers: { every, after: every } });
    const records = () => [{ atMs: nowMs, node: "n1", view: view({ role: "leader" }) }];
    const trace = async () => ({ records: records(), entries: [], measurements, store: null });
    const node = () => ({ running: true, trace, stopTrace: () => {} });
    observer.start({ nodeIds: ["n1"], node, places: { nodeSites: new Map() } } as never, DEFAULT_TIMING);
    observer.setWatched(true);
    /** Lets a timer fire after `afterMs`. The node then reports a heartbeat gap of `gapMs`, if that is not 0. */
    async function step(afterMs: number, gapMs = 0): Promise<void> {
      await observer.collect();
      nowMs += afterMs;
      measurements = { ...noMeasurements(), heartbeatGap: { count: Math.sign(gapMs), sumMs: gapMs, maxMs: gapMs } };
      tick();
      await observer.collect();
      measurements = noMeasurements();
    }
    async function peaks(): Promise<number[]> {
      for (let count = 0; count < 6; count += 1) await step(500);
      return model.samples.flatMap(({ heartbeatGap }) => heartbeatGap?.[1] ?? []);
    }
    return { feed, observer, step, peaks };
  }

  test("has a gap in its timeline for a sleep, but none for a time without pages", async () => {
    const { feed, observer, step } = lab();
    await step(20_000);
    observer.setWatched(false);
    expect(feed.gapsUpTo(200_000)).toEqual([{ fromMs: 60_000, untilMs: 80_000 }]);
  });

  test("leaves out a heartbeat gap that spans the sleep of the whole process, and charts a later one", async () => {
    const { step, peaks } = lab();
    await step(15_000);
    await step(500, 15_400);
    await step(500, 900);
    expect(await peaks()).toEqual([900]);
  });

  test("charts a heartbeat gap that began before the page was opened", async () => {
    const { step, peaks } = lab();
    await step(500, 4000);
    expect(await peaks()).toEqual([4000]);
  });
});

describe("the first samples after a gap", () => {
  function sampled() {
    const model = new Model();
    const feed = new Feed((message) => model.apply(message));
    feed.observed(0, Number.POSITIVE_INFINITY);
    feed.restartSample(20_000);
    function tick(atMs: number, node: string, view: object): void {
      feed.record([{ atMs, node, view: { term: 1, last: 0, commit: 0, ...view } as never }]);
      feed.tick(atMs);
    }
    return { model, feed, tick };
  }

  test("do not count from a view that was recorded before the gap", () => {
    const { model, feed, tick } = sampled();
    feed.record([{ atMs: 5000, node: "n1", view: { role: "leader", term: 1, last: 80, commit: 80 } as never }]);
    feed.tick(20_000);
    tick(21_000, "n1", { role: "leader", commit: 900 });
    tick(22_000, "n1", { role: "leader", commit: 916 });
    expect(ratesOf(model)).toEqual(new Set([16]));
  });

  test("do not count from the index of a follower that is far behind", () => {
    const { model, tick } = sampled();
    tick(20_000, "n3", { role: "follower", commit: 7 });
    tick(21_000, "n1", { role: "leader", commit: 900 });
    tick(22_000, "n1", { role: "leader", commit: 916 });
    expect(ratesOf(model)).toEqual(new Set([16]));
  });
});

test("the oldest gaps are merged when there are too many, so that none looks observed", () => {
  const finder = new GapFinder();
  for (let count = 1; count <= KEPT.gaps + 2; count += 1) finder.observed(10_000 * count);
  const gaps = finder.upTo(0);
  expect([gaps.length, gaps[0]]).toEqual([KEPT.gaps, { fromMs: 0, untilMs: 30_000 }]);
});

test("the clock of `graft dashboard` counts a sleep that the monotonic clock misses, and never goes back", () => {
  const time = { monotonicMs: 100, wallMs: 5_000_000 };
  const nowMs = clockWithSleep(
    () => time.monotonicMs,
    () => time.wallMs,
  );
  const after = (monotonicMs: number, wallMs: number): number => {
    time.monotonicMs += monotonicMs;
    time.wallMs += wallMs;
    return nowMs();
  };
  expect([after(100, 101), after(100, 60_100), after(100, -9000), after(5000, 5000)]).toEqual([
    200, 60_300, 60_400, 65_400,
  ]);
});

test("a chart has a dot for each value without neighbours, and leaves out the samples before a long gap", () => {
  expect(lonePositions([4, null, 1, 2, null, 0, null, 3])).toEqual([0, 5, 7]);
  const samples = [1000, 3_600_000, 3_601_000].map((atMs) => ({ fromMs: atMs - 1000, atMs }) as never);
  expect(pointsOf(samples).map(({ atMs }) => atMs)).toEqual([3_600_000, 3_601_000]);
});
