/** Finds out why a setting cannot be measured: a node would refuse it, or a trial would never end. */
import { problemSentence, type UsageProblem, usageError } from "../../src/cli/args/usage.ts";
import type { Language } from "../../src/i18n/language.ts";
import { translatorFor } from "../../src/i18n/messages.ts";
import { holderMarginMs, timingProblem } from "../../src/lib/raft/core/types.ts";
import { benchText } from "./messages.ts";
import type { BenchSetting } from "./setting.ts";

/** What each trial of a benchmark waits for: a leader, or also that leader's lease. */
export type TrialGoal = "leader" | "lease";

/** Each obstacle names only the flags that cause it, so the settings that share one get the same sentence. */
export function obstaclesOf(nodes: number, setting: BenchSetting | undefined, goal?: TrialGoal): UsageProblem[] {
  if (setting === undefined) return [];
  const { timing, leaseMs, conditions } = setting.cluster;
  const { heartbeatMs, electionTimeoutMinMs: minMs } = timing;
  const obstacles: UsageProblem[] = [];
  if (timingProblem(timing) === "heartbeatTooSlow")
    obstacles.push({ type: "heartbeatTooSlow", heartbeatMs, minMs, limitMs: Math.floor(minMs / 3) });
  if (goal === undefined || nodes === 1) return obstacles;
  if (conditions.loss === 1)
    obstacles.push(usageError(benchText("usage.allLost", { flags: flagsAmong(setting, ["loss"]) })).problem);
  // A lease runs from the sending of a heartbeat, and begins only when the responses have arrived.
  if (goal === "lease" && conditions.rttMs >= leaseMs - holderMarginMs(leaseMs)) {
    const flags = flagsAmong(setting, ["election-timeout", "lease", "rtt"]);
    obstacles.push(usageError(benchText("usage.noLease", { flags, leaseMs })).problem);
  }
  return obstacles;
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
