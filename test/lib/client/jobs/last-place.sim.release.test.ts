/**
 * The replicas of a schedule try to take each tick in an agreed order. A replica whose run has failed goes to the end
 * of that order for a while, so that healthy replicas get the ticks.
 */
import { expect, test } from "vitest";
import { simulated } from "../simulated.ts";
import { recordingClient } from "./recording-client.ts";
import { hang, onOneNode, replica, untilSecond } from "./schedule-replicas.ts";

const fail = () => Promise.reject(new Error("the database is down"));

/** Starts a replica whose clock is 1 s ahead, so that it takes every tick unless it gives way after a failure. */
function fastReplica(sim, options, work) {
  const one = replica(sim, options, work);
  one.client.host.setWall(1000);
  return one;
}

const gapsOf = (ticks) => ticks.slice(1).map((tick, at) => tick - ticks[at]);

test(
  "a replica that keeps failing leaves the ticks to a healthy one for longer each time: 4, 16 and at most 64 intervals",
  onOneNode(async (sim) => {
    replica(sim, { everyMs: 1000 });
    await untilSecond(sim, 2.5);
    const broken = fastReplica(sim, { everyMs: 1000 }, () => sim.now > 6000 && fail());
    await untilSecond(sim, 160);
    expect(gapsOf(broken.ticks).filter((gap) => gap > 1)).toEqual([4, 16, 64, 64]);
  }),
);

test(
  "two broken replicas whose clocks are 1 s ahead leave most ticks to a healthy one",
  onOneNode(async (sim) => {
    const healthy = replica(sim, { everyMs: 2000 });
    for (const _ of [1, 2]) fastReplica(sim, { everyMs: 2000 }, fail);
    await untilSecond(sim, 41);
    expect(healthy.ticks.length).toBeGreaterThanOrEqual(14);
  }),
);

test(
  "replicas that have all been failing for a long time get ticks again soon after they recover, even beside a new replica",
  onOneNode(async (sim) => {
    const work = () => sim.now < 20_000 && fail();
    const old = [1, 2].map(() => replica(sim, { everyMs: 1000 }, work));
    await untilSecond(sim, 17);
    replica(sim, { everyMs: 1000 });
    await untilSecond(sim, 36);
    expect(old.flatMap(({ ticks }) => ticks).filter((tick) => tick > 24).length).toBeGreaterThan(3);
  }),
);

/**
 * The time to record that a run has started: a read and a write take eight hops and a disk sync of 2 ms. The test
 * uses the network of one machine, because a spike of the default network adds tens of ms.
 */
const STORING_MS = 10;

for (const count of [2, 4])
  test(
    `while all ${count} replicas of a frequent job keep failing, each tick still starts within about 40% of the interval`,
    simulated(async (sim) => {
      const lateMs = [];
      const work = () => lateMs.push(sim.now % 500) && fail();
      for (let at = 0; at < count; at++) replica(sim, { everyMs: 500, catchUp: "none" }, work);
      await untilSecond(sim, 20.4);
      expect(lateMs).toHaveLength(40);
      expect(Math.max(...lateMs)).toBeLessThanOrEqual(0.4 * 500 + STORING_MS);
      // Check that the upper bound above is tight: some tick does wait for more than 30% of the interval.
      expect(Math.max(...lateMs)).toBeGreaterThan(0.3 * 500 + STORING_MS);
    }, "cluster of 1, network machine"),
  );

/** Starts a replica of the job that never runs a tick, because another job occupies its only slot under `maxRuns`. */
async function startBusyPeer(sim, options) {
  const busy = sim.client({ maxRuns: 1, logger: { debug() {}, info() {}, warn() {}, error() {} } });
  const long = busy.schedule("export", { cron: "@yearly" });
  void long.run(hang);
  await long.trigger();
  await untilSecond(sim, 1);
  void busy.schedule("job", options).run(() => {});
  await untilSecond(sim, 3);
}

test(
  "when the only other replica is too busy to take a tick, a failing replica stops leaving ticks to it for a minute",
  onOneNode(async (sim) => {
    const options = { everyMs: 500, catchUp: "none" };
    await startBusyPeer(sim, options);
    const { ticks } = replica(sim, options, fail);
    await untilSecond(sim, 75);
    // The first tick fell due before this replica started, and the busy replica could not run it.
    expect(ticks[0]).toBe(1.5);
    const ticksBeforeGaps = ticks.filter((tick, at) => at > 0 && ticks[at + 1] - tick > 0.5);
    expect(gapsOf(ticksBeforeGaps)).toEqual([61.5]);
  }),
);

