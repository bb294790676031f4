/** Schedules whose work hangs, blocks its event loop, throws or crashes its process. */
import { expect, test } from "vitest";
import { UNREADABLE } from "../../../support/thrown-values.ts";
import { aborted, type Client, type Simulation, TTL_MS } from "../simulated.ts";
import { EVERY_2_S, hang, KEY, messagesOf, onOneNode, pair, replica, untilSecond } from "./schedule-replicas.ts";

async function block(sim: Simulation, { host }: Client): Promise<void> {
  host.pause();
  await sim.sleep(2 * TTL_MS);
  host.resume();
  await sim.sleep(50);
}

for (const maxStarts of [undefined, 1])
  test(
    `a tick that crashes its process fails after ${maxStarts ?? 3} starts, and the schedule goes on`,
    onOneNode(async (sim) => {
      let crashes = 0;
      const all = [1, 2, 3, 4].map(() => {
        const one = replica(sim, { ...EVERY_2_S, maxStarts, retries: 5 }, (): unknown => {
          if (one.ticks.at(-1) !== 2) return;
          crashes += 1;
          one.client.kill();
          return hang();
        });
        return one;
      });
      await sim.until(() => all.some(({ ticks }) => ticks.some((tick) => tick > 2)));
      const [, ...failed] = await sim.client().schedule("job").history();
      expect(crashes).toBe(maxStarts ?? 3);
      expect(failed).toMatchObject(
        Array(crashes).fill({
          outcome: "failed",
          interrupted: true,
          attempt: 1,
          error: expect.stringContaining("died"),
        }),
      );
      expect(messagesOf(...all)).toContain("maxStarts");
    }),
  );

test(
  "by default close waits 20 s for a tick whose work hangs, and 10 s for such a shard",
  onOneNode(async (sim) => {
    const clients = [sim.client(), sim.client()];
    void clients[0].schedule("job", EVERY_2_S).run(hang);
    void clients[1].shards("group", 1).run(hang);
    await untilSecond(sim, 3);
    const seconds = clients.map((client) => client.close().then(() => Math.round(sim.now / 1000)));
    expect(await Promise.all(seconds)).toEqual([23, 13]);
  }),
);

test(
  "a run that is interrupted by close() does not count towards maxStarts, even if its start was still being stored",
  onOneNode(async (sim) => {
    const options = { ...EVERY_2_S, maxStarts: 1 };
    const a = replica(sim, options);
    await untilSecond(sim, 1.99);
    const heal = sim.cut(null, "c1");
    await untilSecond(sim, 2.1);
    await Promise.all([a.client.close(), sim.sleep(50).then(heal)]);
    const b = replica(sim, options, hang, { drainMs: 10 });
    await sim.until(() => b.ticks.length > 0);
    await b.client.close();
    const c = replica(sim, options);
    await sim.until(() => c.ticks.length > 0);
    expect([a.ticks, b.ticks, c.ticks[0]]).toEqual([[], [2], 2]);
  }),
);

for (const dies of [false, true])
  test(
    `a run that a cluster outage interrupts does not count towards maxStarts, if its replica ${dies ? "exits in" : "survives"} the outage`,
    onOneNode(async (sim) => {
      const [a, b] = await pair(sim, { ...EVERY_2_S, maxStarts: 1 }, ({ signal }) => aborted(signal));
      await untilSecond(sim, 3);
      const start = sim.stopAll();
      await sim.sleep(8000);
      if (dies) a.client.kill();
      start();
      await sim.until(() => a.ticks.length + b.ticks.length > 1);
      expect([...a.ticks, ...b.ticks].slice(0, 2)).toEqual([2, 2]);
      expect(messagesOf(a, b)).not.toContain("blocked");
    }),
  );

