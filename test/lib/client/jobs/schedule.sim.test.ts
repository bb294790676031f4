/** Schedules on a simulated cluster. Ticks are given in seconds since the simulation began. */
import { expect, test } from "vitest";
import { aborted, present, simulated } from "../simulated.ts";
import { recordingClient } from "./recording-client.ts";
import { BEGAN_MS, EVERY_2_S, KEY, messagesOf, onOneNode, pair, replica, untilSecond } from "./schedule-replicas.ts";

test(
  "replicas share the ticks, and a new schedule runs no tick from before its creation",
  simulated(async (sim) => {
    await untilSecond(sim, 5);
    const [a, b] = await pair(sim, { ...EVERY_2_S, catchUp: "all" });
    await untilSecond(sim, 33);
    expect([...a.ticks, ...b.ticks].sort((x, y) => x - y)).toEqual(Array.from({ length: 14 }, (_, at) => 6 + 2 * at));
    expect(Math.min(a.ticks.length, b.ticks.length)).toBeGreaterThan(2);
    expect(await a.schedule.status()).toMatchObject({
      name: "job",
      everyMs: 2000,
      skipped: 0,
      nextAt: new Date(BEGAN_MS + 34_000),
      lastRun: {
        dueAt: new Date(BEGAN_MS + 32_000),
        runner: a.ticks.includes(32) ? "c1" : "c2",
        outcome: "succeeded",
        isInFuture: false,
      },
    });
  }),
);

for (const [catchUp, ticks, skipped] of [
  [undefined, [4, 16, 20], 2],
  ["all", [4, 8, 12, 16, 20], 0],
  ["none", [4, 20], 3],
] as const)
  for (const gap of ["an outage", "a long run"])
    test(
      `when ${gap} makes a schedule miss 3 ticks, catchUp ${catchUp ?? "by default"} skips ${skipped} of them, and counts and logs the skipped ones`,
      simulated(async (sim) => {
        const a = replica(
          sim,
          { cron: "*/4 * * * * *", catchUp },
          () => gap === "a long run" && sim.now < 5000 && untilSecond(sim, 17),
        );
        await untilSecond(sim, 5);
        const start = gap === "an outage" ? sim.stopAll() : null;
        await untilSecond(sim, 16.1);
        start?.();
        await untilSecond(sim, 21);
        expect(a.ticks).toEqual(ticks);
        expect(await a.schedule.status()).toMatchObject({ skipped });
        expect(a.client.logged.flatMap((line) => line.skipped ?? [])).toEqual(skipped > 0 ? [skipped] : []);
        expect(a.client.logged.filter((line) => line.behindMs >= 8000)).toHaveLength(catchUp === "all" ? 1 : 0);
      }),
    );

test(
  "a schedule that was stored in the oldest format resumes, and with catchUp all runs only the latest 1000 missed ticks",
  simulated(async (sim) => {
    await sim.client().kv.put(
      KEY,
      `{"times":{"everyMs":2000},"nextMs":1699997000000,"decidedMs":1699996998000,"skipped":7,"lastRun":
    {"dueMs":1699996998000,"startedMs":1699996998001,"endedMs":1699996998002,"runner":"a","outcome":"succeeded","attempt":1,"error":null}}`,
    );
    const a = replica(sim, { ...EVERY_2_S, catchUp: "all" });
    await sim.until(() => a.ticks.length >= 2);
    expect(a.ticks.slice(0, 2)).toEqual([-1998, -1996]);
    expect(await a.schedule.status()).toMatchObject({ skipped: 7 + 501 });
  }),
);

test(
  "a schedule that is behind catches up over a slow link on which only three round trips to the cluster fit into one interval",
  simulated(async (sim) => {
    const [a, b] = await pair(sim, { everyMs: 1000, catchUp: "all" }, () => sim.now < 20_000 && untilSecond(sim, 20));
    for (const { client } of [a, b]) sim.environment.conditions.extraHopMs.set(client.name, 130);
    await untilSecond(sim, 150);
    expect(Math.max(...a.ticks, ...b.ticks)).toBeGreaterThan(145);
  }),
);

