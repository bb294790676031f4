/** Runs the trials of one case on a live cluster, beside a client that writes from the first trial to the last. */
import { runTrial, type Trial, type TrialCluster, type TrialFault } from "../../src/lab/timing/trial.ts";
import type { TrialTime } from "../../src/lab/timing/trial-time.ts";
import { WritingClient } from "../../src/lab/timing/writing-client.ts";
import { connectKv } from "../../src/lib/client/session/connect.ts";
import { CLUSTER } from "./program.ts";
import { abandonOnAbort, DEADLINE_MS } from "./waits.ts";

const VALUE = new Uint8Array(256).fill(7);
const KEYS = 64;

/** A cluster whose nodes are threads or processes. */
export interface BenchCluster {
  /** The NATS addresses for a client. */
  readonly servers: readonly string[];
  readonly trials: TrialCluster;
  /** False if leases are off, or too short for the network. */
  readonly canHoldLease: boolean;
  /** Also ends a trial that is still running. */
  close(): Promise<void>;
}

export interface LiveCase {
  readonly cluster: BenchCluster;
  readonly fault: TrialFault;
  /** True if nobody writes, so that the leader's last message before the fault is a heartbeat. */
  readonly isIdle?: boolean;
}

interface ConnectedWriter {
  readonly writer: WritingClient;
  close(): Promise<void>;
}

export async function startWriter(servers: readonly string[], time: TrialTime): Promise<ConnectedWriter> {
  const { client, close } = await connectKv({ servers: [...servers], name: "bench", cluster: CLUSTER });
  let count = 0;
  const writer = new WritingClient(() => client.put(`key-${count++ % KEYS}`, VALUE), time);
  writer.start();
  return {
    writer,
    close() {
      writer.stop();
      return close();
    },
  };
}

/**
 * Runs one warm-up trial, and then reports `count` trials. Aborting `signal` abandons the current one. The cluster is
 * closed in any case, so that it does not run beside the next setting of a sweep.
 */
export async function runLiveTrials(
  { cluster, fault, isIdle = false }: LiveCase,
  count: number,
  signal: AbortSignal,
  onTrial: (trial: Trial) => void,
): Promise<void> {
  let client: ConnectedWriter | undefined;
  try {
    if (!isIdle) client = await startWriter(cluster.servers, cluster.trials.time);
    const plan = { fault, writer: client?.writer, needsLease: cluster.canHoldLease, patienceMs: DEADLINE_MS };
    const next = (): Promise<Trial> => abandonOnAbort(runTrial(cluster.trials, plan), signal);
    await next();
    for (let done = 0; done < count && !signal.aborted; done += 1) onTrial(await next());
  } finally {
    await client?.close();
    await cluster.close();
  }
}
