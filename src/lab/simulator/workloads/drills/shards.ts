/** The drill of a shard that moves to a new replica (docs/schedules-and-shards.md). */
import { abortablePause, onAbort } from "../../../../lib/platform/signals.ts";
import type { Drill, DrillClient } from "./drill.ts";

/** The work takes up to this long to return, which is well below the default of `drainMs`. */
const RETURN_MS_MAX = 500;

export async function shardMove(drill: Drill): Promise<void> {
  const { clientMs, commitMs, readMs, writeMs } = drill.steps;
  const returnMs = drill.rng.scaled(1, RETURN_MS_MAX);
  let begun = 0;
  let returned = 0;
  const join = ({ graft, process }: DrillClient): void => {
    const work = async ({
      signal,
      lost,
    }: {
      readonly signal: AbortSignal;
      readonly lost: AbortSignal;
    }): Promise<void> => {
      begun += 1;
      await new Promise((resolve) => onAbort(signal, resolve));
      await abortablePause(process.host.clock, returnMs, lost);
      returned += 1;
    };
    drill.track(graft.shards(drill.name, 2).run(work));
  };
  join(await drill.connect());
  await drill.until("the start of two shards", () => begun === 2);
  const newcomer = await drill.connect();
  await drill.settle();
  join(newcomer);
  await drill.until("the drain of a shard", () => returned > 0, { "the return of its work": returnMs });
  const bound = {
    "the new owner's watch of the plan": clientMs + readMs,
    "its request for the claim": writeMs,
    "the release": clientMs + commitMs,
    "the pushed grant": clientMs,
    "a new stream": readMs,
    "the read of the count": readMs,
  };
  await drill.within("the move of a shard whose work has returned", bound, () => begun > 2);
}
