/**
 * Measures how long one small change takes to reach many watches, from the call of the put until the
 * last watch has shown it.
 */
import { numberedValue, numberOf, times } from "../../../src/lab/workload/greedy/load-client.ts";
import { sharedController } from "../../../src/lib/platform/signals.ts";
import { withDeadline } from "../../clusters/waits.ts";
import { type CountedCalls, measureDeployedCalls, warmUpMs } from "./calls.ts";
import type { Deployment } from "./system.ts";

const CONNECTIONS = 64;
const WATCHES_EACH = 4;
const KEY = "config";
const FILLER = new Uint8Array(256);
/** Each change meets watches that have been waiting. */
const GAP_MS = 20;

export const FAN_OUT_TITLE = `one change to ${CONNECTIONS * WATCHES_EACH} watches on ${CONNECTIONS} connections`;

/** The changes are measured for `seconds`, after the warm-up. */
export async function measureFanOut(deployment: Deployment, seconds: number): Promise<CountedCalls> {
  const leader = await deployment.leader();
  const writer = await deployment.connect(leader);
  const clients = await Promise.all(times(CONNECTIONS, () => deployment.connect(leader)));
  const end = sharedController();
  let number = 0;
  await writer.put(KEY, numberedValue(number));
  const watches = clients.flatMap((client) =>
    times(WATCHES_EACH, () => client.watch(KEY, null, end.signal)[Symbol.asyncIterator]()),
  );
  await Promise.all(watches.map((watch) => watch.next()));
  async function untilShown(watch: (typeof watches)[number]): Promise<void> {
    for (let next = await watch.next(); next.done !== true; next = await watch.next())
      if (next.value.values.some((value) => numberOf(value) === number)) return;
    throw new Error("a watch has ended");
  }
  function change(): Promise<unknown> {
    number += 1;
    const shown = Promise.all([writer.put(KEY, numberedValue(number, FILLER)), ...watches.map(untilShown)]);
    return withDeadline("a change to reach all watches", shown, end.signal);
  }
  const limits = { callers: 1, ms: 1000 * seconds, gapMs: GAP_MS };
  await measureDeployedCalls(deployment, { ...limits, ms: warmUpMs(seconds) }, change);
  const calls = await measureDeployedCalls(deployment, limits, change);
  await Promise.all(watches.map((watch) => watch.return?.()));
  end.abort();
  await Promise.all([writer, ...clients].map((client) => client.close()));
  return calls;
}
