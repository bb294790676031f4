/**
 * Runs one trial: injects a fault, and times the next leader, its lease, and the next response to a client that writes
 * continuously.
 *
 * A trial starts on a healthy cluster, at a random moment of the heartbeat interval. Healthy means that all nodes
 * follow the leader and have the committed entries, and that the leader holds its lease. Timing starts just before the
 * fault. All times are `performance.now` of this process.
 */
import type { WritingClient } from "./writing-client.ts";

export interface KnownLeader {
  readonly node: string;
  readonly term: number;
}

export interface LeaderMoment extends KnownLeader {
  readonly atMs: number;
}

export interface NextLeader {
  /** When each node first asked for pre-votes or votes. The map grows until `close`. */
  readonly campaignsAtMs: ReadonlyMap<string, number>;
  readonly led: Promise<LeaderMoment>;
  /** Resolves when the new leader holds its lease. Rejects if leases are off. */
  readonly leased: Promise<LeaderMoment>;
  /** Stops listening. */
  close(): void;
}

/** The cluster under test, whose nodes are threads or processes. */
export interface TrialCluster {
  /** The NATS addresses. */
  readonly servers: readonly string[];
  /** The interval at which heartbeats are really sent. */
  readonly heartbeatMs: number;
  /** Resolves to the leader once the cluster is healthy. */
  healthy(): Promise<KnownLeader>;
  /** Returns true if no later leader has been observed. */
  isStillLeader(leader: KnownLeader): boolean;
  /** Starts listening for the next leader with a term above that of `leader`. */
  next(leader: KnownLeader): NextLeader;
  close(): Promise<void>;
}

/** All times are in ms since just before the fault. */
export interface Trial {
  /** The first follower has begun to campaign. */
  readonly noticedMs: number;
  readonly ledMs: number;
  readonly leasedMs: number;
  /** Null if no client was writing. */
  readonly writes: TrialWrites | null;
  /** The number of terms that had no leader, because votes were split or a candidate failed. */
  readonly lostTerms: number;
}

export interface TrialWrites {
  readonly wroteMs: number;
  /** The client's longest wait across the fault. `usualGapMs` is its median wait before the fault. */
  readonly gapMs: number;
  readonly usualGapMs: number;
}

export interface TrialFault {
  /** True if the client pauses before the fault, so that the leader's last message is a heartbeat. */
  readonly isIdle?: boolean;
  /** Injects the fault without waiting for a new leader. A rejection before the election fails the trial. */
  do(leader: string): Promise<unknown>;
  /** Makes the cluster healthy again. */
  heal(leader: string): Promise<unknown>;
}

/** A trial fails if one of its steps takes this long. */
const DEADLINE_MS = 60_000;
/** The client's usual wait is measured during this time before the fault. */
const WRITES_BEFORE_MS = 30;

/** Aborting `signal` abandons the trial. */
export async function runTrial(
  trialCluster: TrialCluster,
  writer: WritingClient,
  fault: TrialFault,
  signal: AbortSignal,
): Promise<Trial> {
  const leader = await healthyAtRandomMoment(trialCluster, writer, signal, fault.isIdle === true);
  const next = trialCluster.next(leader);
  try {
    const startedMs = performance.now();
    const done = fault.do(leader.node);
    // If the injection fails, a new leader may never come.
    const failed = done.then(() => new Promise<never>(() => undefined));
    const led = await withDeadline("a new leader", Promise.race([next.led, failed]), signal);
    const leased = await withDeadline("its lease", next.leased, signal);
    const gap =
      fault.isIdle === true
        ? null
        : await withDeadline("a write under the new leader", writer.gapAfter(startedMs, led.atMs), signal);
    await done;
    await fault.heal(leader.node);
    // A leader that is cut off may campaign too, but that counts only if it wins.
    const campaigns = [...next.campaignsAtMs].filter(([node]) => node !== leader.node || node === led.node);
    return {
      noticedMs: Math.max(0, Math.min(led.atMs, ...campaigns.map(([, atMs]) => atMs)) - startedMs),
      ledMs: led.atMs - startedMs,
      leasedMs: leased.atMs - startedMs,
      writes:
        gap === null
          ? null
          : {
              wroteMs: gap.endedMs - startedMs,
              gapMs: gap.endedMs - gap.beganMs,
              usualGapMs: writer.usualGap(startedMs),
            },
      lostTerms: led.term - leader.term - 1,
    };
  } finally {
    next.close();
    writer.resume();
  }
}

/** With very short timeouts on a busy host, the leader can change by itself. The wait then starts again. */
async function healthyAtRandomMoment(
  trialCluster: TrialCluster,
  writer: WritingClient,
  signal: AbortSignal,
  isIdle: boolean,
): Promise<KnownLeader> {
  for (;;) {
    const leader = await withDeadline("a healthy cluster", trialCluster.healthy(), signal);
    await withDeadline("a write", writer.next(), signal);
    if (isIdle) await withDeadline("the last write", writer.rest(), signal);
    await pause((isIdle ? trialCluster.heartbeatMs : WRITES_BEFORE_MS) + Math.random() * trialCluster.heartbeatMs);
    if (trialCluster.isStillLeader(leader)) return leader;
    writer.resume();
  }
}

export const isCampaignRole = (role: string): boolean => role === "preCandidate" || role === "candidate";

export const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** @throws Error if `promise` takes longer than DEADLINE_MS, or `signal` is aborted. */
export async function withDeadline<T>(what: string, promise: Promise<T>, signal: AbortSignal): Promise<T> {
  let forget = (): void => undefined;
  const givenUp = new Promise<never>((_, reject) => {
    const timer = setTimeout(() => reject(new Error(`waited ${DEADLINE_MS} ms for ${what}`)), DEADLINE_MS);
    const stop = (): void => reject(signal.reason);
    forget = () => {
      clearTimeout(timer);
      signal.removeEventListener("abort", stop);
    };
    signal.addEventListener("abort", stop);
    if (signal.aborted) stop();
  });
  try {
    return await Promise.race([promise, givenUp]);
  } finally {
    forget();
  }
}
