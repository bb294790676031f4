/** The procedure that measures one timing. It is the same for a simulated and a live cluster, so their results can be compared. */
import type { TimingConditions, TimingSetting } from "./conditions.ts";

export interface TimingTask {
  readonly nodes: number;
  readonly conditions: TimingConditions;
  readonly setting: TimingSetting;
  /** For how long the cluster is watched while no node fails. */
  readonly durationMs: number;
  /** The number of failovers of each kind. */
  readonly trials: number;
}

export type LeaderFailure = "crash" | "pause";

export interface MeasuredCluster {
  /** The highest term of any node. */
  readonly term: number;
  /** The total time so far for which no node has held the lease. */
  readonly unleasedMs: number;
  readonly nowMs: number;
  random(): number;
  pass(forMs: number): Promise<void>;
  /** Begins a small write, so that the disks take part. */
  write(): void;
  /** Waits until all nodes follow one leader, and returns false if that takes longer than `withinMs`. */
  settle(withinMs: number): Promise<boolean>;
  /** Fails the leader, and repairs it afterwards. Returns the time until another node led, or null if none did. */
  failOver(failure: LeaderFailure, withinMs: number): Promise<number | null>;
}

/** The percentiles are null if no trial ended with a new leader. */
export interface FailoverTimes {
  readonly n: number;
  readonly p50: number | null;
  readonly p99: number | null;
  readonly samplesMs: readonly number[];
}

export interface TimingResult extends Record<LeaderFailure, FailoverTimes> {
  readonly setting: TimingSetting;
  /** Less than the task's duration if the setting was given up early. */
  readonly watchedMs: number;
  readonly falseElectionsPerHour: number;
  readonly leaseShare: number;
  /** There was no false election, the lease never lapsed, and every trial ended with a new leader. */
  readonly isStable: boolean;
  /** Only the simulator counts messages. */
  readonly idleMessagesPerSecond: number | null;
}

const HOUR_MS = 3_600_000;
const WRITE_EVERY_MS = 5000;
/** A setting that has proved unstable is watched for only this share of the time. */
const UNSTABLE_SHARE = 0.25;
/** More than this shows that a setting is of no use, and watching it longer would only take time. */
const FALSE_ELECTIONS_MAX = 30;
const UNLEASED_MS_MAX = 30_000;
const PATIENCE_TIMEOUTS = 20;
const PATIENCE_MS_MIN = 20_000;

/** `onProgress` receives the finished share of the task. */
export async function measureTiming(
  cluster: MeasuredCluster,
  { setting, conditions, durationMs, trials }: TimingTask,
  onProgress: (share: number) => void = () => {},
): Promise<TimingResult> {
  const patienceMs = Math.max(PATIENCE_MS_MIN, PATIENCE_TIMEOUTS * setting.electionTimeoutMaxMs);
  /** Ends at a random moment between two heartbeats, after a new leader has had time to take its lease. */
  const rest = async (): Promise<boolean> => {
    if (!(await cluster.settle(patienceMs))) return false;
    await cluster.pass(setting.electionTimeoutMinMs + conditions.rttMs + cluster.random() * setting.heartbeatMs);
    return cluster.settle(patienceMs);
  };
  const failovers = async (failure: LeaderFailure, phase: number): Promise<FailoverTimes> => {
    const samplesMs: number[] = [];
    while (samplesMs.length < trials && (await rest())) {
      const tookMs = await cluster.failOver(failure, patienceMs);
      if (tookMs === null) break;
      onProgress((phase + samplesMs.push(tookMs) / trials) / 3);
    }
    return failoverTimesOf(samplesMs);
  };
  await rest();
  const watched = await watch(cluster, durationMs, (share) => onProgress(share / 3));
  const crash = await failovers("crash", 1);
  const pause = await failovers("pause", 2);
  const isStable = watched.falseElectionsPerHour === 0 && watched.leaseShare === 1 && crash.n + pause.n === 2 * trials;
  return { setting, ...watched, isStable, idleMessagesPerSecond: null, crash, pause };
}

async function watch(
  cluster: MeasuredCluster,
  durationMs: number,
  onProgress: (share: number) => void,
): Promise<Pick<TimingResult, "watchedMs" | "falseElectionsPerHour" | "leaseShare">> {
  const before = { term: cluster.term, unleasedMs: cluster.unleasedMs, nowMs: cluster.nowMs };
  for (;;) {
    cluster.write();
    await cluster.pass(Math.min(WRITE_EVERY_MS, before.nowMs + durationMs - cluster.nowMs));
    const watchedMs = Math.round(cluster.nowMs - before.nowMs);
    const unleasedMs = Math.round(cluster.unleasedMs - before.unleasedMs);
    const elections = cluster.term - before.term;
    onProgress(Math.min(1, watchedMs / durationMs));
    const neededMs = elections + unleasedMs === 0 ? durationMs : durationMs * UNSTABLE_SHARE;
    if (watchedMs < neededMs && elections < FALSE_ELECTIONS_MAX && unleasedMs < UNLEASED_MS_MAX) continue;
    const leaseShare = Math.max(0, 1 - unleasedMs / watchedMs);
    return { watchedMs, falseElectionsPerHour: (elections * HOUR_MS) / watchedMs, leaseShare };
  }
}

function failoverTimesOf(timesMs: readonly number[]): FailoverTimes {
  const samplesMs = timesMs.map((ms) => Math.round(ms * 10) / 10).sort((a, b) => a - b);
  const percentile = (share: number): number | null => samplesMs[Math.ceil(samplesMs.length * share) - 1] ?? null;
  return { n: samplesMs.length, p50: percentile(0.5), p99: percentile(0.99), samplesMs };
}