test(
  "a schedule that falls further and further behind keeps warning, although no single run is too long",
  simulated(async (sim) => {
    const a = replica(sim, { everyMs: 1000, catchUp: "all" });
    sim.environment.conditions.extraHopMs.set(a.client.name, 250);
    await untilSecond(sim, 200);
    const reported = a.client.logged.flatMap((line) => line.behindMs ?? []);
    expect(reported.at(0)).toBeLessThan(5000);
    expect(reported.at(-1)).toBeGreaterThan(20_000);
  }),
);

test(
  "a tick whose runner died runs again on another replica, even with catchUp none",
  simulated(async (sim) => {
    const [a, b] = await pair(sim, { ...EVERY_2_S, catchUp: "none" }, ({ signal }) => aborted(signal));
    await untilSecond(sim, 5);
    a.client.kill();
    await sim.until(() => b.ticks.length > 0);
    expect([a.ticks, b.ticks]).toEqual([[2], [2]]);
  }),
);

test(
  "a tick runs again if its work returned only because the replica lost the schedule's lock",
  simulated(async (sim) => {
    const a = replica(sim, EVERY_2_S, ({ signal }) => aborted(signal));
    await untilSecond(sim, 3);
    await sim.sleep(4000).then(sim.stopAll());
    await sim.until(() => a.ticks.length > 1);
    expect(a.ticks).toEqual([2, 2]);
  }),
);

test(
  "a tick whose work finishes just as a long cluster outage begins does not run again",
  simulated(async (sim) => {
    const [a, b] = await pair(sim, { everyMs: 2000, catchUp: "all" }, () => void sim.sleep(12_000).then(sim.stopAll()));
    await sim.until(() => a.ticks.length + b.ticks.length > 1);
    expect([...a.ticks, ...b.ticks]).toEqual([2, 4]);
  }),
);

test(
  "a tick's completion that arrives after other replicas have run later ticks does not turn the schedule back to repeat them",
  simulated(async (sim) => {
    const [a, b] = await pair(sim, { ...EVERY_2_S, catchUp: "all" }, () => {
      if (sim.now < 3000) void sim.sleep(7000).then(sim.isolate("c1"));
    });
    await untilSecond(sim, 15);
    expect([...a.ticks, ...b.ticks].sort((x, y) => x - y)).toEqual([2, 2, 4, 6, 8, 10, 12, 14]);
  }),
);

test(
  "when a tick's work throws, the failure is recorded and logged, the tick is retried, and later ticks still run",
  simulated(async (sim) => {
    const a = replica(sim, { everyMs: 5000, retries: 2 }, ({ attempt }) =>
      Promise.reject(new Error(`${attempt}`.repeat(9999))),
    );
    await untilSecond(sim, 9.5);
    expect((await a.schedule.status()).lastRun).toMatchObject({
      outcome: "failed",
      attempt: 3,
      error: "3".repeat(500),
    });
    expect(a.client.logged).toMatchObject(
      [1, 2, 3].map((attempt) => ({ schedule: "job", attempt, err: expect.any(Error) })),
    );
    await untilSecond(sim, 10.5);
    expect(a.ticks).toEqual([5, 5, 5, 10]);
  }),
);

test(
  "onError receives the error of a failed tick, and an error from onError itself is logged",
  simulated(async (sim) => {
    const a = replica(sim, EVERY_2_S, () => Promise.reject("bad"), {
      onError: (error, { name }) => Promise.reject(`${error} ${name}`),
    });
    await untilSecond(sim, 5);
    expect(a.client.logged).toMatchObject([{ err: "bad job" }, { err: "bad job" }]);
  }),
);

