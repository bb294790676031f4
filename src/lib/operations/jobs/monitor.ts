/** Surveys the jobs in a node's store on request, for the metrics and for the operator. */
import { GraftError } from "../../errors.ts";
import type { WallClock } from "../../platform/clock.ts";
import { emitWarning } from "../../platform/stderr.ts";
import type { Store } from "../../store/store.ts";
import { type ReadingClock, RepeatedReading } from "./repeated-reading.ts";
import type { JobsReport, JobsView } from "./report.ts";
import { surveyJobs, viewJobs } from "./survey.ts";

const FILTERS_MAX = 8;

type MonitorClock = ReadingClock & WallClock;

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
