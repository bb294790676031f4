/**
 * The procedure that measures one timing. It is the same for a simulated and a live cluster, so their
 * results can be compared.
 */
import type { Graft } from "../../lib/client/graft.ts";
import { type TimedCluster, type TimingSetting, usedHeartbeatMs } from "./conditions.ts";
import { LockHolder, outlastsSplitVote } from "./holder.ts";
import { atShare } from "./percentile.ts";
import { type LeaderFailure, runTrial, type TrialCluster, type TrialFault, TrialTimeout } from "./trial.ts";

export interface TimingTask extends TimedCluster {
  /** For how long the cluster is watched while no node fails. */
  readonly durationMs: number;
  /** The number of failovers of each kind. */
  readonly trials: number;
  /**
   * Measures in full although the leader's lease lapses, to learn whether the setting suits a cluster
   * that only serves clients.
   */
  readonly isForClients?: boolean;
  /** Watches for the whole duration and runs all trials, even after the setting is rejected. */
  readonly isInFull?: boolean;
}

export interface MeasuredCluster {
  readonly trials: TrialCluster;
  /** The highest term of any node. */
  readonly term: number;
  /** Grows by the time within `watch` for which no node holds the lease. */
  readonly unleasedMs: number;
  /** The messages that the nodes have received so far, or null if they are not counted. */
  readonly messages: number | null;
  /** Connects a client with default options, as far from the nodes as those are from each other. */
  connect(): Promise<Graft>;
  /** Begins a small write, so that the disks take part, and lets the time pass. */
  watch(forMs: number): Promise<void>;
  faultOf(failure: LeaderFailure): TrialFault;
}

/** The percentiles are null if no trial ended with a new leader. */
export interface FailoverTimes {
  readonly n: number;
  readonly p50: number | null;
  readonly p99: number | null;
  readonly samplesMs: readonly number[];
}

/**
 * A false election, a lapse of the leader's lease, a trial without a new leader, or a lock that a default
 * client has lost or may lose.
 */
export type Flaw = "elections" | "lease" | "failover" | "lock";

export interface TimingResult extends Record<"crash" | "pause", FailoverTimes> {
  readonly setting: TimingSetting;
  /** The interval at which heartbeats were sent. It is less than `setting.heartbeatMs` if the lease caps it. */
  readonly usedHeartbeatMs: number;
  /** Less than the task's duration if the setting was given up early. */
  readonly watchedMs: number;
  /** The new terms during `watchedMs`. */
  readonly falseElections: number;
  readonly falseElectionsPerHour: number;
  readonly leaseShare: number;
  /** How often a default client lost its lock during the trials. */
  readonly locksLost: number;
  /** Why the setting is not stable. */
  readonly flaws: readonly Flaw[];
  readonly isStable: boolean;
  /** Like `isStable`, but the leader's lease may lapse. Null if such a lapse has cut the measurement short. */
  readonly isStableForClients: boolean | null;
  /** Only the simulator counts messages. */
  readonly idleMessagesPerSecond: number | null;
}

const HOUR_MS = 3_600_000;
const WRITE_EVERY_MS = 5000;
/** A setting that has proved unstable is watched for only this share of the time. */
const UNSTABLE_SHARE = 0.05;
/** More than this shows that a setting is of no use, and watching it longer would only take time. */
const FALSE_ELECTIONS_MAX = 30;
const UNLEASED_MS_MAX = 30_000;
/** The trials of a rejected setting only fill its row, and fewer are enough for that. */
const REJECTED_TRIALS = 20;
const IDLE_HEARTBEATS = 200;
const PATIENCE_TIMEOUTS = 20;
const PATIENCE_MS_MIN = 20_000;

/** `onProgress` receives the finished share of the task. */
export async function measureTiming(
  cluster: MeasuredCluster,
  task: TimingTask,
  onProgress: (share: number) => void = () => {},
): Promise<TimingResult> {
  const { setting, trials, isForClients = false, isInFull = false } = task;
  const flaws = new Set<Flaw>();
  const harmsClients = (): boolean => [...flaws].some((flaw) => flaw !== "lease");
  const isCutShort = (): boolean => !isInFull && (isForClients ? harmsClients() : flaws.size > 0);
  await rest(cluster, task);
  const watched = await watch(cluster, task, (share) => onProgress(share / 3));
  if (watched.falseElections > 0) flaws.add("elections");
  if (watched.leaseShare < 1) flaws.add("lease");
  if (!outlastsSplitVote(setting, task.conditions)) flaws.add("lock");
  const idleMessagesPerSecond = await idleMessageRate(cluster, IDLE_HEARTBEATS * setting.heartbeatMs);
  // The holder comes only now, because each of its renewals causes a heartbeat, which could hide a lapse of the lease.
  const holder = new LockHolder(await cluster.connect());
  const failovers = async (failure: LeaderFailure, phase: number): Promise<FailoverTimes> => {
    const samplesMs: number[] = [];
    while (samplesMs.length < (isCutShort() ? Math.min(trials, REJECTED_TRIALS) : trials)) {
      if (!(await takeLock(cluster, task, holder)) || holder.losses > 0) flaws.add("lock");
      const tookMs = (await rest(cluster, task)) ? await timeFailover(cluster, task, failure) : null;
      if (tookMs === null) {
        flaws.add("failover");
        break;
      }
      onProgress((phase + samplesMs.push(tookMs) / trials) / 3);
    }
    return failoverTimesOf(samplesMs);
  };
  const crash = await failovers("crash", 1);
  const pause = await failovers("pause", 2);
  await rest(cluster, task); // The lock is safe only when the last leader has renewed it.
  if (holder.losses > 0) flaws.add("lock");
  const isStableForClients = isCutShort() && !harmsClients() ? null : !harmsClients();
  const verdict = { locksLost: holder.losses, flaws: [...flaws], isStable: flaws.size === 0, isStableForClients };
  return {
    setting,
    usedHeartbeatMs: usedHeartbeatMs(setting),
    ...watched,
    ...verdict,
    idleMessagesPerSecond,
    crash,
    pause,
  };
}

