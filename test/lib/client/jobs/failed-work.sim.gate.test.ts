/**
 * When the work of a lock, an election, `once`, a schedule or a shard throws, the signal that was passed to it aborts.
 */
import { expect, test } from "vitest";
import { onOneNode, pair, replica, untilSecond } from "./schedule-replicas.ts";

const KINDS = {
  "a lock": (client, work) => client.locks.request("x", work),
  "an election": (client, work) => client.election("x").run(work),
  "a once": (client, work) => client.once("x", work),
  "a tick": (client, work, onError) => client.schedule("x", { everyMs: 1000 }).run(work, { onError }),
  "a shard": (client, work, onError) => client.shards("x", 1).run(work, { onError }),
};

for (const [kind, start] of Object.entries(KINDS))
  for (const throws of [true, false])
    test(
      `the signal of ${kind} ${throws ? "aborts when its work throws" : "does not abort when its work returns"}`,
      onOneNode(async (sim) => {
        const error = new Error("bad");
        const signals = [];
        const reported = [];
        const work = ({ signal }) => {
          if (signals.push(signal) === 1 && throws) throw error;
        };
        const onError = (thrown, given) => sim.sleep(10).then(() => given?.signal.aborted || reported.push(thrown));
        start(sim.client(), work, onError).catch(onError);
        await sim.sleep(3000);
        expect(reported).toEqual(throws ? [error] : []);
        expect(signals.filter(({ aborted }) => aborted).map(({ reason }) => reason.cause)).toEqual(reported);
        expect(signals[0].aborted).toBe(throws);
        if (throws) expect(signals[0].reason.message).toMatch(/^the work of the .*"x" threw: bad$/);
      }),
    );

test(
  "the failure of a tick is recorded before its signal aborts, so an abort that ends the process does not repeat the tick",
  onOneNode(async (sim) => {
    const [a, b] = await pair(sim, { everyMs: 20_000 }, ({ signal }) => {
      signal.addEventListener("abort", () => a.client.kill());
      throw new Error("no orders today");
    });
    await untilSecond(sim, 30);
    expect([a.client.host.isAlive, a.ticks, b.ticks]).toEqual([false, [20], []]);
    expect(await b.schedule.history()).toMatchObject([{ error: "no orders today", interrupted: false }]);
  }),
);

/**
 * Runs a tick whose work calls `disturb`, which keeps a failure from being recorded, and throws `afterMs` later.
 * Returns when and why the work's signal then aborts.
 */
async function abortOfUnrecordedFailure(sim, options, disturb, afterMs = 0) {
  let abort = null;
  replica(sim, { everyMs: 10_000, ...options }, async ({ signal, lost }) => {
    disturb();
    await sim.sleep(afterMs);
    const thrownMs = sim.now;
    signal.addEventListener("abort", () => {
      abort = { afterMs: sim.now - thrownMs, message: signal.reason.message, isLost: signal.reason === lost.reason };
    });
    throw new Error("bad");
  });
  await sim.until(() => abort !== null);
  return abort;
}

test(
  "when a tick's work throws and the failure cannot be stored, the work's signal aborts after one second",
  onOneNode(async (sim) => {
    const abort = await abortOfUnrecordedFailure(sim, {}, () => sim.isolate("c1"));
    expect(abort).toMatchObject({ afterMs: expect.closeTo(1000, -1), message: expect.stringContaining("threw") });
  }),
);

test(
  "while a tick's failure is still being stored, reaching timeoutMs aborts the work's signal at once",
  onOneNode(async (sim) => {
    const abort = await abortOfUnrecordedFailure(sim, { timeoutMs: 300 }, () => sim.isolate("c1"));
    expect(abort).toMatchObject({ afterMs: expect.closeTo(300, -1), message: expect.stringContaining("time limit") });
  }),
);

test(
  "while a tick's failure is still being stored, losing the schedule's lock aborts the work's signal at once",
  onOneNode(async (sim) => {
    const abort = await abortOfUnrecordedFailure(sim, {}, () => sim.isolate("c1"), 1200);
    expect(abort.isLost).toBe(true);
    expect(abort.afterMs).toBeLessThan(900);
  }),
);

test(
  "while a tick's failure is still being stored, cancel() aborts the work's signal at once",
  onOneNode(async (sim) => {
    const operator = sim.client();
    await operator.kv.put("session", "");
    // Slow the disk down, so that the cancellation is still being written to disk when the work throws.
    const cancelOnSlowDisk = () => {
      sim.nodes[0].disk.slowMs = 600;
      void operator.schedule("job").cancel();
    };
    const abort = await abortOfUnrecordedFailure(sim, {}, cancelOnSlowDisk, 300);
    expect(abort.message).toContain("cancelled");
    expect(abort.afterMs).toBeLessThan(400);
  }),
);

test(
  "the signal of a once() job does not abort when the work succeeds and only storing its completion fails",
  onOneNode(async (sim) => {
    const client = sim.client();
    let given: AbortSignal | undefined;
    const work = ({ signal }) => {
      given = signal;
      sim.stopAll();
      void sim.sleep(100).then(() => client.close({ drainMs: 0 }));
    };
    await expect(client.once("x", work)).rejects.toThrow();
    expect(given.aborted).toBe(false);
  }),
);

test(
  "the logger gets the original dueAt of a failed tick, although the work has modified the Date that it was given",
  onOneNode(async (sim) => {
    const logged = [];
    const logger = { debug() {}, info() {}, warn() {}, error: ({ dueAt }) => logged.push(dueAt) };
    const schedule = sim.client({ logger }).schedule("x", { everyMs: 5000 });
    void schedule.run(({ dueAt }) => Promise.reject(dueAt.setTime(0)));
    await sim.until(() => logged.length > 0);
    expect(logged).toEqual([(await schedule.status()).lastRun.dueAt]);
  }),
);