for (const readsSignal of [false, true])
  test(
    `when a tick's work blocks the event loop past the TTL, the tick ${readsSignal ? "runs three times if the work has" : "succeeds if the work has not"} checked its abort signal`,
    onOneNode(async (sim) => {
      const a = replica(sim, EVERY_2_S, async (tick): Promise<unknown> => {
        if (a.ticks.at(-1) === 2) await block(sim, a.client);
        return readsSignal && tick.signal.aborted;
      });
      await sim.until(() => a.ticks.some((tick) => tick > 2));
      expect(a.ticks.slice(0, -1)).toEqual(readsSignal ? [2, 2, 2] : [2]);
      expect((await a.schedule.history())[1]?.outcome).toBe(readsSignal ? "failed" : "succeeded");
      expect(messagesOf(a)).toMatch(/event loop was blocked.*ttlMs/);
    }),
  );

test(
  "a run that is still going when later ticks fall due causes warnings at growing intervals",
  onOneNode(async (sim) => {
    const a = replica(sim, EVERY_2_S, hang);
    await untilSecond(sim, 15);
    expect(a.client.logged).toMatchObject(
      Array(3).fill({ schedule: "job", message: expect.stringContaining("timeoutMs") }),
    );
  }),
);

for (const hangs of [false, true])
  test(
    `a run fails at timeoutMs, and ${hangs ? "its retry waits for drainMs if the work hangs" : "ends at once if its work obeys the abort signal"}`,
    onOneNode(async (sim) => {
      const errors: unknown[] = [];
      const [, b] = await pair(
        sim,
        { everyMs: 10_000, timeoutMs: 500, retries: 1 },
        ({ signal }) => (hangs ? hang() : aborted(signal)),
        { drainMs: 3000, onError: (error) => errors.push(error) },
      );
      await sim.until(() => b.ticks.length > 0);
      expect(sim.now / 1000).toBeCloseTo(hangs ? 14.5 : 11.5, 0);
      expect(await b.schedule.history()).toMatchObject([
        { attempt: 2 },
        { outcome: "failed", error: expect.stringContaining("500 ms") },
      ]);
      expect(errors).toMatchObject([{ code: "TIMED_OUT" }]);
    }),
  );

test(
  "a replica runs ticks again after its work has hung and another replica has taken that tick over",
  onOneNode(async (sim) => {
    const [a, b] = await pair(sim, EVERY_2_S, () => sim.now < 3000 && hang(), { drainMs: 1000 });
    await untilSecond(sim, 3);
    await sim.until(() => b.ticks.length > 0).then(sim.isolate("c1"));
    await b.client.close();
    await sim.until(() => a.ticks.length > 1);
    expect(messagesOf(a)).toContain("has not returned within drainMs");
  }),
);

test(
  "a replica whose work always fails leaves most ticks to a healthy one, and the history shows the error with its causes",
  onOneNode(async (sim) => {
    const cause = new AggregateError([new Error("refused")]);
    const [a, b] = await pair(sim, EVERY_2_S, () => Promise.reject(new Error("x".repeat(999), { cause })));
    await untilSecond(sim, 41);
    expect([a.ticks.length, b.ticks.length]).toEqual([2, 18]);
    expect((await a.schedule.history()).at(-1)?.error).toMatch(/^x+: refused$/);
  }),
);

test(
  "a replica whose run has failed once gets ticks again after 4 intervals, even if the stored state has no count of runs",
  onOneNode(async (sim) => {
    let runs = 0;
    const [a] = await pair(sim, { everyMs: 1000 }, () => (++runs === 3 ? Promise.reject(new Error("once")) : null));
    const { kv } = sim.client();
    for (let second = 3.6; second < 40; second += 1) {
      await untilSecond(sim, second);
      await kv.put(KEY, JSON.stringify({ ...(await kv.get(KEY)).json(), runs: undefined }));
    }
    expect(a.ticks[3] - a.ticks[2]).toBeGreaterThan(4);
    expect(a.ticks.length).toBeGreaterThan(5);
  }),
);

