/** Finds out why a setting cannot be measured: a node would refuse it, or a trial would never end. */
import { problemSentence, type UsageProblem, usageError } from "../../src/cli/args/usage.ts";
import type { Language } from "../../src/i18n/language.ts";
import { translatorFor } from "../../src/i18n/messages.ts";
import type { SiteLayout } from "../../src/lab/faults/sites.ts";
import { usedHeartbeatMs } from "../../src/lab/timing/conditions.ts";
import { leaderSiteOf, nodesIn, quorumRttMs, successorRttMs, survivesLossOf } from "../../src/lab/timing/site-plan.ts";
import { timingProblem } from "../../src/lib/raft/core/types.ts";
import { benchText } from "./messages.ts";
import type { BenchSetting } from "./setting.ts";

/**
 * What each trial of a benchmark waits for: an election, or a leader that stays in office without the old leader, or
 * without its whole site.
 */
export type TrialGoal = "election" | "stableLeader" | "stableLeaderElsewhere";

/** Each obstacle names only the flags that cause it, so the settings that share one get the same sentence. */
export function obstaclesOf(nodes: number, setting: BenchSetting | undefined, goal?: TrialGoal): UsageProblem[] {
  if (setting === undefined) return [];
  const { timing, leaseMs, conditions } = setting.cluster;
  const { heartbeatMs, electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs } = timing;
  const obstacles: UsageProblem[] = [];
  if (timingProblem(timing) === "heartbeatTooSlow")
    obstacles.push({ type: "heartbeatTooSlow", heartbeatMs, minMs, limitMs: Math.floor(minMs / 3) });
  if (goal === undefined || nodes === 1) return obstacles;
  if (conditions.loss === 1)
    obstacles.push(usageError(benchText("usage.allLost", { flags: flagsAmong(setting, ["loss"]) })).problem);
  const { layout } = conditions;
  const rttMs = layout ? neededRttMs(layout, goal) : conditions.rttMs;
  // At each heartbeat, a leader steps down if the last one that a majority has answered is too old.
  const intervalMs = usedHeartbeatMs({ heartbeatMs, leaseMs });
  const answeredAgoMs = (Math.floor(rttMs / intervalMs) + 1) * intervalMs;
  if (goal !== "election" && answeredAgoMs >= maxMs) {
    const flags = flagsAmong(setting, ["election-timeout", "heartbeat", "rtt"]);
    obstacles.push(usageError(benchText("usage.noLeader", { flags, maxMs })).problem);
  }
  return obstacles;
}

/** Returns the longer of the round trips to a majority before and after the fault. */
function neededRttMs(layout: SiteLayout, goal: TrialGoal): number {
  const site = leaderSiteOf(layout);
  const nodes = nodesIn(layout, site);
  const lost = goal === "stableLeaderElsewhere" && survivesLossOf(layout, site) ? nodes : nodes.slice(0, 1);
  return Math.max(quorumRttMs(layout, site), successorRttMs(layout, lost));
}

export type ObstacleText = (language: Language) => string;

export const obstacleText =
  (obstacle: UsageProblem): ObstacleText =>
  (language) =>
    problemSentence(translatorFor(language), obstacle);

/** Returns those of the named flags that were typed, each with its value. */
const flagsAmong = ({ flags }: BenchSetting, names: readonly string[]): string =>
  flags
    .split(/ (?=--)/)
    .filter((flag) => names.some((name) => flag.startsWith(`--${name} `)))
    .join(" ");
