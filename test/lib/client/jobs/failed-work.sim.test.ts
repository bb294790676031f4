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
