import { AsyncLocalStorage } from "node:async_hooks";
import { expect, onTestFinished, test } from "vitest";
import { simulated } from "../simulated.ts";
import { recordingClient } from "./recording-client.ts";
import { hang, messagesOf, onOneNode, untilSecond } from "./schedule-replicas.ts";

test(
  "500 runs that are due together start at about one per millisecond, and their records share Raft log entries",
  onOneNode(async (sim) => {
    const client = sim.client();
    const begun = new Map();
    const schedules = Array.from({ length: 501 }, (_, at) => client.schedule(`${at}`, { everyMs: 20_000 }));
    for (const schedule of schedules) void schedule.run(({ name }) => void begun.set(name, sim.now));
    await untilSecond(sim, 18);
    await schedules[7].pause();
    await untilSecond(sim, 19.9);
    const before = sim.committed;
    await untilSecond(sim, 25);
    expect([begun.size, begun.has("7")]).toEqual([500, false]);
    // Each run needs two log entries, to take and release its lock. The other entries record starts and ends in
    // batches.
    expect(sim.committed - before - 2 * 500).toBeLessThan(200);
    expect((Math.max(...begun.values()) - Math.min(...begun.values())) / 500).toBeCloseTo(1, 0);
    for (const schedule of schedules.slice(480)) expect((await schedule.status()).lastRun.outcome).toBe("succeeded");
  }),
);

test(
  "when disk syncs take 1.2 s, 1,000 schedules still run each tick once, and do not starve another client's puts",
  simulated(async (sim) => {
    const replicas = [recordingClient(sim), recordingClient(sim)];
    const runs = [];
    const work = ({ name, dueAt }) => void runs.push(`${name} ${dueAt.getTime()}`);
    for (const client of replicas)
      for (let at = 0; at < 1000; at++) void client.schedule(`${at}`, { everyMs: 50_000 }).run(work);
    await untilSecond(sim, 30);
    for (const node of sim.nodes) node.disk.slowMs = 1200;
    const { kv } = sim.client();
    await kv.put("bystander", "");
    while (sim.now < 140_000) {
      const startedMs = sim.now;
      await kv.put("bystander", "");
      expect(sim.now - startedMs).toBeLessThan(4 * 1200);
    }
    expect([runs.length, new Set(runs).size]).toEqual([2000, 2000]);
    expect(messagesOf(...replicas.map((client) => ({ client })))).toBe("");
  }, "cluster of 3, segments of 8388608 bytes"),
);

test(
  "when one of 30 jobs that are due together crashes its process every time, only that job fails",
  onOneNode(async (sim) => {
    const names = Array.from({ length: 30 }, (_, at) => `${at}`);
    const startReplica = () => {
      const client = recordingClient(sim);
      const work = ({ name }) => {
        if (name !== "15") return;
        client.kill();
        void sim.sleep(100).then(startReplica);
      };
      for (const name of names) void client.schedule(name, { everyMs: 100_000 }).run(work);
    };
    startReplica();
    await untilSecond(sim, 190);
    const reader = sim.client();
    const statuses = await Promise.all(names.map((name) => reader.schedule(name).status()));
    expect(statuses.map(({ lastRun }) => lastRun.outcome)).toEqual(
      names.map((name) => (name === "15" ? "failed" : "succeeded")),
    );
  }),
);

test(
  "after a crash has interrupted a frequent job and a long one, the frequent job's final attempt waits only 15 s for the long one",
  onOneNode(async (sim) => {
    const polls = [];
    const start = (poll) => {
      const client = sim.client();
      void client.schedule("export", { cron: "@yearly" }).run(hang);
      void client.schedule("poll", { everyMs: 2000, maxStarts: 2 }).run(poll);
      return client;
    };
    const first = start(hang);
    await first.schedule("export").trigger();
    await untilSecond(sim, 5).then(first.kill);
    await untilSecond(sim, 10);
    start(() => polls.push(sim.now));
    await untilSecond(sim, 24.9);
    expect(polls).toEqual([]);
    await untilSecond(sim, 25.2);
    expect(polls).not.toEqual([]);
    await untilSecond(sim, 35);
    expect(polls.length).toBeGreaterThanOrEqual(5);
  }),
);

