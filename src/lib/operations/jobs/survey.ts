/**
 * Counts the jobs of all namespaces, and keeps those that most need attention. Its memory does not grow
 * with the number of jobs.
 */
import { SCHEDULES_PREFIX } from "../../client/jobs/schedules/state.ts";
import { groupPrefixOf, SHARDS_PREFIX } from "../../client/jobs/shards/state.ts";
import type { Namespace, Namespaces } from "../../store/namespaces.ts";
import {
  FindingCollector,
  type FutureRun,
  NAME_LENGTH_MAX,
  type PausedSchedule,
  type ScheduleFindings,
  type ScheduleOverrun,
} from "../application/findings.ts";
import { readGroup } from "./groups.ts";
import { keysUnder, LOOKUP_COST, type Reading, shortText } from "./reading.ts";
import {
  type DetailedSchedule,
  type GroupReport,
  type JobsReport,
  type JobsView,
  OVERDUE_MS,
  type ScheduleReport,
} from "./report.ts";
import { readSchedule, readScheduleDetail } from "./schedules.ts";

/** The most schedules, and the most groups, that a report lists. This bounds the number of series in the metrics. */
const REPORTED_MAX = 100;
/**
 * For this long after a failed tick, a schedule is listed before the healthy ones. It thus keeps its series in the
 * metrics between two failures, so that an alert can count them.
 */
const LATELY_MS = 3_600_000;
/** The most schedules and groups in a view. These limits keep a view within one NATS message. */
const VIEWED_SCHEDULES_MAX = 40;
const VIEWED_GROUPS_MAX = 12;

/**
 * Selects up to `REPORTED_MAX` items, lowest rank first. Within a rank it keeps the items that were added first, so the
 * selection stays the same as long as the ranks do.
 */
class Ranking<Item> {
  readonly #byRank: Item[][] = [];

  add(item: Item, rank: number): void {
    this.#byRank[rank] ??= [];
    if (this.#byRank[rank].length < REPORTED_MAX) this.#byRank[rank].push(item);
  }

  first(): Item[] {
    return this.#byRank.flat().slice(0, REPORTED_MAX);
  }
}

class Survey {
  readonly totals = { schedules: 0, failed: 0, overdue: 0, paused: 0, shards: 0, unserved: 0, failing: 0 };
  readonly schedules = new Ranking<ScheduleReport>();
  readonly groups = new Ranking<GroupReport>();
  readonly #paused = new FindingCollector<PausedSchedule>();
  readonly #futureRuns = new FindingCollector<FutureRun>();
  readonly #overruns = new FindingCollector<ScheduleOverrun>();

  get findings(): ScheduleFindings {
    const pausedSchedules = this.#paused.list;
    const futureRuns = this.#futureRuns.list;
    const overruns = this.#overruns.list;
    return {
      ...(pausedSchedules && { pausedSchedules }),
      ...(futureRuns && { futureRuns }),
      ...(overruns && { overruns }),
    };
  }

  *addSchedules(namespace: Namespace, filter: string, atMs: number): Reading<void> {
    for (const key of keysUnder(namespace.state, SCHEDULES_PREFIX)) {
      yield LOOKUP_COST;
      const name = key.slice(SCHEDULES_PREFIX.length);
      const schedule = name.includes(filter) ? yield* readSchedule(namespace, name, atMs) : null;
      if (schedule === null) continue;
      const isOverdue = schedule.overdueMs > OVERDUE_MS;
      this.totals.schedules += 1;
      this.totals.failed += Number(schedule.hasFailed);
      this.totals.overdue += Number(isOverdue);
      this.totals.paused += Number(schedule.isPaused);
      this.#addFindings(schedule);
      const hasFailedLately = atMs - (schedule.failedMs ?? 0) < LATELY_MS;
      this.schedules.add(
        schedule,
        [schedule.hasFailed, isOverdue, hasFailedLately, schedule.isPaused, true].indexOf(true),
      );
    }
  }

  #addFindings({ namespace, name, isPaused, futureRun, overrun }: ScheduleReport): void {
    const named = (): PausedSchedule => ({ namespace, name: shortText(name, NAME_LENGTH_MAX) });
    if (isPaused) this.#paused.add(0, named);
    if (futureRun) this.#futureRuns.add(futureRun.aheadMs, () => ({ ...named(), ...futureRun }));
    if (overrun) this.#overruns.add(overrun.skipped, () => ({ ...named(), ...overrun }));
  }

  *addGroups(namespace: Namespace, filter: string): Reading<void> {
    let previous: string | null = null;
    for (const key of keysUnder(namespace.state, SHARDS_PREFIX)) {
      yield LOOKUP_COST;
      const name = key
        .slice(SHARDS_PREFIX.length)
        .replace(/\/.*/s, "")
        .replace(/%25|%2F/g, decodeURIComponent);
      if (name === previous || !name.includes(filter) || !key.startsWith(groupPrefixOf(name))) continue;
      previous = name;
      const group = yield* readGroup(namespace, name);
      if (group === null) continue;
      for (const field of ["shards", "unserved", "failing"] as const) this.totals[field] += group[field];
      const hadTrouble = Boolean(group.failuresSeen || group.replicasLost);
      this.groups.add(group, [group.unserved + group.failing > 0, hadTrouble, true].indexOf(true));
    }
  }
}

/** Surveys the jobs whose name contains `filter`, and all jobs of a namespace whose name equals `filter`. */
export function* surveyJobs(namespaces: Namespaces, atMs: number, filter = ""): Reading<JobsReport> {
  const survey = new Survey();
  for (const namespace of namespaces.all()) {
    if (namespace.isDeleting) continue;
    const part = namespace.name === filter ? "" : filter;
    yield LOOKUP_COST;
    yield* survey.addSchedules(namespace, part, atMs);
    yield* survey.addGroups(namespace, part);
  }
  const { totals, findings } = survey;
  return { atMs, totals, schedules: survey.schedules.first(), groups: survey.groups.first(), findings };
}

/** Works like `surveyJobs`, but lists fewer jobs, and adds the details and the runs of each schedule. */
export function* viewJobs(namespaces: Namespaces, atMs: number, filter: string): Reading<JobsView> {
  const report = yield* surveyJobs(namespaces, atMs, filter);
  const schedules: DetailedSchedule[] = [];
  for (const { futureRun: _futureRun, overrun: _overrun, ...schedule } of report.schedules.slice(
    0,
    VIEWED_SCHEDULES_MAX,
  )) {
    const store = namespaces.get(schedule.namespace)?.state;
    if (store === undefined) continue;
    const detail = yield* readScheduleDetail(store, schedule.name, atMs);
    schedules.push({ ...schedule, name: shortText(schedule.name, 200), detail });
  }
  const groups = report.groups
    .slice(0, VIEWED_GROUPS_MAX)
    .map((group) => ({ ...group, name: shortText(group.name, 200) }));
  return { ...report, schedules, groups };
}
