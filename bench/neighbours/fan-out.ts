/** Measures how long one small change takes to reach many watches, from the call of the put until the last watch has shown it. */
import { prepareGreedy } from "../../src/lab/greedy/greedy-client.ts";
import { sharedController } from "../../src/lib/client/signals.ts";
import { SYSTEMS, type SystemName } from "../deployed/turn.ts";
import { pause, withDeadline } from "../harness.ts";
import { serveJob } from "../job-process.ts";
import { Scratch } from "../peers/scratch.ts";
import { connectLoad, GREEDY_SIZES } from "./greedy-process.ts";

export const FAN_OUT_TURN = "neighbours-fan-out";
export const FAN_OUT_SIZES = { ...GREEDY_SIZES, valueBytes: 256, watches: 256, watchConnections: 64 };

export interface FanOutJob {
  readonly system: SystemName;
  /** The changes are measured for this long, after a warm-up of the same length. */
  readonly seconds: number;
}

export interface FanOutResult {
  readonly title: string;
  readonly changesMs: readonly number[];
}

/** Each change meets watches that have been waiting. */
const GAP_MS = 20;

export const serveFanOut = ({ system, seconds }: FanOutJob): Promise<never> =>
  serveJob<FanOutResult>(async (send) => {
    const deployment = await SYSTEMS[system].deploy(new Scratch().path);
    const address = deployment.address(await deployment.leader());
    const { signal } = sharedController();
    const change = await prepareGreedy("watches", {
      connect: () => connectLoad(system, address),
      prefix: "",
      sizes: FAN_OUT_SIZES,
      signal,
      onDone: () => undefined,
      onFailure(error) {
        throw error;
      },
    });
    async function measure(): Promise<number[]> {
      const changesMs: number[] = [];
      for (const endMs = performance.now() + 1000 * seconds; performance.now() < endMs; await pause(GAP_MS)) {
        const startedMs = performance.now();
        await withDeadline("a change to reach all watches", change(), signal);
        changesMs.push(performance.now() - startedMs);
      }
      return changesMs;
    }
    await measure();
    send({ title: deployment.title, changesMs: await measure() });
    await deployment.close();
  });
