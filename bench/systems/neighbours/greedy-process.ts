/**
 * The greedy client of the neighbours benchmark. It has its own process, which repeats rounds for a while and then
 * exits in the middle of one.
 */
import { type GreedyKind, type GreedySizes, prepareGreedy } from "../../../src/lab/workload/greedy/greedy-client.ts";
import type { LoadClient } from "../../../src/lab/workload/greedy/load-client.ts";
import { reasonOf } from "../../../src/lib/errors.ts";
import { sharedController } from "../../../src/lib/platform/signals.ts";
import { serveJob } from "../../clusters/job-process.ts";
import { pause } from "../../clusters/waits.ts";
import { connectGraft } from "../deployed/graft.ts";
import { SYSTEMS, type SystemName } from "../deployed/turn.ts";

export const GREEDY_PROCESS = "neighbours-greedy";

const GREEDY_SIZES: GreedySizes = {
  valueBytes: 200_000,
  reads: 600,
  writes: 32,
  watches: 200,
  watchConnections: 50,
  resumes: 2_000,
  missedWrites: 40_000,
  burst: 20_000,
  locks: 4_000,
};

export interface GreedyJob {
  readonly system: SystemName;
  readonly address: string;
  /** The entry file of the release whose client is used, or null for this one's. */
  readonly released: string | null;
  readonly kind: GreedyKind;
  readonly seconds: number;
}

/** `done` and `bytes` cover the measured time, and `failed` the whole run. */
export interface GreedyCounts {
  done: number;
  bytes: number;
  failed: number;
  firstFailure: string | null;
}

export type GreedyMessage = { readonly type: "measuring" } | ({ readonly type: "measured" } & GreedyCounts);

/** The load runs for this share of its time before it is measured. */
const RUN_UP_SHARE = 0.2;

export const serveGreedy = ({ system, address, released, kind, seconds }: GreedyJob): Promise<never> =>
  serveJob<GreedyMessage>(async (send) => {
    const counts: GreedyCounts = { done: 0, bytes: 0, failed: 0, firstFailure: null };
    const onFailure = (error: unknown): void => {
      counts.failed += 1;
      counts.firstFailure ??= reasonOf(error);
    };
    const round = await prepareGreedy(kind, {
      connect: () => (released === null ? connectLoad(system, address) : connectGraft(released, address)),
      prefix: "greedy/",
      sizes: GREEDY_SIZES,
      signal: sharedController().signal,
      onDone(bytes) {
        counts.done += 1;
        counts.bytes += bytes;
      },
      onFailure,
    });
    void (async () => {
      for (;;) await round().then(() => pause(0));
    })();
    await pause(1000 * seconds * RUN_UP_SHARE);
    Object.assign(counts, { done: 0, bytes: 0 });
    send({ type: "measuring" });
    await pause(1000 * seconds);
    send({ type: "measured", ...counts });
  });

/** The lock of a system that has none rejects. */
export async function connectLoad(system: SystemName, address: string): Promise<LoadClient> {
  const withLock = () => Promise.reject(new Error(`${system} has no locks`));
  return { withLock, ...(await SYSTEMS[system].connect(address)) };
}
