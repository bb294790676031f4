/**
 * The procedure that measures one timing. It is the same for a simulated and a live cluster, so their
 * results can be compared.
 */
import { type TimingSetting, usedHeartbeatMs } from "./conditions.ts";
import { LockHolder, outlastsSplitVote } from "./holder.ts";
import type { MeasuredCluster, TimingTask } from "./measured-cluster.ts";
import { atShare } from "./percentile.ts";
import { hardestStateOf, leaderSiteOf, nodesIn, survivesLossOf } from "./site-plan.ts";
import { type LeaderFailure, runTrial, settleWithLeaderIn, type Trial, TrialTimeout } from "./trial.ts";
import { type Watched, watchLeader } from "./watch.ts";
import { WritingClient } from "./writing-client.ts";

/** The percentiles are null if no trial ended with a new leader. */
export interface FailoverTimes {
  readonly n: number;
  readonly p50: number | null;
  readonly p99: number | null;
  readonly samplesMs: readonly number[];
}

/**
 * A false election, a lapse of the leader's lease, a trial without a new leader, a lock that a default client has lost
 * or may lose, or no lasting leader in the site that is farthest from a majority.
 */
export type Flaw = "elections" | "lease" | "failover" | "lock" | "farLeader";

export interface TimingResult extends Record<"crash" | "pause", FailoverTimes> {
  /** Present if the cluster has sites, and survives the loss of the first one. */
  readonly siteLoss?: FailoverTimes;
  /** The time from the same losses until a client in the second site has had a write acknowledged again. */
  readonly siteLossWrite?: FailoverTimes;
  readonly setting: TimingSetting;
  /** The interval at which heartbeats were sent. It is less than `setting.heartbeatMs` if the lease caps it. */
  readonly usedHeartbeatMs: number;
  /** Less than the task's duration if the setting was given up early. */
  readonly watchedMs: number;
  /** The new terms during `watchedMs`. */
  readonly falseElections: number;
  readonly falseElectionsPerHour: number;
  /** If there was none, their rate in each watched state is below this with 95% confidence. Otherwise it is null. */
  readonly falseElectionsPerDayMax: number | null;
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
/** If events come at random, a time in which this many are expected has none in only 5% of all cases: -ln(0.05). */
const EXPECTED_AT_95 = 2.9957;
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
  const { layout } = task.conditions;
  const losesSite = layout !== undefined && survivesLossOf(layout, leaderSiteOf(layout));
  const phases = losesSite ? 4 : 3;
  const states = await watchAll(cluster, task, (ms) => onProgress(Math.min(1, ms / task.durationMs) / phases));
  const watched = figuresOf(states);
  if (states.hasNoFarLeader) flaws.add("farLeader");
  if (watched.falseElections > 0) flaws.add("elections");
  if (watched.leaseShare < 1) flaws.add("lease");
  if (!outlastsSplitVote(setting, task.conditions)) flaws.add("lock");
  const idleMessagesPerSecond = await idleMessageRate(cluster, IDLE_HEARTBEATS * setting.heartbeatMs);
  // The holder comes only now, because each of its renewals causes a heartbeat, which could hide a lapse of the lease.
  const client = await cluster.connect();
  const holder = new LockHolder(client);
  const failovers = async (failure: LeaderFailure, phase: number, writer?: WritingClient): Promise<Trial[]> => {
    const done: Trial[] = [];
    while (done.length < (isCutShort() ? Math.min(trials, REJECTED_TRIALS) : trials)) {
      if (!(await takeLock(cluster, task, holder)) || holder.losses > 0) flaws.add("lock");
      const trial = (await coolDown(cluster, task)) ? await timeFailover(cluster, task, failure, writer) : null;
      if (trial === null) {
        flaws.add("failover");
        break;
      }
      onProgress((phase + done.push(trial) / trials) / phases);
    }
    return done;
  };
  const crash = await failovers("crash", 1);
  const pause = await failovers("pause", 2);
  const writer = new WritingClient(() => client.kv.put("timing", ""), cluster.trials.time);
  const siteLoss = losesSite ? await failovers("site-loss", 3, writer) : null;
  await coolDown(cluster, task); // The lock is safe only when the last leader has renewed it.
  if (holder.losses > 0) flaws.add("lock");
  const isStableForClients = isCutShort() && !harmsClients() ? null : !harmsClients();
  const verdict = { locksLost: holder.losses, flaws: [...flaws], isStable: flaws.size === 0, isStableForClients };
  return {
    setting,
    usedHeartbeatMs: usedHeartbeatMs(setting),
    ...watched,
    ...verdict,
    idleMessagesPerSecond,
    crash: timesToLeader(crash),
    pause: timesToLeader(pause),
    ...(siteLoss && { siteLoss: timesToLeader(siteLoss), siteLossWrite: timesToWrite(siteLoss) }),
  };
}

