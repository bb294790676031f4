/** Schedules on a simulated cluster. Ticks are given in seconds since the simulation began. */
import { expect, test } from "vitest";
import type { JobOptions, ScheduleOptions, TickGrant } from "../../../../src/client.ts";
import { aborted, present, type Simulation, simulated } from "../simulated.ts";
import { recordingClient } from "./recording-client.ts";

const BEGAN_MS = 1_700_000_000_000;
const KEY = "_graft/schedules/job";
const EVERY_2_S = { everyMs: 2000 };

const untilSecond = (sim: Simulation, second: number) => sim.sleep(second * 1000 - sim.now);

function replica(
  sim: Simulation,
  options: ScheduleOptions,
  work: (tick: TickGrant) => unknown = () => {},
  runOptions?: JobOptions<TickGrant>,
) {
  const client = recordingClient(sim);
  const schedule = client.schedule("job", options);
  const ticks: number[] = [];
  const ended = schedule.run((tick) => {
    ticks.push((tick.dueAt.getTime() - BEGAN_MS) / 1000);
    return work(tick);
  }, runOptions);
  return { client, schedule, ticks, ended };
}

/** Starts two replicas, of which the first has the first turn. */
async function pair(
  sim: Simulation,
  options: ScheduleOptions,
  ...first: [((tick: TickGrant) => unknown)?, JobOptions<TickGrant>?]
) {
  const a = replica(sim, options, ...first);
  await sim.sleep(100);
  return [a, replica(sim, options)] as const;
}

test(
  "replicas take turns, a new schedule has no past, and its state is one key",
  simulated(async (sim) => {
    await untilSecond(sim, 5);
    const [a, b] = await pair(sim, { ...EVERY_2_S, catchUp: "all" });
    await untilSecond(sim, 13);
    expect([a.ticks, b.ticks]).toEqual([
      [6, 10],
      [8, 12],
    ]);
    expect((await a.client.kv.list()).items.map(({ key }) => key)).toEqual([KEY]);
    expect(await a.schedule.status()).toMatchObject({
      name: "job",
      everyMs: 2000,
      skipped: 0,
      nextAt: new Date(BEGAN_MS + 14_000),
      lastRun: { dueAt: new Date(BEGAN_MS + 12_000), runner: "c2", outcome: "succeeded", isInFuture: false },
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
      `after ${gap}, catchUp ${catchUp ?? "by default"} skips, counts and logs ${skipped} of 3 ticks`,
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
      }),
    );

test(
  "a stored state of the first format opens, and catchUp all begins with the latest 1000 ticks",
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
  "a tick whose runner died runs again elsewhere, even under catchUp none",
  simulated(async (sim) => {
    const [a, b] = await pair(sim, { ...EVERY_2_S, catchUp: "none" }, ({ signal }) => aborted(signal));
    await untilSecond(sim, 5);
    a.client.kill();
    await sim.until(() => b.ticks.length > 0);
    expect([a.ticks, b.ticks]).toEqual([[2], [2]]);
  }),
);

test(
  "work that returns because its claim is lost has not completed its tick",
  simulated(async (sim) => {
    const a = replica(sim, EVERY_2_S, ({ signal }) => aborted(signal));
    await untilSecond(sim, 3);
    await sim.sleep(4000).then(sim.stopAll());
    await sim.until(() => a.ticks.length > 1);
    expect(a.ticks).toEqual([2, 2]);
  }),
);

test(
  "a tick that ends as a long outage begins does not run again",
  simulated(async (sim) => {
    const [a, b] = await pair(sim, { everyMs: 2000, catchUp: "all" }, () => void sim.sleep(12_000).then(sim.stopAll()));
    await sim.until(() => b.ticks.length > 0);
    expect([a.ticks[0], b.ticks[0]]).toEqual([2, 4]);
  }),
);

test(
  "a completion that arrives after others have gone on does not turn the schedule back",
  simulated(async (sim) => {
    const [a, b] = await pair(sim, { ...EVERY_2_S, catchUp: "all" }, () => {
      if (sim.now < 3000) void sim.sleep(7000).then(sim.isolate("c1"));
    });
    await untilSecond(sim, 15);
    expect([...a.ticks, ...b.ticks].sort((x, y) => x - y)).toEqual([2, 2, 4, 6, 8, 10, 12, 14]);
  }),
);

test(
  "work that throws is recorded, logged and repeated, and the schedule goes on",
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
  "onError receives the error, and may throw itself",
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
      `${end} ${isAborted ? "gives a run up after" : "lets a run finish within"} drainMs`,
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
  "work that awaits close completes its tick",
  simulated(async (sim) => {
    const [a, b] = await pair(sim, EVERY_2_S, async (): Promise<void> => {
      await a.client.close();
    });
    await untilSecond(sim, 5);
    expect([a.ticks, b.ticks]).toEqual([[2], [4]]);
  }),
);

test(
  "a last run in the future is shown and holds the schedule, until its key is deleted",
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
  "a replica whose clock is far behind repeats no tick, and passes its turn on",
  simulated(async (sim) => {
    const [a, b] = await pair(sim, { everyMs: 8000 });
    b.client.host.setWall(-3_600_000);
    await untilSecond(sim, 17);
    expect([a.ticks, b.ticks]).toEqual([[8, 16], []]);
  }),
);

test(
  "other times count from their replica's turn on, and have no past",
  simulated(async (sim) => {
    const a = replica(sim, { everyMs: 100_000 });
    await sim.sleep(100);
    const b = replica(sim, { ...EVERY_2_S, catchUp: "all" });
    await untilSecond(sim, 7);
    expect(await b.schedule.status()).toMatchObject({ everyMs: 100_000 });
    await a.client.close();
    await untilSecond(sim, 11);
    expect(b.ticks).toEqual([8, 10]);
  }),
);

test(
  "a full store is logged, and the schedule begins once there is room",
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
  "a key that holds something else gives INVALID_VALUE",
  simulated(async (sim) => {
    await sim.client().kv.put(KEY, "{}");
    await expect(replica(sim, EVERY_2_S).ended).rejects.toMatchObject({ code: "INVALID_VALUE" });
  }),
);

test(
  "bad options give INVALID_OPTION, and nothing is sent",
  simulated(async (sim) => {
    const client = sim.client();
    const bad = {
      cron: [
        {},
        undefined,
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
      options: [{ cron: "@daily", timezone: "UTC" }],
    };
    for (const [option, cases] of Object.entries(bad))
      for (const options of cases)
        expect(() => client.schedule("job", options as never), JSON.stringify(options)).toThrow(`Invalid ${option}:`);
    await expect(client.schedule("job", EVERY_2_S).run(() => {}, { retries: 1 } as never)).rejects.toMatchObject({
      code: "INVALID_OPTION",
    });
    await sim.sleep(100);
    expect(client.traffic.sent).toBe(0);
  }),
);
