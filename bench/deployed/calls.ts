/** Keeps a number of calls outstanding for a while, and times them. A failed call ends the benchmark. */
import { cpuUsOf } from "../peers/scratch.ts";
import { Samples } from "../samples.ts";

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
}

/** `pids` are the processes whose CPU time counts, besides this one. */
export async function measureCalls(
  pids: readonly number[],
  { callers, ms = Number.POSITIVE_INFINITY, count = Number.POSITIVE_INFINITY }: CallLimits,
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
    }
  }
  await Promise.all(Array.from({ length: callers }, loop));
  const perSecond = (1000 * started) / (performance.now() - startedMs);
  return { perSecond, tookMs, cpuUs: (cpuUsOf(pids) - cpuBeforeUs) / started };
}
