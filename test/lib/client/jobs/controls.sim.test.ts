/** An operator's client reads and controls a schedule that others run. */
import { expect, test } from "vitest";
import { aborted, follow } from "../simulated.ts";
import { BEGAN_MS, EVERY_2_S, hang, KEY, onOneNode, pair, replica, untilSecond } from "./schedule-replicas.ts";

const NIGHTLY = { cron: "0 3 * * *" };

test(
  "trigger() runs the tick with the given dueAt, retries it on failure, and does not move the regular ticks",
  onOneNode(async (sim) => {
    const { schedule, ticks } = replica(sim, { ...NIGHTLY, retries: 1 }, ({ attempt, triggered }) =>
      expect([attempt, triggered]).toEqual([2, true]),
    );
    const { nextAt } = await schedule.status();
    const run = await schedule.trigger({ wait: true, dueAt: nextAt });
    expect(run).toMatchObject({ dueAt: nextAt, outcome: "succeeded", attempt: 2, triggered: true, isInFuture: false });
    await sim.sleep(3000);
    expect(await schedule.status()).toMatchObject({ nextAt, lastSuccessAt: run.endedAt, pendingTriggers: 0 });
    expect(ticks).toHaveLength(2);
  }),
);

test(
  "a triggered run waits until a replica exists, and moves to another replica if the first one dies",
  onOneNode(async (sim) => {
    const run = sim.client().schedule("job", NIGHTLY).trigger({ wait: true });
    await sim.sleep(1000);
    const a = replica(sim, NIGHTLY, hang);
    await sim.until(() => a.ticks.length > 0);
    a.client.kill();
    const b = replica(sim, NIGHTLY);
    expect([await run, b.ticks]).toMatchObject([{ runner: "c3", outcome: "succeeded" }, a.ticks]);
  }),
);

test(
  "a trigger that arrives during a run is executed afterwards, even if the replica misses the notification of it",
  onOneNode(async (sim) => {
    const a = replica(sim, NIGHTLY, () => sim.sleep(300));
    const operator = sim.client().schedule("job", NIGHTLY);
    await operator.trigger();
    await sim.until(() => a.ticks.length > 0);
    void sim.sleep(500).then(sim.cut(null, "c1"));
    await operator.trigger();
    await sim.sleep(8000);
    expect(a.ticks).toHaveLength(2);
  }),
);

test(
  "triggered runs alternate with regular ticks, and trigger() is refused when 16 triggers are already pending",
  onOneNode(async (sim) => {
    const operator = sim.client().schedule("job", EVERY_2_S);
    await Promise.all(Array.from({ length: 16 }, () => operator.trigger({ dueAt: new Date(BEGAN_MS) })));
    await expect(operator.trigger()).rejects.toThrow("at most 16");
    const a = replica(sim, { ...EVERY_2_S, catchUp: "all" }, () => sim.sleep(2000));
    await sim.until(() => a.ticks.length === 5);
    expect(a.ticks).toEqual([0, 2, 0, 4, 0]);
  }),
);

test(
  "a paused schedule skips its regular ticks but still runs a trigger, even after all its replicas are replaced",
  onOneNode(async (sim) => {
    const options = { ...EVERY_2_S, catchUp: "all" } as const;
    const [a, b] = await pair(sim, options);
    const operator = sim.client().schedule("job");
    await untilSecond(sim, 3.5);
    await operator.pause();
    await untilSecond(sim, 5);
    await Promise.all([a.client.close(), b.client.close()]);
    const c = replica(sim, options);
    await operator.trigger({ wait: true, dueAt: new Date(BEGAN_MS) });
    await untilSecond(sim, 9);
    expect(await operator.status()).toMatchObject({ paused: true });
    await operator.resume();
    await untilSecond(sim, 11);
    expect([a.ticks, b.ticks, c.ticks]).toEqual([[2], [], [0, 10]]);
    expect(await operator.status()).toMatchObject({ paused: false, skipped: 3 });
  }),
);

test(
  "a replica that has missed the notification of a pause still begins no tick",
  onOneNode(async (sim) => {
    const a = replica(sim, EVERY_2_S);
    await untilSecond(sim, 3.7);
    void sim.sleep(200).then(sim.cut(null, "c1"));
    await sim.client().schedule("job").pause();
    await untilSecond(sim, 10);
    expect(a.ticks).toEqual([2]);
  }),
);