for (const [drainMs, isAborted, next] of [
  [5000, false, 4],
  [100, true, 2],
] as const)
  for (const end of ["close", "the signal"])
    test(
      `stopping a schedule with ${end} ${isAborted ? "aborts a run that takes longer than" : "lets a run finish within"} drainMs`,
      simulated(async (sim) => {
        const stop = new AbortController();
        const seen: boolean[] = [];
        const [a, b] = await pair(
          sim,
          EVERY_2_S,
          ({ signal }) => sim.sleep(1000).then(() => seen.push(signal.aborted)),
          { drainMs, signal: stop.signal },
        );
        await sim.until(() => a.ticks.length > 0);
        await Promise.all([end === "close" ? a.client.close() : stop.abort(), a.ended]);
        await untilSecond(sim, 5);
        expect([seen, b.ticks[0]]).toEqual([[isAborted], next]);
      }),
    );

test(
  "a tick whose work awaits client.close() counts as completed, and does not run again",
  simulated(async (sim) => {
    const [a, b] = await pair(sim, EVERY_2_S, async (): Promise<void> => {
      await a.client.close();
    });
    await untilSecond(sim, 5);
    expect([a.ticks, b.ticks]).toEqual([[2], [4]]);
  }),
);

test(
  "after a replica with a fast clock has recorded a run in the future, the schedule runs nothing until its key is deleted",
  simulated(async (sim) => {
    const a = replica(sim, EVERY_2_S);
    a.client.host.setWall(3_600_000);
    await sim.until(() => a.ticks.length > 0);
    await a.client.close();
    const b = replica(sim, EVERY_2_S);
    await sim.sleep(8000);
    expect([b.ticks, (await b.schedule.status()).lastRun?.isInFuture]).toEqual([[], true]);
    await b.client.kv.delete(KEY);
    await sim.until(() => b.ticks.length > 0, 7100);
  }),
);

test(
  "a replica whose clock is far behind repeats no tick, and leaves all ticks to the other replica",
  simulated(async (sim) => {
    const [a, b] = await pair(sim, { everyMs: 8000 });
    b.client.host.setWall(-3_600_000);
    await untilSecond(sim, 17);
    expect([a.ticks, b.ticks]).toEqual([[8, 16], []]);
  }),
);

/** Returns a daily cron expression that is due `second` seconds after the simulation begins, which is at 22:13:20. */
const dailyAt = (second: number) => ({ cron: `${20 + second} 13 22 * * *` });

test(
  "a daily job that is moved to an earlier time runs once, although a replica with the old cron expression is still alive at that time",
  onOneNode(async (sim) => {
    const a = replica(sim, dailyAt(20));
    await untilSecond(sim, 6);
    const b = replica(sim, dailyAt(10));
    await untilSecond(sim, 12);
    await a.client.close();
    await untilSecond(sim, 25);
    expect([a.ticks, b.ticks, messagesOf(b)]).toEqual([[], [10], "the times of a schedule have changed"]);
  }),
);

test(
  "a daily job that is moved later runs once, although its old time has passed during the deployment",
  onOneNode(async (sim) => {
    const a = replica(sim, dailyAt(5));
    await untilSecond(sim, 3);
    await a.client.close();
    await untilSecond(sim, 7);
    const b = replica(sim, dailyAt(10));
    await untilSecond(sim, 15);
    expect(b.ticks).toEqual([10]);
    expect(b.client.logged).toMatchObject([
      { replacedAt: new Date(BEGAN_MS + 5000), nextAt: new Date(BEGAN_MS + 10_000) },
    ]);
  }),
);

test(
  "a new replica's changed cron expression takes effect at once, although a replica with the old expression is still running",
  onOneNode(async (sim) => {
    const a = replica(sim, { cron: "@daily" });
    await untilSecond(sim, 7);
    const b = replica(sim, dailyAt(5));
    await untilSecond(sim, 15);
    expect([b.ticks, a.client.logged, await a.schedule.status()]).toMatchObject([[5], [], dailyAt(5)]);
  }),
);

test(
  "a replica with a different interval and a clock that is behind repeats no tick",
  onOneNode(async (sim) => {
    const a = replica(sim, EVERY_2_S);
    await untilSecond(sim, 5);
    await a.client.close();
    const client = recordingClient(sim);
    const ticks = [] as number[];
    client.host.setWall(-1500);
    void client.schedule("job", { everyMs: 1000 }).run(({ dueAt }) => ticks.push(dueAt.getTime() - BEGAN_MS));
    await sim.until(() => ticks.length > 0);
    expect([a.ticks, ticks]).toEqual([[2, 4], [5000]]);
  }),
);

