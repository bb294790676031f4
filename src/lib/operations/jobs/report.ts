/** What a node reports about the schedules and shards in its store. The dashboard's page imports these types too. */
import type { FutureRun, ScheduleFindings, ScheduleOverrun } from "../application/findings.ts";

/** The schedules and shards of all namespaces. */
export interface JobTotals {
  readonly schedules: number;
  /** The schedules that have failed with no retry left, or whose record is damaged. */
  readonly failed: number;
  /** The schedules with a tick that has waited for more than a minute. */
  readonly overdue: number;
  readonly paused: number;
  readonly shards: number;
  readonly unserved: number;
  readonly failing: number;
}

/** A tick may wait this long, as in a deployment, before its schedule counts as overdue. */
export const OVERDUE_MS = 60_000;

export interface JobName {
  readonly namespace: string;
  readonly name: string;
}

export interface ScheduleReport extends JobName {
  readonly hasFailed: boolean;
  readonly isPaused: boolean;
  readonly overdueMs: number;
  readonly lastSuccessMs: number | null;
  /** Absent if a record is damaged. */
  readonly failures?: number | undefined;
  readonly failedMs?: number | undefined;
  /** Present if the last run was for a tick that has not come yet. */
  readonly futureRun?: Omit<FutureRun, keyof JobName>;
  readonly overrun?: Omit<ScheduleOverrun, keyof JobName>;
}

export interface RunReport {
  readonly dueMs: number;
  readonly startedMs: number;
  readonly endedMs: number | null;
  readonly outcome: "running" | "succeeded" | "failed";
  readonly runner: string;
  readonly error: string | null;
}

export interface ScheduleDetail {
  /** The cron expression with its time zone, or the interval in ms. */
  readonly times: string | number;
  readonly timeZone: string;
  readonly nextMs: number;
  /** The latest runs, newest first. */
  readonly runs: readonly RunReport[];
  /** The error of the latest failed run, at a greater length than in `runs`. */
  readonly error: string | null;
}

export interface OwnedShards {
  /** The name of the owner's client, or null for the shards that have no owner. */
  readonly client: string | null;
  readonly count: number;
  /** The names of the first few shards, joined for display. */
  readonly shards: string;
}

export interface GroupReport extends JobName, Pick<JobTotals, "shards" | "unserved" | "failing"> {
  readonly replicas: number;
  readonly failuresSeen: number;
  readonly replicasLost: number;
  readonly shares: readonly OwnedShards[];
  readonly failures: readonly { readonly shard: string; readonly error: string }[];
}

/**
 * The result of a survey. The totals count every job. The lists are limited, and begin with the jobs that need
 * attention.
 */
export interface JobsReport<Schedule = ScheduleReport> {
  /** The time of the survey, on the node's wall clock. */
  readonly atMs: number;
  readonly totals: JobTotals;
  readonly schedules: readonly Schedule[];
  readonly groups: readonly GroupReport[];
  readonly findings: ScheduleFindings;
}

export interface DetailedSchedule extends Omit<ScheduleReport, "futureRun" | "overrun"> {
  /** The times and the runs of the schedule, or null if a record is damaged. */
  readonly detail: ScheduleDetail | null;
}

export type JobsView = JobsReport<DetailedSchedule>;