for (const runner of ["returns", "hangs", "is dead"])
  test(
    `a cancelled run is recorded as failed and is not retried, if the replica that runs it ${runner}`,
    onOneNode(async (sim) => {
      const [a, b] = await pair(
        sim,
        { everyMs: 10_000, retries: 3 },
        ({ signal }) => sim.now < 11_000 && (runner === "returns" ? aborted(signal) : hang()),
        { drainMs: 500 },
      );
      expect(await b.schedule.cancel()).toBe(false);
      await sim.until(() => a.ticks.length > 0);
      if (runner === "is dead") a.client.kill();
      expect(await b.schedule.cancel()).toBe(true);
      await untilSecond(sim, 21);
      expect(await b.schedule.history()).toMatchObject([
        { dueAt: new Date(BEGAN_MS + 20_000), outcome: "succeeded" },
        { outcome: "failed", error: "the run was cancelled" },
      ]);
    }),
  );

test(
  "history() returns the latest 20 runs, each stored in a key of its own, and leaves out a damaged record",
  onOneNode(async (sim) => {
    const seen = follow(sim.client(), "_graft/runs/");
    await untilSecond(sim, 1.01);
    const a = replica(sim, { everyMs: 200 }, () => sim.now > 5500 && Promise.reject("bad"));
    await untilSecond(sim, 6.1);
    await a.schedule.pause();
    const history = await a.schedule.history();
    expect(history.map(({ dueAt }) => (dueAt.getTime() - BEGAN_MS) / 1000)).toEqual(a.ticks.slice(-20).reverse());
    expect([seen.state.size, seen.revisions.length]).toEqual([20, a.ticks.length]);
    expect((await a.schedule.status()).lastSuccessAt).toEqual(history[3]?.endedAt);
    await a.client.kv.put("_graft/runs/job/0", "null");
    expect(await a.schedule.history()).toHaveLength(19);
  }),
);

test(
  "remove() deletes all keys of a schedule, even damaged ones, and rejects a trigger() call that is waiting for its run",
  onOneNode(async (sim) => {
    const a = replica(sim, EVERY_2_S);
    await untilSecond(sim, 3);
    await a.client.close();
    const client = sim.client();
    const operator = client.schedule("job");
    const waited = operator.trigger({ wait: true }).catch((error) => error.code);
    await sim.sleep(500);
    expect([await operator.remove(), await operator.remove(), await waited]).toEqual([true, false, "UNCERTAIN"]);
    await client.kv.put(KEY, "?");
    await operator.remove();
    for (const call of [operator.status, operator.history, operator.pause, operator.resume, operator.cancel])
      await expect(call()).rejects.toThrow("Invalid name:");
    expect((await client.kv.list()).items.map(({ key }) => key)).toEqual([]);
  }),
);

test(
  "the ticks that fell due before and between two pauses still run, and only those in the pauses are skipped",
  onOneNode(async (sim) => {
    const operator = sim.client().schedule("job", EVERY_2_S);
    await operator.trigger({ dueAt: new Date(BEGAN_MS) });
    for (const second of [5, 9]) {
      await untilSecond(sim, second).then(() => operator.pause());
      await sim.sleep(2000).then(() => operator.resume());
    }
    const a = replica(sim, { ...EVERY_2_S, catchUp: "all" });
    await untilSecond(sim, 13);
    expect([a.ticks, (await operator.status()).skipped]).toEqual([[0, 2, 4, 8, 12], 2]);
  }),
);

test(
  "cancelling a failed run while it waits for its retry adds no duplicate to the history",
  onOneNode(async (sim) => {
    const a = replica(sim, { ...NIGHTLY, retries: 5, retryDelayMs: 5000 }, () => Promise.reject("bad"));
    const final = a.schedule.trigger({ wait: true });
    await sim.sleep(14_000);
    expect([a.ticks.length, a.client.stats().claims, await a.schedule.cancel()]).toEqual([2, 0, true]);
    expect(await final).toMatchObject({ attempt: 2, error: "bad" });
    await sim.sleep(5000);
    expect(await a.schedule.history()).toMatchObject([{ attempt: 2 }, { attempt: 1 }]);
  }),
);

