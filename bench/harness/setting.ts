/**
 * The flags with which `failover`, `election` and `heartbeat` try a timing on a network, and the
 * values that they stand for.
 */
import { optionalFlag, required } from "../../src/cli/args/arguments.ts";
import { type Flag, sharedFlags } from "../../src/cli/args/flags.ts";
import { GivenValues } from "../../src/cli/args/given-values.ts";
import { UsageError } from "../../src/cli/args/usage.ts";
import {
  conditionFlags,
  parseTime,
  parseTimeouts,
  timingConditionsOf,
  timingFlag,
} from "../../src/cli/commands/timing/arguments.ts";
import { heartbeatCell, lossPercentOf } from "../../src/cli/commands/timing/report.ts";
import { roundTripsText, sitesText } from "../../src/cli/commands/timing/sites.ts";
import { DEFAULT_SETTING, heartbeatsToTry } from "../../src/lab/timing/choice.ts";
import {
  NO_CONDITIONS,
  type TimingConditions,
  type TimingSetting,
  usedHeartbeatMs,
} from "../../src/lab/timing/conditions.ts";
import { defaultLeaseMs } from "../../src/lib/node/options.ts";
import type { DurationRange } from "../../src/lib/platform/duration.ts";
import { DEFAULT_TIMING, type Timing } from "../../src/lib/raft/core/types.ts";
import { benchText } from "./messages.ts";

export interface BenchSetting {
  /** The flags as they were typed, which become part of the name of each case. */
  readonly flags: string;
  readonly cluster: { readonly timing: Timing; readonly leaseMs: number; readonly conditions: TimingConditions };
}

/** A size and a setting as plain values. Only `nodes` is present if no flag of a setting was typed. */
export interface SettingValues extends Partial<TimingSetting & TimingConditions> {
  readonly nodes: number;
  /** The interval at which heartbeats were sent. It is less than `heartbeatMs` if the lease caps it. */
  readonly usedHeartbeatMs?: number;
}

/** The flags that take lists, in the order of their columns. */
export const SWEPT_FLAGS = ["election-timeout", "heartbeat", "nodes", "rtt", "loss", "sync"] as const;
export type SweptFlag = (typeof SWEPT_FLAGS)[number];
export type FlagTexts = Readonly<Record<SweptFlag | "sites" | "lease" | "jitter" | "pause" | "pause-every", string>>;

export const isSweptFlag = (name: string): name is SweptFlag => SWEPT_FLAGS.some((flag) => flag === name);

export const SETTING_FLAGS: readonly Flag[] = [
  ...sharedFlags("election-timeout").map((flag) => ({ ...flag, allowed: benchText("allowed.timeouts") })),
  ...sharedFlags("heartbeat"),
  timingFlag("lease", "TIME", null, "lease"),
  ...conditionFlags(),
];

/**
 * Takes one value for each flag. Returns null if none of the flags is given. `obstaclesOf` checks whether the result
 * can be measured.
 * @throws UsageError
 */
export function benchSettingOf(values: ReadonlyMap<string, string>): BenchSetting | null {
  const typed = [...values].filter(([option]) => SETTING_FLAGS.some(({ name }) => name === option));
  if (typed.length === 0) return null;
  const given = new GivenValues(new Map(typed), SETTING_FLAGS, {});
  const timing = benchTimingOf(given);
  const parseLease = (text: string): number | null => {
    const ms = parseTime(text);
    return ms !== null && ms < timing.electionTimeoutMinMs ? ms : null;
  };
  const leaseMs = optionalFlag(given, "lease", parseLease) ?? defaultLeaseMs(timing.electionTimeoutMinMs);
  const flags = typed
    .map(([option, value]) => `--${option} ${value}`)
    .sort()
    .join(" ");
  return { flags, cluster: { timing, leaseMs, conditions: timingConditionsOf(given) } };
}

function benchTimingOf(given: GivenValues): Timing {
  const timeout = required(given, "election-timeout", parseTimeouts);
  const { minMs, maxMs } = timeout;
  if (minMs >= maxMs) throw new UsageError({ type: "timeoutsReversed", value: `${minMs}-${maxMs}` });
  const heartbeatMs = optionalFlag(given, "heartbeat", parseTime) ?? defaultHeartbeatMs(timeout);
  return { ...DEFAULT_TIMING, electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs, heartbeatMs };
}

/**
 * A timeout must cover three heartbeats. One that is too short for the usual heartbeat takes a fifth of its minimum.
 */
function defaultHeartbeatMs(timeout: DurationRange): number {
  const { heartbeatMs } = DEFAULT_SETTING;
  const [fifthMs = heartbeatMs] = heartbeatsToTry(timeout);
  return 3 * heartbeatMs <= timeout.minMs ? heartbeatMs : fifthMs;
}

/** Returns what a setting adds to the name of a case. */
export const settingSuffix = (setting: BenchSetting | undefined): string =>
  setting === undefined ? "" : `, ${setting.flags}`;

export function settingValuesOf(nodes: number, setting: BenchSetting | undefined): SettingValues {
  if (setting === undefined) return { nodes };
  const { leaseMs, conditions } = setting.cluster;
  const { electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs } = setting.cluster.timing;
  const timing = { electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs, leaseMs };
  return { nodes, ...timing, usedHeartbeatMs: usedHeartbeatMs(timing), ...conditions };
}

/** Fills in the default timing and an undisturbed network. */
export const withDefaults = (values: SettingValues): SettingValues & TimingSetting & TimingConditions => ({
  ...DEFAULT_SETTING,
  ...NO_CONDITIONS,
  ...values,
});

/** Returns the value that each flag really has, however it was typed. Times without a unit are in ms. */
export function flagTextsOf(values: SettingValues): FlagTexts {
  const all = withDefaults(values);
  return {
    "election-timeout": `${all.electionTimeoutMinMs}-${all.electionTimeoutMaxMs}`,
    heartbeat: heartbeatCell(all),
    lease: String(all.leaseMs),
    nodes: String(all.nodes),
    sites: all.layout ? sitesText(all.layout) : "-",
    rtt: all.layout ? roundTripsText(all.layout, "") : String(all.rttMs),
    jitter: String(all.jitterMs),
    loss: `${lossPercentOf(all)}%`,
    sync: String(all.syncMs),
    pause: String(all.pauseMs),
    "pause-every": `${all.pauseEveryMs / 1000}s`,
  };
}

/**
 * Returns the flags that all the settings have in common: the timing, the size, and those conditions
 * that are not the default.
 */
export function commonFlagsOf(settings: readonly SettingValues[]): string[] {
  const [first, ...others] = settings.map(flagTextsOf);
  if (first === undefined) return [];
  const usual = flagTextsOf({ nodes: 0 });
  const hasTiming = settings.some(({ leaseMs }) => leaseMs !== undefined);
  const timing = hasTiming ? ["election-timeout", "heartbeat", "lease"] : [];
  return (Object.keys(first) as (keyof FlagTexts)[])
    .filter((flag) => others.every((other) => other[flag] === first[flag]))
    .filter((flag) => timing.includes(flag) || first[flag] !== usual[flag])
    .map((flag) => `--${flag} ${first[flag]}`);
}

/**
 * Returns the flags whose values differ between the settings. The heartbeat may do so only
 * because it follows the timeout.
 */
export function differingFlagsOf(settings: readonly SettingValues[]): SweptFlag[] {
  const texts = settings.map(flagTextsOf);
  return SWEPT_FLAGS.filter((flag) => texts.some((one) => one[flag] !== texts[0]?.[flag]));
}
