/**
 * Surveys the jobs in a node's store on request. A survey runs in the Raft thread, so it works in short slices and lets
 * the thread handle other input between them. The result of a long survey is reused for a while.
 */
import { GraftError } from "../../errors.ts";
import { emitWarning } from "../../platform/stderr.ts";
import { type Clock, nextTurn, type WallClock } from "../../raft/ports/clock.ts";
import type { Store } from "../../store/store.ts";
import type { Reading } from "./reading.ts";
import type { JobsReport, JobsView } from "./report.ts";
import { surveyJobs, viewJobs } from "./survey.ts";

/** The cost of one slice, in the unit of `Reading`. It covers about a hundred schedules. */
const SLICE_COST = 160 * 1024;
/** A result is reused for this long, multiplied by the number of slices that its survey took after the first. */
const REUSE_MS_PER_SLICE = 50;
const FILTERS_MAX = 8;

type MonitorClock = Pick<Clock, "nowMs" | "afterInput"> & WallClock;

class RepeatedReading<Result> {
  latest: Result | null = null;
  readonly #clock: MonitorClock;
  readonly #begin: () => Reading<Result>;
  #result: Promise<Result> | null = null;
  #validUntilMs = 0;

  constructor(clock: MonitorClock, begin: () => Reading<Result>) {
    this.#clock = clock;
    this.#begin = begin;
  }

  get isRunning(): boolean {
    return this.#validUntilMs === Number.POSITIVE_INFINITY;
  }

  /**
   * Returns the result of the latest reading, or begins a new reading if that result has expired. The first slice of a
   * new reading runs before this method returns.
   */
  refresh(): Promise<Result> {
    if (this.#result === null || this.#clock.nowMs() >= this.#validUntilMs) this.#result = this.#run();
    return this.#result;
  }

  async #run(): Promise<Result> {
    this.#validUntilMs = Number.POSITIVE_INFINITY;
    const reading = this.#begin();
    let pauses = 0;
    try {
      let step = reading.next();
      for (let cost = 0; !step.done; step = reading.next()) {
        cost += step.value;
        if (cost < SLICE_COST) continue;
        cost = 0;
        pauses += 1;
        await nextTurn(this.#clock);
      }
      this.latest = step.value;
      return step.value;
    } finally {
      this.#validUntilMs = this.#clock.nowMs() + pauses * REUSE_MS_PER_SLICE;
    }
  }
}

export class JobMonitor {
  readonly #store: Pick<Store, "namespaces">;
  readonly #clock: MonitorClock;
  readonly #report: RepeatedReading<JobsReport>;
  readonly #views = new Map<string, RepeatedReading<JobsView>>();

  constructor(store: Pick<Store, "namespaces">, clock: MonitorClock) {
    this.#store = store;
    this.#clock = clock;
    this.#report = new RepeatedReading(clock, () => surveyJobs(store.namespaces, clock.wallMs()));
  }

  /**
   * Returns the latest report without waiting, because a probe must answer at once. If the survey needs several slices,
   * this is the previous report, or null before the first survey has ended.
   */
  latest(): JobsReport | null {
    this.#report.refresh().catch((error: Error) => emitWarning(error));
    return this.#report.latest;
  }

  /** @throws GraftError OVERLOADED */
  view(filter: string): Promise<JobsView> {
    const views = this.#views;
    const known = views.get(filter);
    if (known !== undefined) return known.refresh();
    if (views.size === FILTERS_MAX) for (const [key, { isRunning }] of views) if (!isRunning) views.delete(key);
    if (views.size === FILTERS_MAX)
      throw new GraftError("OVERLOADED", `at most ${FILTERS_MAX} surveys of jobs run at once`);
    const added = new RepeatedReading(this.#clock, () =>
      viewJobs(this.#store.namespaces, this.#clock.wallMs(), filter),
    );
    views.set(filter, added);
    return added.refresh();
  }
}