const patienceMsOf = ({ setting }: TimingTask): number =>
  Math.max(PATIENCE_MS_MIN, PATIENCE_TIMEOUTS * setting.electionTimeoutMaxMs);

/** Gives a new leader the time to take its lease, and a client the time to renew its own. */
async function rest({ trials }: MeasuredCluster, task: TimingTask): Promise<boolean> {
  const { setting, conditions } = task;
  if ((await trials.settle(patienceMsOf(task))) === null) return false;
  await trials.time.pass(setting.electionTimeoutMinMs + conditions.rttMs + setting.heartbeatMs);
  return (await trials.settle(patienceMsOf(task))) !== null;
}

/** Returns the time until another node led, or null if none did. */
async function timeFailover(
  cluster: MeasuredCluster,
  task: TimingTask,
  failure: LeaderFailure,
): Promise<number | null> {
  const plan = { fault: cluster.faultOf(failure), needsLease: false, patienceMs: patienceMsOf(task) };
  try {
    return (await runTrial(cluster.trials, plan)).ledMs;
  } catch (error) {
    if (error instanceof TrialTimeout) return null;
    throw error;
  }
}

async function takeLock({ trials: { time } }: MeasuredCluster, task: TimingTask, holder: LockHolder): Promise<boolean> {
  const untilMs = time.nowMs + patienceMsOf(task);
  while (!holder.hold() && time.nowMs < untilMs) await time.pass(task.setting.heartbeatMs);
  return holder.hold();
}

async function idleMessageRate(cluster: MeasuredCluster, forMs: number): Promise<number | null> {
  if (cluster.messages === null) return null;
  await cluster.trials.settle(forMs);
  const before = cluster.messages;
  await cluster.trials.time.pass(forMs);
  return ((cluster.messages - before) * 1000) / forMs;
}

async function watch(
  cluster: MeasuredCluster,
  { durationMs, isForClients, isInFull, setting, conditions }: TimingTask,
  onProgress: (share: number) => void,
): Promise<Pick<TimingResult, "watchedMs" | "falseElections" | "falseElectionsPerHour" | "leaseShare">> {
  const { time } = cluster.trials;
  const before = { term: cluster.term, unleasedMs: cluster.unleasedMs, nowMs: time.nowMs };
  for (;;) {
    await cluster.watch(Math.min(WRITE_EVERY_MS, before.nowMs + durationMs - time.nowMs));
    const watchedMs = Math.round(time.nowMs - before.nowMs);
    const unleasedMs = Math.round(cluster.unleasedMs - before.unleasedMs);
    const elections = cluster.term - before.term;
    onProgress(Math.min(1, watchedMs / durationMs));
    const lapsedMs = isForClients ? 0 : unleasedMs;
    const neededMs =
      elections + lapsedMs === 0 && outlastsSplitVote(setting, conditions) ? durationMs : durationMs * UNSTABLE_SHARE;
    const isDecided = watchedMs >= neededMs || elections >= FALSE_ELECTIONS_MAX || lapsedMs >= UNLEASED_MS_MAX;
    if (isInFull ? watchedMs < durationMs : !isDecided) continue;
    const leaseShare = Math.max(0, 1 - unleasedMs / watchedMs);
    return {
      watchedMs,
      falseElections: elections,
      falseElectionsPerHour: (elections * HOUR_MS) / watchedMs,
      leaseShare,
    };
  }
}

function failoverTimesOf(timesMs: readonly number[]): FailoverTimes {
  const samplesMs = timesMs.map((ms) => Math.round(ms * 10) / 10).sort((a, b) => a - b);
  const percentile = (share: number): number | null => (samplesMs.length === 0 ? null : atShare(samplesMs, share));
  return { n: samplesMs.length, p50: percentile(0.5), p99: percentile(0.99), samplesMs };
}
