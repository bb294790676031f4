/** Expands the lists of a command line into the settings that a sweep measures, and refuses those that cannot work. */
import { UsageError, usageError } from "../../src/cli/args/usage.ts";
import { toHalfWidth } from "../../src/lib/platform/full-width.ts";
import { leaseMarginMs } from "../../src/lib/raft/core/types.ts";
import { benchText } from "./messages.ts";
import {
  type BenchSetting,
  benchSettingOf,
  differingFlagsOf,
  type SettingValues,
  SWEPT_FLAGS,
  type SweptFlag,
  settingValuesOf,
} from "./setting.ts";

export const SWEEP_SETTINGS_MAX = 200;

/** One value of each list. */
export interface Combination {
  readonly nodes: number;
  /** Absent for the default timing on an undisturbed network. */
  readonly setting?: BenchSetting;
}

export interface SweepPlan {
  /** The flags that were given several values. */
  readonly varied: readonly SweptFlag[];
  /** The last flag of `varied` changes fastest. */
  readonly combinations: readonly Combination[];
}

export const valuesOfCombination = ({ nodes, setting }: Combination): SettingValues => settingValuesOf(nodes, setting);

/** Returns every combination of the typed values and `sizes`. Without a list, there is one. @throws UsageError */
export function sweepPlanOf(typed: ReadonlyMap<string, string>, sizes: readonly number[]): SweepPlan {
  const lists = new Map<SweptFlag, readonly string[]>();
  for (const flag of SWEPT_FLAGS) {
    const text = flag === "nodes" ? sizes.join(",") : typed.get(flag);
    if (text !== undefined) lists.set(flag, itemsOf(flag, text));
  }
  const count = [...lists.values()].reduce((product, items) => product * items.length, 1);
  if (count > SWEEP_SETTINGS_MAX)
    throw usageError(benchText("usage.tooManySettings", { count, max: SWEEP_SETTINGS_MAX }));

  let choices = [typed];
  for (const [flag, items] of lists)
    choices = choices.flatMap((choice) => items.map((item) => new Map(choice).set(flag, item)));
  // Values that are only spelled differently, such as 1s and 1000, are measured once.
  const distinct = new Map<string, Combination>();
  for (const combination of choices.map(combinationOf)) {
    const key = JSON.stringify(valuesOfCombination(combination));
    if (!distinct.has(key)) distinct.set(key, combination);
  }
  const combinations = [...distinct.values()];
  const differing = differingFlagsOf(combinations.map(valuesOfCombination));
  return { varied: differing.filter((flag) => (lists.get(flag)?.length ?? 0) > 1), combinations };
}

function itemsOf(option: SweptFlag, text: string): readonly string[] {
  const items = toHalfWidth(text)
    .split(",")
    .map((item) => item.trim());
  if (items.includes("")) throw new UsageError({ type: "badValue", option, value: text });
  return items.length === 1 ? [text] : items;
}

function combinationOf(choice: ReadonlyMap<string, string>): Combination {
  const nodes = Number(choice.get("nodes"));
  const setting = benchSettingOf(choice);
  return setting === null ? { nodes } : { nodes, setting };
}

/**
 * Refuses a setting with which a trial would wait in vain: for a leader, or with `needsLease` also for its lease.
 * @throws UsageError
 */
export function refuseImpossible({ nodes, setting }: Combination, needsLease: boolean): void {
  if (setting === undefined || nodes === 1) return;
  const { flags } = setting;
  const { leaseMs, conditions } = setting.cluster;
  if (conditions.loss === 1) throw usageError(benchText("usage.allLost", { flags }));
  // A lease runs from the sending of a heartbeat, and begins only when the responses have arrived.
  if (needsLease && conditions.rttMs >= leaseMs - leaseMarginMs(leaseMs))
    throw usageError(benchText("usage.noLease", { flags, leaseMs }));
}
