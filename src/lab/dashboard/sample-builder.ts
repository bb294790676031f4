/**
 * Turns the nodes' views and measurements into one sample a second, for the charts.
 *
 * Invariant: a rate uses no view from before the latest `restart`, so it never sums up a time that was not observed.
 */
import {
  addDuration,
  type Durations,
  type Measurements,
  noMeasurements,
} from "../../lib/operations/diagnostics/trace/sampling.ts";
import type { NodeAt } from "./history.ts";
import type { MeanAndMax, Sample } from "./protocol.ts";

const SAMPLE_MS = 1000;
/** After a short break, such as a reload, the next sample takes over the durations. Later it would misplace them. */
const CARRIED_OVER_MS = 3 * SAMPLE_MS;
/** No cluster commits this fast. An index that grows faster has skipped ahead in a restore. */
const COMMITS_PER_SECOND_MAX = 1_000_000;

/** The indexes at the start of a sample. */
interface Start {
  readonly atMs: number;
  readonly commit: number;
  /** The end of the leader's log, or 0 without a leader. */
  readonly last: number;
  /** False while `commit` comes only from followers, which may be far behind. */
  readonly isCommitKnown: boolean;
}

export class SampleBuilder {
  #sinceMs = 0;
  #sampledAtMs = 0;
  #start: Start | null = null;
  #measurements = noMeasurements();

  /** Forgets the start of the current sample, and ignores the views from before `nowMs`. */
  restart(nowMs: number): void {
    this.#sinceMs = nowMs;
    this.#start = null;
    if (nowMs - this.#sampledAtMs > CARRIED_OVER_MS) this.#measurements = noMeasurements();
  }

  /** Adds a node's durations, except for those that are longer than the node has been awake. */
  measure(measurements: Measurements, awakeMs: number): void {
    for (const name of ["commit", "sync", "heartbeatGap"] as const) {
      const { sumMs, count, maxMs } = measurements[name];
      if (maxMs <= awakeMs) addDuration(this.#measurements[name], sumMs, count, maxMs);
    }
  }

  /**
   * Whether to call `next`. While no views arrive, the indexes are out of date, and would give a rate that is too low
   * and then one that is too high. A sample therefore waits for a view, for up to another second.
   */
  isDue(nowMs: number, hasNewViews: boolean): boolean {
    return this.#start === null || nowMs - this.#start.atMs >= (hasNewViews ? SAMPLE_MS : 2 * SAMPLE_MS);
  }

  /** Begins a sample, and returns the one that this ends, or null if that has no true rate. */
  next(nowMs: number, nodes: readonly NodeAt[]): Sample | null {
    const start = this.#start;
    const views = nodes.flatMap(({ view, viewAtMs, isDown }) =>
      isDown || view === null || view.isPartial || viewAtMs < this.#sinceMs ? [] : [view],
    );
    const commit = Math.max(start?.commit ?? 0, ...views.map((view) => view.commit));
    const leader = views.filter(({ role }) => role === "leader").sort((a, b) => b.term - a.term)[0];
    const hasCommitted = start !== null && commit > start.commit;
    const isCommitKnown = leader !== undefined || hasCommitted || start?.isCommitKnown === true;
    if (views.length > 0 || start !== null)
      this.#start = { atMs: nowMs, commit, last: leader?.last ?? 0, isCommitKnown };
    if (start === null || (hasCommitted && !start.isCommitKnown)) return null;
    const commitsPerSecond = Math.round(((commit - start.commit) * 1000) / (nowMs - start.atMs));
    if (commitsPerSecond > COMMITS_PER_SECOND_MAX) return null;
    const measured = this.#measurements;
    this.#measurements = noMeasurements();
    this.#sampledAtMs = nowMs;
    return {
      type: "sample",
      fromMs: start.atMs,
      atMs: nowMs,
      commitsPerSecond,
      commit: meanAndMax(measured.commit),
      sync: meanAndMax(measured.sync),
      heartbeatGap: meanAndMax(measured.heartbeatGap),
      isStalled: start.last > start.commit && !hasCommitted,
    };
  }
}

const rounded = (ms: number): number => Math.round(ms * 100) / 100;

const meanAndMax = ({ count, sumMs, maxMs }: Durations): MeanAndMax =>
  count === 0 ? null : [rounded(sumMs / count), rounded(maxMs)];