for (const [how, remove, withinMs] of [
  ["remove", (client) => client.schedule("job").remove(), 100],
  ["a deletion of its key", (client) => client.kv.delete(KEY), 2100],
])
  test(
    `${how} aborts the current run of a schedule, and the schedule starts afresh with an empty history`,
    onOneNode(async (sim) => {
      let hasStopped = false;
      const a = replica(sim, { everyMs: 5000 }, async ({ signal }) => {
        if (a.ticks.length === 3) hasStopped = await aborted(signal).then(() => true);
      });
      await untilSecond(sim, 15.5);
      await remove(sim.client());
      await sim.until(() => hasStopped, withinMs);
      await untilSecond(sim, 21);
      expect([a.ticks, (await a.schedule.history()).length]).toEqual([[5, 10, 15, 20], 1]);
      expect((await a.client.kv.list({ prefix: "_graft/runs/" })).items).toHaveLength(1);
    }),
  );

test(
  "right after a client has started a schedule, status() works on a second handle that was opened without options",
  onOneNode(async (sim) => {
    expect(await replica(sim, NIGHTLY).client.schedule("job").status()).toMatchObject(NIGHTLY);
  }),
);

for (const transactionOperations of [2, 3])
  test(
    `a schedule can be run, paused, triggered and removed when the limit transactionOperations is only ${transactionOperations}`,
    onOneNode(async (sim) => {
      await sim.client().limits.set({ transactionOperations });
      const { client, schedule, ticks } = replica(sim, EVERY_2_S);
      await untilSecond(sim, 3).then(() => schedule.pause());
      await schedule.trigger({ wait: true, dueAt: new Date(BEGAN_MS) });
      await untilSecond(sim, 5).then(() => schedule.resume());
      await untilSecond(sim, 7);
      expect([ticks, (await schedule.history()).length, client.logged]).toEqual([[2, 0, 6], 3, []]);
      expect([await schedule.remove(), await schedule.history()]).toEqual([true, []]);
    }),
  );

test(
  "removing a schedule just after a run does not make the other replicas repeat that run's tick",
  onOneNode(async (sim) => {
    const all = [1, 2, 3].map(() => replica(sim, EVERY_2_S));
    for (const second of [4.1, 6.1, 8.1, 10.1]) await untilSecond(sim, second).then(() => all[0].schedule.remove());
    await sim.sleep(1000);
    expect(all.flatMap(({ ticks }) => ticks).sort((a, b) => a - b)).toEqual([2, 4, 6, 8, 10]);
  }),
);

/** Matches a date that is less than 50 ms from `second`, counted from the start of the simulation. */
const about = (second: number) =>
  expect.toSatisfy((date: Date) => Math.abs(date.getTime() - BEGAN_MS - second * 1000) < 50, `about second ${second}`);

test(
  "status() reports each stage as a tick runs, fails, and is run again by a trigger",
  onOneNode(async (sim) => {
    const { schedule } = replica(sim, { everyMs: 5000 }, async ({ triggered }) => {
      await sim.sleep(1000);
      if (!triggered) throw new Error("bad");
    });
    const dueAt = new Date(BEGAN_MS + 5000);
    const before = {
      name: "job",
      everyMs: 5000,
      lastRun: null,
      nextAt: dueAt,
      skipped: 0,
      paused: false,
      lastSuccessAt: null,
      failedTick: null,
      pendingTriggers: 0,
    };
    const running = {
      dueAt,
      startedAt: about(5),
      endedAt: null,
      runner: "c1",
      outcome: "running",
      attempt: 1,
      error: null,
      triggered: false,
      interrupted: false,
      isInFuture: false,
    };
    const failed = { ...running, endedAt: about(6), outcome: "failed", error: "bad" };
    const rerun = { ...running, startedAt: about(7), endedAt: about(8), outcome: "succeeded", triggered: true };
    const after = { ...before, nextAt: new Date(BEGAN_MS + 10_000) };
    const statusAt = (second: number) => untilSecond(sim, second).then(() => schedule.status());
    expect(await statusAt(4)).toEqual(before);
    expect(await statusAt(5.5)).toEqual({ ...before, lastRun: running });
    expect(await statusAt(7)).toEqual({ ...after, lastRun: failed, failedTick: dueAt });
    expect(await schedule.trigger({ dueAt })).toBeUndefined();
    expect(await statusAt(7.5)).toMatchObject({ failedTick: dueAt, pendingTriggers: 1 });
    expect(await statusAt(9)).toEqual({ ...after, lastRun: rerun, lastSuccessAt: about(8) });
    expect(await schedule.history()).toEqual([rerun, failed]);
  }),
);

