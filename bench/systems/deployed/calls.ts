/** Keeps a number of calls outstanding for a while, and times them. A failed call ends the benchmark. */

import { cpuUsOf } from "../../clusters/scratch.ts";
import { pause } from "../../clusters/waits.ts";
import { Samples } from "../../harness/samples.ts";
import { type Deployment, serverPidsOf } from "./system.ts";

export interface Calls {
  readonly perSecond: number;
  readonly tookMs: Samples;
  /** The CPU time of the servers and the client together, for each call. */
  readonly cpuUs: number;
}

/** `number` counts the calls from 0, and `caller` is the index of the loop that makes this one. */
export type LoadCall = (number: number, caller: number) => Promise<unknown>;

/** No call starts once `ms` have passed or `count` calls have started. */
export interface CallLimits {
  readonly callers: number;
  readonly ms?: number;
  readonly count?: number;
  /** A caller waits for this long after each call. */
  readonly gapMs?: number;
}

/** `pids` are the processes whose CPU time counts, besides this one. */
export async function measureCalls(
  pids: readonly number[],
  { callers, ms = Number.POSITIVE_INFINITY, count = Number.POSITIVE_INFINITY, gapMs = 0 }: CallLimits,
  call: LoadCall,
): Promise<Calls> {
  const tookMs = new Samples();
  const cpuBeforeUs = cpuUsOf(pids);
  const startedMs = performance.now();
  let started = 0;
  async function loop(_: unknown, caller: number): Promise<void> {
    for (let nowMs = performance.now(); nowMs - startedMs < ms && started < count; ) {
      const calledMs = nowMs;
      await call(started++, caller);
      nowMs = performance.now();
      tookMs.add(nowMs - calledMs);
      if (gapMs > 0) nowMs = await pause(gapMs).then(() => performance.now());
    }
  }
  await Promise.all(Array.from({ length: callers }, loop));
  const perSecond = (1000 * started) / (performance.now() - startedMs);
  return { perSecond, tookMs, cpuUs: (cpuUsOf(pids) - cpuBeforeUs) / started };
}

export interface CountedCalls extends Calls {
  /**
   * The NATS messages that members and clients have published, for each call, if the system has a
   * broker that counts them.
   */
  readonly messages?: number;
}

export async function measureDeployedCalls(
  deployment: Deployment,
  limits: CallLimits,
  call: LoadCall,
): Promise<CountedCalls> {
  const before = await deployment.broker?.published?.();
  const calls = await measureCalls(serverPidsOf(deployment), limits, call);
  const after = await deployment.broker?.published?.();
  return before === undefined || after === undefined
    ? calls
    : { ...calls, messages: (after - before) / calls.tookMs.count };
}

/**
 * Every load of every system runs for this long before it is measured, because the rows before it
 * differ from system to system.
 */
export const warmUpMs = (seconds: number): number => Math.min(10_000, 4000 * seconds);
