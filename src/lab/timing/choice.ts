/** Chooses the election timeouts that are worth trying, and the settings to recommend. */
import { isDeepStrictEqual } from "node:util";
import { defaultLeaseMs } from "../../lib/node/options.ts";
import type { DurationRange } from "../../lib/platform/duration.ts";
import { DEFAULT_TIMING } from "../../lib/raft/core/types.ts";
import { type TimingConditions, type TimingSetting, usedHeartbeatMs } from "./conditions.ts";
import type { TimingResult } from "./measure.ts";
import { hardestQuorumRttMs } from "./site-plan.ts";

const { earlyStartStepMs: _, ...DEFAULTS } = DEFAULT_TIMING;
export const DEFAULT_SETTING: TimingSetting = { ...DEFAULTS, leaseMs: defaultLeaseMs(DEFAULTS.electionTimeoutMinMs) };

export const isSameSetting = (a: TimingSetting, b: TimingSetting): boolean => isDeepStrictEqual(a, b);

const TIMEOUTS_MS = [
  150,
  300,
  500,
  750,
  ...[1000, 10_000, 100_000].flatMap((ms) => [1, 1.5, 2, 3, 5, 7.5].map((times) => ms * times)),
];
const TIMEOUTS_TRIED = 5;
const TOO_SHORT_MS_MIN = 50;
/** Shorter heartbeats take long to simulate, and real timers do not keep them. */
const SHORT_HEARTBEAT_MS_MIN = 10;

/** Returns for how long a working node may leave another without an answer. */
export const silenceMsOf = ({ rttMs, jitterMs, syncMs, pauseMs }: TimingConditions): number =>
  Math.max(rttMs + 2 * jitterMs + pauseMs, syncMs);

/**
 * Returns a timeout that is too short, to show what that costs, and then those from the longest silence on. A timeout
 * below the round trip to a majority is left out, because it would show nothing.
 */
export function timeoutsToTry(conditions: TimingConditions): DurationRange[] {
  const { layout, rttMs } = conditions;
  const majorityRttMs = layout === undefined ? rttMs : hardestQuorumRttMs(layout);
  const silenceMs = silenceMsOf(conditions);
  const tooShortMs = TIMEOUTS_MS.findLast((ms) => ms <= silenceMs / 2) ?? TOO_SHORT_MS_MIN;
  const longEnough = TIMEOUTS_MS.filter((ms) => ms >= silenceMs).slice(0, TIMEOUTS_TRIED);
  return [tooShortMs, ...longEnough].filter((ms) => ms >= majorityRttMs).map((minMs) => ({ minMs, maxMs: 2 * minMs }));
}

/** The default lease already makes the leader send five heartbeats in one timeout. */
export function heartbeatsToTry({ minMs }: DurationRange): number[] {
  const usualMs = Math.max(1, Math.floor(minMs / 5));
  const shortMs = Math.floor(minMs / 10);
  return shortMs < SHORT_HEARTBEAT_MS_MIN ? [usualMs] : [usualMs, shortMs];
}

type Preference = (a: TimingSetting, b: TimingSetting) => number;

const byTimeout: Preference = (a, b) =>
  a.electionTimeoutMinMs + a.electionTimeoutMaxMs - (b.electionTimeoutMinMs + b.electionTimeoutMaxMs);

/** Of two heartbeats that the lease caps to the same interval, the one that is nearer to that interval wins. */
const byAskedHeartbeat: Preference = (a, b) => a.heartbeatMs - b.heartbeatMs;

const slackMs = (setting: TimingSetting): number => setting.leaseMs - usedHeartbeatMs(setting);

/** In a tie, the lease that survives the longest delay wins. */
const forLease: Preference = (a, b) => byTimeout(a, b) || slackMs(b) - slackMs(a) || byAskedHeartbeat(a, b);

/** In a tie, the fewest messages win. */
const forClients: Preference = (a, b) =>
  byTimeout(a, b) || usedHeartbeatMs(b) - usedHeartbeatMs(a) || b.leaseMs - a.leaseMs || byAskedHeartbeat(a, b);

const bestOf = (results: readonly TimingResult[], preference: Preference): TimingResult | null =>
  results.toSorted((a, b) => preference(a.setting, b.setting))[0] ?? null;

/** Returns the stable setting with the shortest mean timeout. It suits every program. */
export const recommendTiming = (results: readonly TimingResult[]): TimingResult | null =>
  bestOf(
    results.filter(({ isStable }) => isStable),
    forLease,
  );

/**
 * Returns the setting for a cluster that only serves clients. It gives up the leader's lease
 * only for a shorter timeout.
 */
export function recommendForClients(results: readonly TimingResult[]): TimingResult | null {
  const best = bestOf(
    results.filter(({ isStableForClients }) => isStableForClients),
    forClients,
  );
  const stable = recommendTiming(results);
  return best !== null && (stable === null || byTimeout(best.setting, stable.setting) < 0) ? best : stable;
}

/**
 * Measures the settings that can be recommended: for each use, the best ones first, until one is good enough. No later
 * one could win. Those of `always` are measured for both uses in any case.
 *
 * Those of `compared` are only shown, so their measurement ends once their lease has lapsed. Only such a setting can be
 * measured twice, which happens if it then turns out to be a candidate for clients.
 */
export async function searchSettings(
  settings: readonly TimingSetting[],
  { always, compared }: Readonly<Record<"always" | "compared", readonly TimingSetting[]>>,
  measure: (setting: TimingSetting, isForClients: boolean) => Promise<TimingResult>,
): Promise<void> {
  const begun: { readonly setting: TimingSetting; readonly result: Promise<TimingResult> }[] = [];
  const resultOf = (setting: TimingSetting, isForClients: boolean): Promise<TimingResult> => {
    const result = begun.find((one) => isSameSetting(one.setting, setting))?.result ?? measure(setting, isForClients);
    begun.push({ setting, result });
    return result;
  };
  const suitsClients = async (setting: TimingSetting): Promise<boolean | null> =>
    (await resultOf(setting, true)).isStableForClients ?? (await measure(setting, true)).isStableForClients;
  const search = async (): Promise<void> => {
    for (const setting of settings.toSorted(forClients)) if (await suitsClients(setting)) break;
    for (const setting of settings.toSorted(forLease)) if ((await resultOf(setting, false)).isStable) break;
  };
  await Promise.all([
    ...always.map((setting) => resultOf(setting, true)),
    ...compared.map((setting) => resultOf(setting, false)),
    search(),
  ]);
}