test(
  "a replica in a crash loop does not delay a healthy one, and a newly started replica runs the ticks when it is alone",
  onOneNode(async (sim) => {
    const options = { everyMs: 1000, catchUp: "none" } as const;
    const lateMs = [];
    const a = replica(sim, options, () => sim.now > 3000 && lateMs.push(sim.now % 1000));
    while (sim.now < 20_000) await sim.sleep(700).then(replica(sim, options).client.kill);
    expect(a.ticks.filter((tick) => tick >= 10 && tick < 20)).toHaveLength(10);
    expect(Math.max(...lateMs)).toBeLessThan(50);
    await untilSecond(sim, 21.5);
    await a.client.close();
    const alone = replica(sim, options);
    await untilSecond(sim, 24.1);
    expect(alone.ticks).toEqual([22, 23, 24]);
  }),
);

test(
  "replicas do not queue for a schedule's lock while it is held, so a dead replica in the queue cannot delay the next run",
  onOneNode(async (sim) => {
    const options = { everyMs: 1000 };
    const holder = replica(sim, options, hang);
    await untilSecond(sim, 2);
    await sim.sleep(300).then(replica(sim, options).client.kill);
    await untilSecond(sim, 7.9);
    holder.client.kill();
    const newcomer = replica(sim, options);
    await untilSecond(sim, 9);
    const queues = await sim.client().locks.queues("election", "_graft/schedules/");
    expect(queues).toMatchObject([{ holders: [{ client: holder.client.name }], waiters: [] }]);
    await sim.until(() => newcomer.ticks.length > 0, 3000);
  }),
);

test(
  "if work throws while its replica is stopping, onError gets the error, and the tick runs again without using up a retry",
  onOneNode(async (sim) => {
    const stop = new AbortController();
    const errors = [];
    const work = () => sim.sleep(500).then(() => Promise.reject(stop.abort() ?? "closed"));
    const [, b] = await pair(sim, EVERY_2_S, work, { signal: stop.signal, onError: (error) => errors.push(error) });
    await untilSecond(sim, 3.9);
    expect([errors, b.ticks]).toEqual([["closed"], [2]]);
  }),
);

for (const [what, make] of UNREADABLE)
  test(
    `work that throws ${what} fails its tick once, is repeated for a shard, and rejects a lock with that value`,
    onOneNode(async (sim) => {
      const thrown = make();
      const fail = (): never => {
        throw thrown;
      };
      const a = replica(sim, EVERY_2_S, fail);
      let shardCalls = 0;
      void a.client.shards("group", 1).run(() => {
        shardCalls += 1;
        fail();
      });
      await untilSecond(sim, 5);
      expect(a.ticks).toEqual([2, 4]);
      expect((await a.schedule.history()).map(({ outcome }) => outcome)).toEqual(["failed", "failed"]);
      expect(shardCalls).toBeGreaterThan(1);
      expect(a.client.logged.filter((line) => line.schedule === "job")).toHaveLength(2);
      expect(await a.client.locks.request("lock", fail).catch((error) => error === thrown)).toBe(true);
    }),
  );

test(
  "an exception in the client's own handling of a failed run stops the job, and counts towards maxStarts",
  onOneNode(async (sim) => {
    const options = { ...EVERY_2_S, maxStarts: 1 };
    const bug = new Error("a bug of the client");
    const throwing = (error: Error) => (): never => {
      throw error;
    };
    const broken = sim.client({ onHandledError: throwing(bug) }).schedule("job", options);
    const ended = broken.run(throwing(new Error("the work has failed")), { onError() {} }).catch((error) => error);
    expect(await Promise.race([ended, untilSecond(sim, 2.5).then(() => broken.history())])).toBe(bug);
    const b = replica(sim, options);
    await sim.until(() => b.ticks.length > 0);
    expect(b.ticks).toEqual([4]);
    expect((await b.schedule.history()).at(-1)).toMatchObject({ outcome: "failed", interrupted: true });
  }),
);
