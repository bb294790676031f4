/** The flags with which `failover`, `election` and `heartbeat` try one timing on one network. */
import { optionalFlag, timingOf } from "../../src/cli/args/arguments.ts";
import { parseWaitMs } from "../../src/cli/args/duration.ts";
import { type Flag, sharedFlags } from "../../src/cli/args/flags.ts";
import { GivenValues } from "../../src/cli/args/given-values.ts";
import { conditionFlags, timingConditionsOf, timingFlag } from "../../src/cli/commands/timing/arguments.ts";
import type { TimingConditions } from "../../src/lab/timing/conditions.ts";
import { defaultLeaseMs } from "../../src/lib/node/options.ts";
import type { Timing } from "../../src/lib/raft/core/types.ts";

export interface BenchSetting {
  /** The flags as they were typed, which become part of the name of each case. */
  readonly flags: string;
  readonly cluster: { readonly timing: Timing; readonly leaseMs: number; readonly conditions: TimingConditions };
}

export const SETTING_FLAGS: readonly Flag[] = [
  ...conditionFlags(),
  ...sharedFlags("election-timeout", "heartbeat"),
  timingFlag("lease", "TIME", null, "lease"),
];

/** Returns null if none of the flags is given. @throws UsageError */
export function benchSettingOf(values: ReadonlyMap<string, string>): BenchSetting | null {
  const typed = [...values].filter(([option]) => SETTING_FLAGS.some(({ name }) => name === option));
  if (typed.length === 0) return null;
  const given = new GivenValues(new Map(typed), SETTING_FLAGS, {});
  const timing = timingOf(given);
  const parseLease = (text: string): number | null => {
    const ms = parseWaitMs(text);
    return ms !== null && ms < timing.electionTimeoutMinMs ? ms : null;
  };
  const leaseMs = optionalFlag(given, "lease", parseLease) ?? defaultLeaseMs(timing.electionTimeoutMinMs);
  const flags = typed
    .map(([option, value]) => `--${option} ${value}`)
    .sort()
    .join(" ");
  return { flags, cluster: { timing, leaseMs, conditions: timingConditionsOf(given) } };
}

/** Returns what a setting adds to the name of a case. */
export const settingSuffix = (setting: BenchSetting | undefined): string =>
  setting === undefined ? "" : `, ${setting.flags}`;