const patienceMsOf = ({ setting }: TimingTask): number =>
  Math.max(PATIENCE_MS_MIN, PATIENCE_TIMEOUTS * setting.electionTimeoutMaxMs);

/**
 * Gives a new leader the time to take its lease, and a client the time to renew its own. With sites, the leader then
 * stands in `site`, or in the first one. Returns false if there is no leader then, or none in the given `site`.
 */
async function coolDown({ trials }: MeasuredCluster, task: TimingTask, site?: string): Promise<boolean> {
  const { setting, conditions } = task;
  const patienceMs = patienceMsOf(task);
  if ((await settleWithLeaderIn(trials, { patienceMs, needsLease: false }, site)) === null) return false;
  await trials.time.pass(setting.electionTimeoutMinMs + conditions.rttMs + setting.heartbeatMs);
  const leader = await trials.settle(patienceMs);
  if (leader === null || trials.sites === undefined || site === undefined) return leader !== null;
  return nodesIn(trials.sites.layout, site).includes(leader.node);
}

/** Returns null if no other node led, or if the writer got no response from it. */
async function timeFailover(
  cluster: MeasuredCluster,
  task: TimingTask,
  failure: LeaderFailure,
  writer: WritingClient | undefined,
): Promise<Trial | null> {
  const plan = { fault: cluster.faultOf(failure), writer, needsLease: false, patienceMs: patienceMsOf(task) };
  try {
    return await runTrial(cluster.trials, plan);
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

interface WatchedStates extends Watched {
  /** The time for which each state was watched at least. */
  readonly eachStateMs: number;
  /** No leader has stayed in office in the site that is farthest from a majority, so that state was not watched. */
  readonly hasNoFarLeader?: boolean;
}

/** A cluster with sites spends the first half of the time in its hardest state, which it must bear too. */
async function watchAll(
  cluster: MeasuredCluster,
  task: TimingTask,
  onProgress: (watchedMs: number) => void,
): Promise<WatchedStates> {
  const { sites } = cluster.trials;
  const hardest = sites && hardestStateOf(sites.layout);
  const isInPlace = await coolDown(cluster, task, hardest?.leader);
  if (!hardest) {
    const watched = await watchLeader(cluster, task, onProgress);
    return { ...watched, eachStateMs: watched.watchedMs };
  }
  const halfMs = Math.floor(task.durationMs / 2);
  if (!isInPlace) {
    const watched = await watchLeader(cluster, { ...task, durationMs: halfMs }, onProgress);
    return { ...watched, eachStateMs: 0, hasNoFarLeader: true };
  }
  const fault = hardest.lost === null ? null : sites.lossOf(hardest.lost);
  await fault?.do();
  const hard = await watchLeader(cluster, { ...task, durationMs: halfMs }, onProgress);
  await fault?.heal();
  await coolDown(cluster, task);
  if (hard.watchedMs < halfMs) return { ...hard, eachStateMs: 0 };
  const usual = await watchLeader(cluster, { ...task, durationMs: task.durationMs - halfMs }, (ms) =>
    onProgress(halfMs + ms),
  );
  return {
    watchedMs: hard.watchedMs + usual.watchedMs,
    unleasedMs: hard.unleasedMs + usual.unleasedMs,
    elections: hard.elections + usual.elections,
    eachStateMs: Math.min(hard.watchedMs, usual.watchedMs),
  };
}

type WatchedFigures = Pick<
  TimingResult,
  "watchedMs" | "falseElections" | "falseElectionsPerHour" | "falseElectionsPerDayMax" | "leaseShare"
>;

const figuresOf = ({ watchedMs, unleasedMs, elections, eachStateMs }: WatchedStates): WatchedFigures => ({
  watchedMs,
  falseElections: elections,
  falseElectionsPerHour: (elections * HOUR_MS) / watchedMs,
  falseElectionsPerDayMax:
    elections === 0 && eachStateMs > 0 ? Math.ceil((EXPECTED_AT_95 * 24 * HOUR_MS) / eachStateMs) : null,
  leaseShare: Math.max(0, 1 - unleasedMs / watchedMs),
});

const timesToLeader = (trials: readonly Trial[]): FailoverTimes => failoverTimesOf(trials.map(({ ledMs }) => ledMs));

const timesToWrite = (trials: readonly Trial[]): FailoverTimes =>
  failoverTimesOf(trials.flatMap(({ writes }) => writes?.wroteMs ?? []));

function failoverTimesOf(timesMs: readonly number[]): FailoverTimes {
  const samplesMs = timesMs.map((ms) => Math.round(ms * 10) / 10).sort((a, b) => a - b);
  const percentile = (share: number): number | null => (samplesMs.length === 0 ? null : atShare(samplesMs, share));
  return { n: samplesMs.length, p50: percentile(0.5), p99: percentile(0.99), samplesMs };
}