test(
  "when the next tick was stored by a replica with different time zone data, it runs once, and not again an hour later",
  onOneNode(async (sim) => {
    const times = { cron: "22 13 23 * * *", timeZone: "UTC" };
    await sim
      .client()
      .kv.put(KEY, JSON.stringify({ times, nextMs: BEGAN_MS + 2000, decidedMs: BEGAN_MS, skipped: 0, lastRun: null }));
    const a = replica(sim, times);
    await untilSecond(sim, 3);
    expect([a.ticks, (await a.schedule.status()).nextAt]).toEqual([[2], new Date(BEGAN_MS + 2000 + 25 * 3_600_000)]);
    expect(messagesOf(a)).toContain("time zone data");
  }),
);

for (const everyMs of [5000, 100_000])
  test(
    `60 schedules that are due every ${everyMs} ms spread over replicas that start one after the other`,
    onOneNode(async (sim) => {
      const dueMs = Math.max(everyMs, 20_000);
      const shares: Set<string>[] = [];
      for (const second of [1, 6, 11]) {
        await untilSecond(sim, second);
        const client = sim.client();
        const share = new Set<string>();
        shares.push(share);
        for (let n = 0; n < 60; n++)
          void client
            .schedule(`job ${n}`, { everyMs })
            .run(({ name, dueAt }) => dueAt.getTime() === BEGAN_MS + dueMs && share.add(name));
      }
      await untilSecond(sim, dueMs / 1000 + 1);
      expect(shares.flatMap((share) => [...share])).toHaveLength(60);
      expect(Math.max(...shares.map(({ size }) => size))).toBeLessThanOrEqual(33);
    }),
  );

test(
  "a client with 100 idle schedules sends no more than a client with one",
  onOneNode(async (sim) => {
    const one = sim.client();
    const many = sim.client();
    for (let n = 0; n <= 100; n++)
      void (n === 0 ? one : many).schedule(`job ${n}`, { cron: "* * * * *" }).run(() => {});
    await untilSecond(sim, 10);
    one.traffic.sent = many.traffic.sent = 0;
    await untilSecond(sim, 30);
    expect(many.traffic.sent).toBeLessThan(1.2 * one.traffic.sent);
  }),
);

test(
  "one client runs 300 schedules that are due together, and can stop them all during an outage",
  onOneNode(async (sim) => {
    const client = recordingClient(sim);
    const stop = new AbortController();
    const ran = new Set<string>();
    const runs = Array.from({ length: 300 }, (_, n) =>
      client
        .schedule(`job ${n}`, { everyMs: 5000, catchUp: "none" })
        .run(({ name }) => ran.add(name), { signal: stop.signal }),
    );
    await untilSecond(sim, 9.9);
    expect([ran.size, client.logged]).toEqual([300, []]);
    sim.stopAll();
    await untilSecond(sim, 10.1);
    stop.abort();
    await Promise.all(runs);
    expect(sim.now).toBeLessThan(16_000);
  }),
);

test(
  "jitterMs spreads the starts, and neither changes dueAt nor skips a tick",
  onOneNode(async (sim) => {
    const client = sim.client();
    const startsMs = [] as number[];
    for (let n = 0; n < 20; n++)
      void client
        .schedule(`job ${n}`, { ...EVERY_2_S, jitterMs: 5000, catchUp: "none" })
        .run(({ dueAt }) => dueAt.getTime() === BEGAN_MS + 4000 && startsMs.push(sim.now));
    await untilSecond(sim, 9.1);
    expect(startsMs).toHaveLength(20);
    expect(Math.min(...startsMs)).toBeGreaterThanOrEqual(4000);
    expect(Math.max(...startsMs) - Math.min(...startsMs)).toBeGreaterThan(2500);
  }),
);