for (const maxStarts of [10, 2])
  test(
    `after a crash, a frequent job with maxStarts ${maxStarts} restarts within about 15 s, although three long jobs were interrupted too`,
    onOneNode(async (sim) => {
      const polls = [];
      const exports = ["a", "b", "c"];
      const start = async (poll) => {
        const client = recordingClient(sim);
        for (const name of exports) void client.schedule(name, { cron: "@yearly", maxStarts: 2 }).run(hang);
        await sim.sleep(100);
        void client.schedule("poll", { everyMs: 2000, maxStarts }).run(poll);
        return client;
      };
      const first = await start(hang);
      for (const name of exports) await first.schedule(name).trigger();
      await untilSecond(sim, 5).then(first.kill);
      await untilSecond(sim, 10);
      await start(() => polls.push(sim.now));
      await sim.until(() => polls.length > 0);
      expect(polls[0] / 1000).toBeCloseTo(25, 0);
    }),
  );

for (const [everyMs, waitMs] of [
  [40_000, 40_000],
  [3_600_000, 60_000],
])
  test(
    `after a crash, a job with an interval of ${everyMs} ms waits ${waitMs} ms for an interrupted long job before it restarts`,
    onOneNode(async (sim) => {
      const start = async (work) => {
        const client = recordingClient(sim);
        void client.schedule("export", { cron: "@yearly", maxStarts: 2 }).run(hang);
        await sim.sleep(100);
        void client.schedule("sync", { everyMs }).run(work);
        return client;
      };
      const first = await start(hang);
      for (const name of ["export", "sync"]) await first.schedule(name).trigger();
      await untilSecond(sim, 5).then(first.kill);
      await untilSecond(sim, 10);
      const startsMs = [];
      await start(() => startsMs.push(sim.now));
      await untilSecond(sim, 80);
      expect(startsMs[0] / 1000).toBeCloseTo(10 + waitMs / 1000, 0);
    }),
  );

/**
 * Kills a replica while it runs the job "sync" and a job that never ends, and starts a new replica. Returns the second
 * at which "sync" starts again, which is the last start that its `maxStarts` allows.
 */
async function secondOfLastStart(sim, { beforeKill, restartSecond, afterRestart = async () => {} }) {
  const start = async (work) => {
    const client = recordingClient(sim);
    void client.schedule("export", { cron: "@yearly" }).run(hang);
    await sim.sleep(100);
    void client.schedule("sync", { everyMs: 50_000, maxStarts: 2 }).run(work);
    return client;
  };
  const first = await start(hang);
  const sync = sim.client().schedule("sync");
  await first.schedule("export").trigger();
  await beforeKill(sync);
  await untilSecond(sim, restartSecond - 5).then(first.kill);
  await untilSecond(sim, restartSecond);
  const seconds = [];
  await start(() => seconds.push(Math.round(sim.now / 1000)));
  await afterRestart(sync);
  await untilSecond(sim, 320);
  return seconds[0];
}

test(
  "after a crash, a triggered run's final attempt waits for another job to finish, but only until the next tick is one interval late",
  onOneNode(async (sim) => {
    expect(await secondOfLastStart(sim, { beforeKill: (sync) => sync.trigger(), restartSecond: 10 })).toBe(100);
  }),
);

test(
  "after a crash, a triggered run's final attempt waits only a limited time for another job, even if its schedule is paused",
  onOneNode(async (sim) => {
    const beforeKill = (sync) => sync.pause().then(() => sync.trigger());
    expect(await secondOfLastStart(sim, { beforeKill, restartSecond: 110 })).toBe(200);
  }),
);

test(
  "when a run's final attempt is waiting for another job after a crash, a long pause of its schedule does not use up that wait",
  onOneNode(async (sim) => {
    const afterRestart = async (sync) => {
      await sync.pause();
      await untilSecond(sim, 210);
      await sync.resume();
    };
    expect(await secondOfLastStart(sim, { beforeKill() {}, restartSecond: 60, afterRestart })).toBe(300);
  }),
);

test(
  "when a run's final attempt is waiting for another job after a crash, a brief pause of its schedule does not prolong that wait",
  onOneNode(async (sim) => {
    const afterRestart = async (sync) => {
      await untilSecond(sim, 110);
      await sync.pause();
      await untilSecond(sim, 111);
      await sync.resume();
    };
    expect(await secondOfLastStart(sim, { beforeKill() {}, restartSecond: 60, afterRestart })).toBe(150);
  }),
);

test(
  "a job that crashes its process every minute still lets other jobs of 25 s in that process finish",
  onOneNode(async (sim) => {
    const finished = new Set();
    const startReplica = () => {
      const client = recordingClient(sim);
      let isDead = false;
      void client.schedule("thumbnails", { everyMs: 60_000 }).run(async () => {
        await sim.sleep(1000);
        isDead = true;
        client.kill();
        void sim.sleep(1000).then(startReplica);
      });
      for (const name of ["a", "b", "c"])
        void client.schedule(name, { everyMs: 60_000 }).run(async () => {
          await sim.sleep(25_000);
          if (!isDead) finished.add(name);
        });
    };
    startReplica();
    await untilSecond(sim, 600);
    expect([...finished].sort()).toEqual(["a", "b", "c"]);
  }),
);

