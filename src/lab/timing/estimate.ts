/** Estimates how long `graft timing` takes on an idle host. The costs of the simulator were measured on one core. */
import { silenceMsOf } from "./choice.ts";
import { type TimingSetting, usedHeartbeatMs } from "./conditions.ts";
import type { TimingResult } from "./measure.ts";
import type { TimingTask } from "./measured-cluster.ts";

type Task = Omit<TimingTask, "setting">;

/** The real time of one simulated heartbeat and of one simulated failover, for each follower. */
const HEARTBEAT_MS = 0.04;
const TRIAL_MS = 4;
/** A rejected setting takes about this share of the time of a stable one. */
const REJECTED_SHARE = 0.15;
const LIVE_START_MS = 2000;

const failoversOf = ({ trials, conditions }: Task): number => trials * (conditions.layout === undefined ? 2 : 3);

function simulationMs(task: Task, setting: TimingSetting): number {
  const heartbeats = task.durationMs / usedHeartbeatMs(setting);
  return (task.nodes - 1) * (heartbeats * HEARTBEAT_MS + failoversOf(task) * TRIAL_MS);
}

/** Returns what the measurements behind `results` count for in an estimate. */
export const finishedMs = (results: readonly TimingResult[], task: Task): number =>
  results.reduce(
    (ms, { setting, watchedMs, crash }) =>
      ms + simulationMs({ ...task, durationMs: watchedMs, trials: crash.n }, setting),
    0,
  );

/** Guesses the first of `settings` that is stable for a use, from whether it outlasts a heartbeat and a silence. */
export function likelySetting(
  settings: readonly TimingSetting[],
  { conditions }: Task,
  isForClients: boolean,
): TimingSetting | undefined {
  const outlasts = (setting: TimingSetting): boolean =>
    (isForClients ? setting.electionTimeoutMinMs : setting.leaseMs) >=
    silenceMsOf(conditions) + usedHeartbeatMs(setting);
  return settings.find(outlasts) ?? settings.at(-1);
}

/** A search measures one setting after another, up to the one for both uses. `settings` have the shortest first. */
export function searchMs(settings: readonly TimingSetting[], task: Task): number {
  const stable = [true, false].map((isForClients) => likelySetting(settings, task, isForClients));
  const tried = settings.slice(0, settings.findLastIndex((setting) => stable.includes(setting)) + 1);
  return tried.reduce((ms, one) => ms + simulationMs(task, one) * (stable.includes(one) ? 1 : REJECTED_SHARE), 0);
}

/** Settings that the user has listed are all measured in full, side by side. */
export function comparisonMs(settings: readonly TimingSetting[], task: Task, threads: number): number {
  const timesMs = settings.map((setting) => simulationMs(task, setting));
  return Math.max(...timesMs, timesMs.reduce((sum, ms) => sum + ms, 0) / threads);
}

/**
 * A live trial cools down for about one election timeout, fails over in another, and needs some round trips to recover.
 * With sites it needs as many again, to move the leadership back.
 */
export function liveCheckMs(setting: TimingSetting, task: Task): number {
  if (task.trials === 0) return 0;
  const { layout, rttMs, jitterMs, syncMs } = task.conditions;
  const roundTrips = layout === undefined ? 8 : 16;
  const trialMs = setting.electionTimeoutMaxMs + setting.heartbeatMs + roundTrips * (rttMs + jitterMs + syncMs);
  return LIVE_START_MS + task.durationMs + failoversOf(task) * trialMs;
}
