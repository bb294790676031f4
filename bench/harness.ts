/**
 * A cluster to be measured, and the moments of a trial: when another leads, when it holds its lease, when a client that writes all
 * the time has its next answer.
 *
 * Laws: a trial begins on a whole, healthy cluster (all run and hear the leader, all have what is committed, the leader holds its
 * lease), at a random moment of the heartbeat interval; its time runs from right before the harm. All moments are of one clock,
 * this process' `performance.now`, and none is taken before this process could know of it.
 */
import type { WritingClient } from "./writer.ts";

export const CLUSTER = "bench";

export interface KnownLeader {
  readonly node: string;
  readonly term: number;
}

export interface Moment extends KnownLeader {
  readonly atMs: number;
}

export interface NextLeader {
  readonly led: Promise<Moment>;
  /** Of the lease; rejects where there are none. */
  readonly leased: Promise<Moment>;
  /** Listens no more. */
  close(): void;
}

/** Nodes that elect a leader, wherever they run. */
export interface TrialCluster {
  /** Addresses of NATS. */
  readonly servers: readonly string[];
  readonly heartbeatMs: number;
  /** Resolves to the leader, once all is whole. */
  healthy(): Promise<KnownLeader>;
  /** As far as is known here, nobody has led since. */
  isStillLeader(leader: KnownLeader): boolean;
  /** Who leads next in a later term than `leader`'s. Listens from now on. */
  next(leader: KnownLeader): NextLeader;
  close(): Promise<void>;
}

/** In ms from right before the harm. */
export interface Trial {
  readonly ledMs: number;
  readonly leasedMs: number;
  /** null: nobody wrote. */
  readonly writes: TrialWrites | null;
  /** Terms that passed without a leader: votes were split, or a candidate failed. */
  readonly lostTerms: number;
}

export interface TrialWrites {
  readonly wroteMs: number;
  /** The longest time in which the client had no answer, across the harm; and the usual one, before it. */
  readonly gapMs: number;
  readonly usualGapMs: number;
}

export interface TrialFault {
  /** Nobody writes when it is done: the last that was heard of the leader was a heartbeat. */
  readonly isIdle?: boolean;
  /** Does it; the new leader is not waited for here. A trial whose harm fails before there is one fails with it. */
  do(leader: string): Promise<unknown>;
  /** Makes the cluster whole again. */
  heal(leader: string): Promise<unknown>;
}

/** Nothing of what was waited for has come for so long: the trial has failed. */
const DEADLINE_MS = 60_000;
/** In which the client is seen to write as usual. */
const WRITES_BEFORE_MS = 30;

/** `signal` gives it up. */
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
    // Where it is not done, nobody need ever lead next.
    const failed = done.then(() => new Promise<never>(() => undefined));
    const led = await withDeadline("a new leader", Promise.race([next.led, failed]), signal);
    const leased = await withDeadline("its lease", next.leased, signal);
    const gap =
      fault.isIdle === true
        ? null
        : await withDeadline("a write under the new leader", writer.gapAfter(startedMs, led.atMs), signal);
    await done;
    await fault.heal(leader.node);
    return {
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

/** Timeouts that are shorter than what a busy machine takes change the leader by themselves: then it is waited for anew. */
async function healthyAtRandomMoment(
  trialCluster: TrialCluster,
  writer: WritingClient,
  signal: AbortSignal,
  isIdle: boolean,
): Promise<KnownLeader> {
  for (;;) {
    const leader = await withDeadline("the cluster to be whole", trialCluster.healthy(), signal);
    await withDeadline("a write", writer.next(), signal);
    if (isIdle) await withDeadline("the last write", writer.rest(), signal);
    await pause((isIdle ? trialCluster.heartbeatMs : WRITES_BEFORE_MS) + Math.random() * trialCluster.heartbeatMs);
    if (trialCluster.isStillLeader(leader)) return leader;
    writer.resume();
  }
}

export const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** @throws Error where it takes too long, or where `signal` says that nobody waits any more */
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