test(
  "15 pending triggers run one after another without delay, even when slow disks delay the release of the schedule's lock",
  simulated(async (sim) => {
    const schedule = sim.client({ ttlMs: 20_000 }).schedule("job", { cron: "@yearly" });
    let runs = 0;
    for (let at = 0; at < 15; at++) await schedule.trigger();
    for (const node of sim.nodes) node.disk.slowMs = 30;
    void schedule.run(() => runs++);
    await sim.sleep(10_000);
    expect(runs).toBe(15);
  }),
);

test(
  "when a schedule's work triggers that same schedule, the job runs again and no warning is logged",
  onOneNode(async (sim) => {
    const client = recordingClient(sim);
    const schedule = client.schedule("job", { cron: "@yearly" });
    let runs = 0;
    void schedule.run(() => ++runs === 1 && schedule.trigger());
    await schedule.trigger();
    await sim.until(() => runs === 2);
    expect(messagesOf({ client })).toBe("");
  }),
);

test(
  "a newly deployed replica's changed cron expression takes effect, even if the replica starts its schedules 300 ms apart",
  onOneNode(async (sim) => {
    const start = async (cron) => {
      const client = sim.client();
      void client.schedule("sweep", { cron: "@yearly" }).run(() => {});
      await sim.sleep(300);
      void client.schedule("report", { cron }).run(() => {});
      await sim.sleep(2500);
      return client;
    };
    const old = await start("0 3 * * *");
    const next = await start("0 6 * * *");
    await old.close();
    expect(await next.schedule("report").status()).toMatchObject({ cron: "0 6 * * *" });
  }),
);

test(
  "maxRuns limits the runs in progress, and a tick that is waiting because of that limit still runs after its replica is replaced",
  onOneNode(async (sim) => {
    const done = [];
    const counts = [];
    const start = (client = sim.client({ maxRuns: 2 })) => {
      const work = ({ name }) => counts.push(client.stats().claims) && sim.sleep(1000).then(() => done.push(name));
      for (let at = 0; at < 10; at++) void client.schedule(`${at}`, { everyMs: 10_000, catchUp: "none" }).run(work);
      return client;
    };
    const first = start();
    await untilSecond(sim, 11.5).then(() => first.close());
    start();
    await untilSecond(sim, 16);
    expect([done.sort().join(""), Math.max(...counts)]).toEqual(["0123456789", 2]);
  }),
);

test(
  "six replicas need fewer than four log entries per run, and cause almost no traffic to a client that runs an unrelated schedule",
  onOneNode(async (sim) => {
    const idle = sim.client();
    let runs = 0;
    void idle.schedule("yearly", { cron: "@yearly" }).run(() => {});
    for (const client of Array.from({ length: 6 }, () => sim.client()))
      for (let at = 0; at < 60; at++) void client.schedule(`${at}`, { everyMs: 5000 }).run(() => runs++);
    await untilSecond(sim, 4.9);
    const entries = sim.committed;
    const bytes = idle.traffic.received;
    await untilSecond(sim, 7);
    expect(runs).toBe(60);
    expect(sim.committed - entries).toBeLessThan(4 * runs);
    expect(idle.traffic.received - bytes).toBeLessThan(2000);
  }),
);

test(
  "the work of each schedule runs in the AsyncLocalStorage context in which its run() was called",
  onOneNode(async (sim) => {
    const client = sim.client();
    const tenant = new AsyncLocalStorage();
    onTestFinished(() => tenant.disable());
    const seen = {};
    for (const name of ["a", "b"])
      void tenant.run(name, () => client.schedule(name, { everyMs: 1000 }).run(() => (seen[name] = tenant.getStore())));
    await sim.sleep(3000);
    expect(seen).toEqual({ a: "a", b: "b" });
  }),
);

test(
  "a schedule with one replica starts its ticks on time, although other clients run a different schedule",
  onOneNode(async (sim) => {
    const lateMs = [];
    for (let at = 0; at < 4; at++)
      void sim
        .client()
        .schedule("other", { cron: "@daily" })
        .run(() => {});
    void sim
      .client()
      .schedule("job", { everyMs: 2000 })
      .run(() => lateMs.push(sim.now % 2000));
    await untilSecond(sim, 11);
    expect(lateMs.map((ms) => ms < 50)).toEqual(Array(5).fill(true));
  }),
);
