/**
 * The flags that describe a network and a timing. `graft timing` shares them with the benchmarks that try one setting.
 */
import type { TIMING_EN } from "../../../i18n/en/timing.ts";
import { nodeSitesOf, type SiteLayout, siteNamesOf } from "../../../lab/faults/sites.ts";
import { heartbeatsToTry, timeoutsToTry } from "../../../lab/timing/choice.ts";
import type { TimingConditions, TimingSetting } from "../../../lab/timing/conditions.ts";
import { longestRttMs, MEASURED_SITES_MIN } from "../../../lab/timing/site-plan.ts";
import { defaultLeaseMs } from "../../../lib/node/options.ts";
import { type DurationRange, parseDurationMs } from "../../../lib/platform/duration.ts";
import { toHalfWidth } from "../../../lib/platform/full-width.ts";
import { WAIT_MS_MAX } from "../../../lib/raft/core/types.ts";
import { type GivenValues, optionalFlag, required } from "../../args/arguments.ts";
import { durationWithin, parseTimeoutRange, parseWaitMs } from "../../args/duration.ts";
import { type Flag, valueFlag } from "../../args/flags.ts";
import { sitesOf } from "../../args/site-flags.ts";
import { UsageError, usageError } from "../../args/usage.ts";
import { timingText } from "./text.ts";

type After<Prefix extends string, Key = keyof typeof TIMING_EN> = Key extends `${Prefix}.${infer Name}` ? Name : never;

export const CONDITION_MS_MAX = 10_000;
/** The most values in a list of timeouts, heartbeats or leases. */
export const TIMING_LIST_MAX = 10;
export const TIMING_NODES = { min: 3, max: 9, byDefault: 3 };

/** These flags have no variables, because GRAFT_HEARTBEAT and its like configure real nodes. */
export const timingFlag = (
  name: After<"help">,
  value: string,
  byDefault: string | null,
  allowed: After<"allowed">,
): Flag =>
  valueFlag(name, value, byDefault, {
    help: timingText(`help.${name}`),
    allowed: timingText(`allowed.${allowed}`),
    variable: null,
  });

/** `defaults` replace those of a perfect network. */
export const conditionFlags = (defaults: { readonly rtt?: string; readonly pause?: string } = {}): Flag[] => [
  timingFlag("rtt", "TIME", defaults.rtt ?? "0ms", "rtt"),
  timingFlag("sites", "SITE=N,...", null, "sites"),
  timingFlag("jitter", "TIME", "0ms", "delay"),
  timingFlag("loss", "PERCENT", "0%", "loss"),
  timingFlag("sync", "TIME", "0ms", "delay"),
  timingFlag("pause", "TIME", defaults.pause ?? "0ms", "delay"),
  timingFlag("pause-every", "TIME", "1m", "interval"),
];

/** A fraction without a unit is in milliseconds, as a whole number is. People copy such numbers from `ping`. */
const withUnit = (text: string): string => toHalfWidth(text).replace(/^\d+\.\d+$/, "$&ms");

/** Parses a heartbeat, a lease or a timeout to whole milliseconds. */
export const parseTime = (text: string): number | null => parseWaitMs(withUnit(text));

function parseDelay(text: string): number | null {
  const ms = parseDurationMs(withUnit(text), 1);
  return ms !== null && ms <= CONDITION_MS_MAX ? ms : null;
}

function parseLoss(text: string): number | null {
  const percent = Number(/^(\d+(?:\.\d+)?)%$/.exec(text === "0" ? "0%" : toHalfWidth(text))?.[1]);
  return percent <= 100 ? percent / 100 : null;
}

/** Returns null without `--sites`. @throws UsageError */
export function measuredSitesOf(given: GivenValues): SiteLayout | null {
  const layout = sitesOf(given, "nodes");
  if (layout !== null && siteNamesOf(layout).length < MEASURED_SITES_MIN) throw usageError(timingText("sites.tooFew"));
  return layout;
}

/** Returns the number of nodes in the sites. @throws UsageError */
export function sizeOfSites(layout: SiteLayout, { min, max }: Readonly<Record<"min" | "max", number>>): number {
  const { size } = nodeSitesOf(layout);
  if (size < min || size > max) throw usageError(timingText("sites.size", { size, min, max }));
  return size;
}

export function timingConditionsOf(given: GivenValues): TimingConditions {
  const layout = measuredSitesOf(given);
  return {
    ...(layout === null ? { rttMs: required(given, "rtt", parseDelay) } : { layout, rttMs: longestRttMs(layout) }),
    jitterMs: required(given, "jitter", parseDelay),
    loss: required(given, "loss", parseLoss),
    syncMs: required(given, "sync", parseDelay),
    pauseMs: Math.ceil(required(given, "pause", parseDelay)),
    pauseEveryMs: required(given, "pause-every", durationWithin(1000, WAIT_MS_MAX)),
  };
}

const listOf =
  <Item>(parse: (text: string) => Item | null) =>
  (text: string): Item[] | null => {
    const items = [...new Set(toHalfWidth(text).split(","))].map((item) => parse(item.trim()));
    return items.length <= TIMING_LIST_MAX && items.every((item) => item !== null) ? items : null;
  };

/** Parses a range of election timeouts. A single time stands for the range up to twice as much, as in etcd. */
export function parseTimeouts(text: string): DurationRange | null {
  const ms = parseTime(text);
  return parseTimeoutRange(ms === null ? text : `${ms}-${2 * ms}`);
}

function parseOrderedTimeouts(text: string): DurationRange | null {
  const range = parseTimeouts(text);
  return range !== null && range.minMs < range.maxMs ? range : null;
}

/**
 * Returns every combination of the timeouts, heartbeats and leases that a node would accept.
 * @throws UsageError if a given value is part of no such combination
 */
export function settingsToTry(given: GivenValues, conditions: TimingConditions): TimingSetting[] {
  const timeouts = optionalFlag(given, "election-timeout", listOf(parseOrderedTimeouts));
  const heartbeats = optionalFlag(given, "heartbeat", listOf(parseTime));
  const leases = optionalFlag(given, "lease", listOf(parseTime));
  const combinations = ({ minMs, maxMs }: DurationRange): TimingSetting[] =>
    (heartbeats ?? heartbeatsToTry({ minMs, maxMs }))
      .flatMap((heartbeatMs) => (leases ?? [defaultLeaseMs(minMs)]).map((leaseMs) => ({ heartbeatMs, leaseMs })))
      .filter(({ heartbeatMs, leaseMs }) => 3 * heartbeatMs <= minMs && leaseMs < minMs)
      .map((rest) => ({ electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs, ...rest }));
  const ranges = timeouts ?? timeoutsToTry(conditions);
  const longestMs = Math.max(...ranges.map(({ minMs }) => minMs));
  const unused = {
    heartbeat: heartbeats?.find((ms) => 3 * ms > longestMs),
    lease: leases?.find((ms) => ms >= longestMs),
    "election-timeout": timeouts?.find((range) => combinations(range).length === 0)?.minMs,
  };
  for (const [option, ms] of Object.entries(unused))
    if (ms !== undefined) throw new UsageError({ type: "badValue", option, value: `${ms}ms` });
  return ranges.flatMap(combinations);
}
