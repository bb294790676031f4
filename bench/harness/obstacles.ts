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
 * What each trial of a benchmark waits for: an election, a leader that stays in office, or one that does so without
 * the old leader, or without its whole site.
 */
export type TrialGoal = "election" | "stableLeader" | "successor" | "successorElsewhere";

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
  if (goal === "election") return obstacles;
  // At each heartbeat, a leader steps down if the last one that a majority has answered is too old. The jitter of
  // two messages lengthens the round trip by one `jitterMs` on average.
  const intervalMs = usedHeartbeatMs({ heartbeatMs, leaseMs });
  const stepsDown = (rttMs: number): boolean =>
    (Math.floor((rttMs + conditions.jitterMs) / intervalMs) + 1) * intervalMs >= maxMs;
  const flags = flagsAmong(setting, ["election-timeout", "heartbeat", "rtt", "jitter"]);
  const refuse = (text: Parameters<typeof usageError>[0]): UsageProblem[] => [...obstacles, usageError(text).problem];
  if (layout === undefined)
    return stepsDown(conditions.rttMs) ? refuse(benchText("usage.noLeader", { flags, maxMs })) : obstacles;
  const site = leaderSiteOf(layout);
  if (stepsDown(quorumRttMs(layout, site))) return refuse(benchText("usage.noLeaderIn", { flags, maxMs, site }));
  if (goal === "stableLeader") return obstacles;
  const lost = lostNodesOf(layout, goal);
  if (stepsDown(successorRttMs(layout, lost)))
    return refuse(benchText("usage.noSuccessor", { flags, maxMs, lost: lost.join(", ") }));
  return obstacles;
}

function lostNodesOf(layout: SiteLayout, goal: TrialGoal): string[] {
  const site = leaderSiteOf(layout);
  const nodes = nodesIn(layout, site);
  return goal === "successorElsewhere" && survivesLossOf(layout, site) ? nodes : nodes.slice(0, 1);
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
