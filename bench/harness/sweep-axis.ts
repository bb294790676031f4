/** Places the settings of a sweep on the x axis of its chart. */
import { usedHeartbeatMs } from "../../src/lab/timing/conditions.ts";
import type { AxisTick } from "./axis.ts";
import { flagTextsOf, type SettingValues, type SweptFlag, withDefaults } from "./setting.ts";

export interface SweepAxis {
  xOf(setting: SettingValues): number;
  readonly ticks: readonly AxisTick[];
  /** False if the values have no order. They then stand at equal distances, which mean nothing. */
  readonly isOrdered: boolean;
}

export function sweepAxisOf(flag: SweptFlag, settings: readonly SettingValues[]): SweepAxis {
  const textOf = (setting: SettingValues): string =>
    flag === "heartbeat" ? String(amountOf(flag, setting)) : flagTextsOf(setting)[flag];
  const sorted = ascendingBy(flag, settings);
  const texts = [...new Set(sorted.map(textOf))];
  const isOrdered = flag !== "election-timeout" || !hasNestedTimeouts(settings);
  const xOf = (setting: SettingValues): number =>
    isOrdered ? amountOf(flag, setting) : texts.indexOf(textOf(setting));
  return { xOf, ticks: [...new Map(sorted.map((one) => [xOf(one), textOf(one)]))], isOrdered };
}

export const ascendingBy = (flag: SweptFlag, settings: readonly SettingValues[]): SettingValues[] =>
  settings.toSorted((a, b) => amountOf(flag, a) - amountOf(flag, b));

/** A range that lies inside another, as 200-400 does in 100-500, is neither the shorter nor the longer timeout. */
function hasNestedTimeouts(settings: readonly SettingValues[]): boolean {
  const timings = settings.map(withDefaults);
  return timings.some((outer) =>
    timings.some(
      (inner) =>
        outer.electionTimeoutMinMs < inner.electionTimeoutMinMs &&
        inner.electionTimeoutMaxMs < outer.electionTimeoutMaxMs,
    ),
  );
}

/** A range counts as its middle, and a heartbeat as the interval that was used. */
function amountOf(flag: SweptFlag, setting: SettingValues): number {
  const all = withDefaults(setting);
  const amounts = {
    "election-timeout": (all.electionTimeoutMinMs + all.electionTimeoutMaxMs) / 2,
    heartbeat: usedHeartbeatMs(all),
    nodes: all.nodes,
    rtt: all.rttMs,
    loss: all.loss,
    sync: all.syncMs,
  };
  return amounts[flag];
}