test(
  "a cron expression is interpreted in the given timeZone, and by default in UTC",
  onOneNode(async (sim) => {
    const client = sim.client();
    const cron = "0 3 * * *";
    const statuses = [undefined, "Asia/Shanghai"].map((timeZone) =>
      client.schedule("job", { cron, timeZone }).status(),
    );
    expect(await Promise.all(statuses)).toMatchObject([
      { cron, timeZone: "UTC", nextAt: new Date("2023-11-15T03:00Z") },
      { cron, timeZone: "Asia/Shanghai", nextAt: new Date("2023-11-16T03:00+08:00") },
    ]);
  }),
);

test(
  "a client runs at most maxRuns ticks at a time, and starts the others as earlier ones end",
  onOneNode(async (sim) => {
    const client = sim.client({ maxRuns: 2 });
    const seconds: number[] = [];
    const work = () => seconds.push(Math.floor(sim.now / 1000)) && sim.sleep(1000);
    for (const name of "abcde") void client.schedule(name, { everyMs: 5000 }).run(work);
    await untilSecond(sim, 9);
    expect(seconds).toEqual([5, 5, 6, 6, 7]);
  }),
);

test(
  "a new schedule that a full store refuses logs the error, and begins once the store has space",
  simulated(async (sim) => {
    const { limits } = sim.client();
    await limits.set({ storeBytes: 10 });
    const a = replica(sim, EVERY_2_S);
    await sim.until(() => a.client.logged.length > 0);
    expect(present(a.client.logged[0]).err).toMatchObject({ code: "LIMIT_EXCEEDED" });
    await limits.set({ storeBytes: 0 });
    await sim.until(() => a.ticks.length > 0);
  }),
);

test(
  "run() rejects with INVALID_VALUE if the schedule's key holds something other than a schedule's state",
  simulated(async (sim) => {
    await sim.client().kv.put(KEY, "{}");
    await expect(replica(sim, EVERY_2_S).ended).rejects.toMatchObject({ code: "INVALID_VALUE" });
  }),
);

test(
  "bad options of a schedule give INVALID_OPTION, and nothing is sent",
  simulated(async (sim) => {
    const client = sim.client();
    const bad = {
      cron: [
        {},
        ...["", "* * *", "61 * * * *", "0 0 30 2 *", "2030-01-01T00:00:00", "0 0 0 1 1 * 2020", 5].map((cron) => ({
          cron,
        })),
      ],
      timeZone: [
        ...["Mars", "", null].map((timeZone) => ({ cron: "@daily", timeZone })),
        { ...EVERY_2_S, timeZone: "UTC" },
      ],
      everyMs: [{ everyMs: 0 }, { everyMs: "1000" }, { everyMs: 1000, cron: "@daily" }],
      catchUp: [{ ...EVERY_2_S, catchUp: "toString" }],
      retries: [{ ...EVERY_2_S, retries: -1 }],
      retryDelayMs: [{ ...EVERY_2_S, retryDelayMs: -1 }],
      maxStarts: [{ ...EVERY_2_S, maxStarts: 0 }],
      timeoutMs: [{ ...EVERY_2_S, timeoutMs: 0 }],
      jitterMs: [{ ...EVERY_2_S, jitterMs: "1s" }],
      options: [{ cron: "@daily", timezone: "UTC" }],
    };
    for (const [option, cases] of Object.entries(bad))
      for (const options of cases)
        expect(() => client.schedule("job", options as never), JSON.stringify(options)).toThrow(`Invalid ${option}:`);
    await expect(client.schedule("job", EVERY_2_S).run(() => {}, { retries: 1 } as never)).rejects.toMatchObject({
      code: "INVALID_OPTION",
    });
    await expect(client.schedule("job").run(() => {})).rejects.toThrow("Invalid cron:");
    for (const dueAt of ["today", 5, new Date(Number.NaN)])
      await expect(client.schedule("job").trigger({ dueAt } as never)).rejects.toThrow("Invalid dueAt:");
    await sim.sleep(100);
    expect(client.traffic.sent).toBe(0);
  }),
);
