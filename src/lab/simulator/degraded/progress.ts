/**
 * The progress checker: once an episode has settled, the calls of every client succeed after a bounded wait.
 *
 * Once the leader has been killed, only the waits are checked, because an election on slow disks can outlast calls and claims.
 */

export interface TimedCall {
  readonly client: string;
  readonly startMs: number;
  /** Infinite until the call has succeeded. */
  tookMs: number;
}

interface Demand {
  readonly fromMs: number;
  readonly untilMs: number;
  readonly msMax: { readonly median: number; readonly longest: number };
}

/** Describes how the calls fall short of `demand`, or returns null. A call counts if its longest wait lies within the period. */
export function progressProblem(calls: readonly TimedCall[], { fromMs, untilMs, msMax }: Demand): string | null {
  const due = calls.filter(({ startMs }) => startMs >= fromMs && startMs + msMax.longest <= untilMs);
  const late = due.find(({ tookMs }) => tookMs > msMax.longest);
  if (late !== undefined) {
    const outcome = Number.isFinite(late.tookMs) ? `took ${Math.round(late.tookMs)} ms` : "has not succeeded";
    return `the call of ${late.client} at ${Math.round(late.startMs)} ms ${outcome}, and the limit is ${msMax.longest} ms`;
  }
  const medianMs = due.map(({ tookMs }) => tookMs).sort((a, b) => a - b)[due.length >> 1];
  if (medianMs === undefined) return "no call was made";
  if (medianMs <= msMax.median) return null;
  return `the median call took ${Math.round(medianMs)} ms, and the limit is ${Math.round(msMax.median)} ms`;
}
