/**
 * Turns the nodes' views and measurements into one sample a second, for the charts.
 *
 * A sample covers the time between two readings of the nodes' indexes. Its rate is the growth of the commit index in
 * that time.
 *
 * Invariant: a reading uses no view from before the latest `restart`, so no rate covers a time that was not observed.
 */
import {
  addDuration,
  type Durations,
  type Measurements,
  noMeasurements,
} from "../../lib/operations/diagnostics/trace/sampling.ts";
import type { NodeView } from "../../lib/operations/diagnostics/trace/views.ts";
import type { NodeAt } from "./history.ts";
import type { MeanAndMax, Sample } from "./protocol.ts";

const SAMPLE_MS = 1000;
/**
 * A restart keeps the measured durations if the last sample ended at most this long ago, as after a reload of the page.
 * Older durations are dropped, because the next sample would chart them at the wrong time.
 */
const CARRIED_OVER_MS = 3 * SAMPLE_MS;
/** No cluster commits this fast. An index that grows faster has skipped ahead in a restore. */
const COMMITS_PER_SECOND_MAX = 1_000_000;

/** The cluster's indexes at one moment. */
interface Reading {
  readonly atMs: number;
  /** The highest commit index that has been seen. */
  readonly commit: number;
  /** The end of the leader's log, or 0 without a leader. */
  readonly last: number;
  /** False while `commit` comes only from followers, which may be far behind. */
  readonly isCommitKnown: boolean;
}

export class SampleBuilder {
  #restartedAtMs = 0;
  /** When the latest sample ended. */
  #sampledAtMs = 0;
  /** The reading with which the current sample began, or null if no view has arrived since the restart. */
  #start: Reading | null = null;
  /** The durations that the nodes have measured for the current sample. */
  #measurements = noMeasurements();

  /** Forgets the start of the current sample, and ignores the views from before `nowMs`. */
  restart(nowMs: number): void {
    this.#restartedAtMs = nowMs;
    this.#start = null;
    if (nowMs - this.#sampledAtMs > CARRIED_OVER_MS) this.#measurements = noMeasurements();
  }

  /**
   * Adds a node's durations. `awakeMs` is the time since the node was last suspended together with the dashboard. A
   * longer duration includes that suspension, and is left out.
   */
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

  /** Ends the current sample, and begins the next one. Returns the ended sample, or null if its rate is unknown. */
  next(nowMs: number, nodes: readonly NodeAt[]): Sample | null {
    const views = nodes.flatMap(({ view, viewAtMs, isDown }) =>
      isDown || view === null || viewAtMs < this.#restartedAtMs ? [] : [view],
    );
    const start = this.#start;
    if (start === null && views.length === 0) return null;
    const end = readingOf(nowMs, views, start);
    this.#start = end;
    if (start === null) return null;
    const commits = end.commit - start.commit;
    // If the start came from a follower that was far behind, the growth includes entries that were committed earlier.
    if (commits > 0 && !start.isCommitKnown) return null;
    const commitsPerSecond = Math.round((commits * 1000) / (nowMs - start.atMs));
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
      isStalled: start.last > start.commit && commits === 0,
    };
  }
}

/** The commit index is known once a leader has reported it, or once it has been seen to grow. */
function readingOf(atMs: number, views: readonly NodeView[], previous: Reading | null): Reading {
  const commit = Math.max(previous?.commit ?? 0, ...views.map((view) => view.commit));
  const leader = views.filter(({ role }) => role === "leader").sort((a, b) => b.term - a.term)[0];
  const hasGrown = previous !== null && commit > previous.commit;
  const isCommitKnown = leader !== undefined || hasGrown || previous?.isCommitKnown === true;
  return { atMs, commit, last: leader?.last ?? 0, isCommitKnown };
}

const rounded = (ms: number): number => Math.round(ms * 100) / 100;

const meanAndMax = ({ count, sumMs, maxMs }: Durations): MeanAndMax =>
  count === 0 ? null : [rounded(sumMs / count), rounded(maxMs)];
