/** Work that has thrown is told to stop, under every kind of claim. */
import { expect, test } from "vitest";
import { onOneNode } from "./schedule-replicas.ts";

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
        const [error, signals, reported] = [new Error("bad"), [], []];
        const work = ({ signal }) => {
          if (signals.push(signal) === 1 && throws) throw error;
        };
        const onError = (thrown, given) => sim.sleep(10).then(() => given?.signal.aborted || reported.push(thrown));
        start(sim.client(), work, onError).catch(onError);
        await sim.sleep(3000);
        expect(reported).toEqual(throws ? [error] : []);
        expect(signals.filter(({ aborted }) => aborted).map(({ reason }) => reason.cause)).toEqual(reported);
        expect(signals[0].aborted).toBe(throws);
      }),
    );

test(
  "the signal of a once does not abort when only its completion fails",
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
  "the log names the tick of failed work that has changed its dueAt",
  onOneNode(async (sim) => {
    const logged = [];
    const logger = { debug() {}, info() {}, warn() {}, error: ({ dueAt }) => logged.push(dueAt) };
    const schedule = sim.client({ logger }).schedule("x", { everyMs: 5000 });
    void schedule.run(({ dueAt }) => Promise.reject(dueAt.setTime(0)));
    await sim.until(() => logged.length > 0);
    expect(logged).toEqual([(await schedule.status()).lastRun.dueAt]);
  }),
);