test(
  "a job with a 250 ms interval skips few ticks when one replica fails now and then and the other is too busy to run any",
  onOneNode(async (sim) => {
    const options = { everyMs: 250, catchUp: "none" };
    await startBusyPeer(sim, options);
    let runs = 0;
    const { ticks } = replica(sim, options, () => (++runs % 3 === 0 ? fail() : undefined));
    await untilSecond(sim, 23);
    expect(ticks.length).toBeGreaterThan(70);
  }),
);

for (const options of [
  { everyMs: 100, retries: 1, retryDelayMs: 1000 },
  { everyMs: 1000, retries: 1, retryDelayMs: 3000 },
])
  test(
    `with a retryDelayMs of ${options.retryDelayMs}, a failing replica soon stops delaying its retries for another replica that is too busy to take them`,
    onOneNode(async (sim) => {
      await startBusyPeer(sim, options);
      const pausesMs = [];
      let failedMs = 0;
      replica(sim, options, ({ attempt }) => {
        if (attempt > 1) return pausesMs.push(sim.now - failedMs);
        failedMs = sim.now;
        return fail();
      });
      await untilSecond(sim, 20);
      expect(pausesMs.length).toBeGreaterThan(3);
      expect(Math.max(...pausesMs.slice(1))).toBeLessThan(options.retryDelayMs + 500);
    }),
  );

for (const [brokenCount, aheadMs, options] of [
  [1, 0, { everyMs: 1000, retries: 1, retryDelayMs: 5000 }],
  [1, 1000, { everyMs: 2000, retries: 1, retryDelayMs: 500 }],
  [2, 0, { everyMs: 1000, retries: 2, retryDelayMs: 5000 }],
] as const)
  test(
    `with ${brokenCount} broken replicas (clocks ${aheadMs} ms ahead, retryDelayMs ${options.retryDelayMs}), a failed tick is always retried by a different replica`,
    onOneNode(async (sim) => {
      // Each schedule has its own order of replicas, so twelve schedules test many orders and retries in a short time.
      const names = Array.from({ length: 12 }, (_, at) => `job-${at}`);
      const healthy = recordingClient(sim);
      for (const name of names) void healthy.schedule(name, options).run(() => {});
      const failures = [];
      for (let at = 0; at < brokenCount; at++) {
        const broken = recordingClient(sim);
        broken.host.setWall(aheadMs);
        for (const name of names)
          void broken.schedule(name, options).run(({ dueAt }) => failures.push(`${at} ${name} ${+dueAt}`) && fail());
      }
      await untilSecond(sim, 30);
      expect(failures.length).toBeGreaterThan(15);
      expect(failures).toEqual([...new Set(failures)]);
    }),
  );

test(
  "a replica whose tick has failed gets its share of the ticks again when the retry of that tick is cancelled",
  onOneNode(async (sim) => {
    const options = { everyMs: 1000, retries: 1, retryDelayMs: 600_000 };
    let runs = 0;
    const replicas = [1, 2].map(() => replica(sim, options, () => ++runs === 3 && fail()));
    await untilSecond(sim, 10);
    await replicas[0].schedule.cancel();
    await untilSecond(sim, 40);
    for (const { ticks } of replicas) expect(ticks.filter((tick) => tick > 10).length).toBeGreaterThan(5);
  }),
);

test(
  "a broken replica leaves the retry of its failed tick to a healthy one, even if the schedule is paused and triggered meanwhile",
  onOneNode(async (sim) => {
    const options = { everyMs: 1000, retries: 1, retryDelayMs: 3000 };
    const healthy = recordingClient(sim);
    const broken = recordingClient(sim);
    const attempts = [];
    const play = async (name) => {
      const schedule = healthy.schedule(name, options);
      const own = [];
      void schedule.run(() => {});
      void broken.schedule(name, options).run(({ attempt }) => own.push(attempt) && fail());
      await sim.until(() => own.length > 0);
      await sim.sleep(200);
      await schedule.pause();
      await schedule.trigger();
      await sim.sleep(10_000);
      await schedule.resume();
      await sim.sleep(2000);
      attempts.push(...own);
    };
    await Promise.all(Array.from({ length: 12 }, (_, at) => play(`job-${at}`)));
    expect(new Set(attempts)).toEqual(new Set([1]));
  }),
);
