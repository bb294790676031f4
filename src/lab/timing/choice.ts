/** Chooses the election timeouts that are worth trying, and the setting to recommend. */
import { isDeepStrictEqual } from "node:util";
import { defaultLeaseMs } from "../../lib/node/options.ts";
import type { DurationRange } from "../../lib/platform/duration.ts";
import { DEFAULT_TIMING } from "../../lib/raft/core/types.ts";
import type { TimingConditions, TimingSetting } from "./conditions.ts";
import type { TimingResult } from "./measure.ts";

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

/** Returns a timeout that is too short, to show what that costs, and then those from the longest silence on. */
export function timeoutsToTry({ rttMs, jitterMs, syncMs, pauseMs }: TimingConditions): DurationRange[] {
  const silenceMs = Math.max(rttMs + 2 * jitterMs + pauseMs, syncMs);
  const tooShortMs = TIMEOUTS_MS.findLast((ms) => ms <= silenceMs / 2) ?? TOO_SHORT_MS_MIN;
  const longEnough = TIMEOUTS_MS.filter((ms) => ms >= silenceMs).slice(0, TIMEOUTS_TRIED);
  return [tooShortMs, ...longEnough].map((minMs) => ({ minMs, maxMs: 2 * minMs }));
}

/** The default lease already makes the leader send five heartbeats in one timeout. */
export function heartbeatsToTry({ minMs }: DurationRange): number[] {
  const [usualMs, shortMs] = [Math.max(1, Math.floor(minMs / 5)), Math.floor(minMs / 10)];
  return shortMs < SHORT_HEARTBEAT_MS_MIN ? [usualMs] : [usualMs, shortMs];
}

/** Returns the stable setting with the shortest mean timeout. In a tie, the lease that survives the longest delay wins. */
export function recommendTiming(results: readonly TimingResult[]): TimingResult | null {
  const timeoutMs = ({ setting }: TimingResult): number =>
    (setting.electionTimeoutMinMs + setting.electionTimeoutMaxMs) / 2;
  const marginMs = ({ setting }: TimingResult): number => setting.leaseMs - setting.heartbeatMs;
  const stable = results.filter(({ isStable }) => isStable);
  return stable.sort((a, b) => timeoutMs(a) - timeoutMs(b) || marginMs(b) - marginMs(a))[0] ?? null;
}