test(
  "the delay between the retries of a triggered run doubles each time, up to 30 times retryDelayMs",
  onOneNode(async (sim) => {
    const startsMs: number[] = [];
    const { schedule } = replica(sim, { ...NIGHTLY, retries: 6, retryDelayMs: 200 }, () => {
      startsMs.push(sim.now);
      throw new Error("bad");
    });
    await untilSecond(sim, 3);
    expect(await schedule.trigger({ wait: true })).toMatchObject({ dueAt: about(3), outcome: "failed", attempt: 7 });
    const delays = startsMs.slice(1).map((ms, at) => Math.round((ms - startsMs[at]) / 200));
    expect(delays).toEqual([1, 2, 4, 8, 16, 30]);
  }),
);

for (const outcome of ["running", "failed"])
  test(
    `cancel() ends the tick of a ${outcome} run that release 0.4.0 stored without a token`,
    onOneNode(async (sim) => {
      const operator = sim.client();
      const dueMs = BEGAN_MS - (BEGAN_MS % 60_000);
      const endedMs = outcome === "failed" ? dueMs : null;
      const lastRun = { dueMs, startedMs: dueMs, endedMs, runner: "old", outcome, attempt: 1, error: null };
      const times = { everyMs: 60_000 };
      await operator.kv.put(KEY, JSON.stringify({ times, nextMs: dueMs, decidedMs: dueMs, skipped: 0, lastRun }));
      expect(await operator.schedule("job").cancel()).toBe(true);
      const { ticks } = replica(sim, { ...times, retries: 1 });
      await sim.until(() => ticks.length > 0, 60_000);
      expect(ticks).toEqual([40]);
    }),
  );

test(
  "a trigger that is aborted while it waits for its run rejects with UNCERTAIN and the reason as its cause, and still runs",
  onOneNode(async (sim) => {
    const stop = new AbortController();
    const failed = sim
      .client()
      .schedule("job", NIGHTLY)
      .trigger({ wait: true, signal: stop.signal })
      .catch((error) => error);
    await sim.sleep(1000);
    stop.abort("stop");
    expect(await failed).toMatchObject({ code: "UNCERTAIN", cause: "stop" });
    const { ticks } = replica(sim, NIGHTLY);
    await sim.until(() => ticks.length === 1);
  }),
);

test(
  "a trigger whose schedule is removed while it runs rejects with UNCERTAIN",
  onOneNode(async (sim) => {
    const { schedule, ticks } = replica(sim, NIGHTLY, ({ signal }) => aborted(signal));
    const failed = schedule.trigger({ wait: true }).catch((error) => error);
    await sim.until(() => ticks.length === 1);
    await schedule.remove();
    expect(await failed).toMatchObject({ code: "UNCERTAIN", message: expect.stringContaining("was removed") });
  }),
);

for (const transactionOperations of [2, 128])
  for (const call of ["trigger", "pause", "resume", "remove"] as const)
    test(
      `${call}() that is aborted at any moment has changed nothing unless it rejects with UNCERTAIN, under a transactionOperations of ${transactionOperations}`,
      onOneNode(async (sim) => {
        const { kv, limits } = sim.client();
        const operator = sim.client();
        await limits.set({ transactionOperations });
        const records = async () => (await kv.list({ prefix: "_graft/" })).items.map((entry) => entry.string());
        const outcomes = new Set();
        for (let step = 0; !outcomes.has("done"); step++) {
          const schedule = operator.schedule(`job ${step}`, NIGHTLY);
          if (call === "resume" || call === "remove") await schedule.pause();
          const before = await records();
          const stop = new AbortController();
          void sim.sleep(step / 10).then(() => stop.abort("stop"));
          const outcome = await schedule[call]({ signal: stop.signal }).then(
            () => "done",
            (error) => error.code ?? error,
          );
          outcomes.add(outcome);
          await sim.sleep(100);
          if (outcome === "stop") expect(await records()).toEqual(before);
        }
        expect(outcomes).toEqual(new Set(["stop", "UNCERTAIN", "done"]));
      }),
    );
