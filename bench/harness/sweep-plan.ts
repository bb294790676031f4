/**
 * Expands the lists of a command line into the settings that a sweep measures, and sets aside those that cannot work.
 */
import { namesPairs } from "../../src/cli/args/flags.ts";
import { UsageError, type UsageProblem, usageError } from "../../src/cli/args/usage.ts";
import { toHalfWidth } from "../../src/lib/platform/full-width.ts";
import { benchText } from "./messages.ts";
import { type ObstacleText, obstaclesOf, obstacleText, type TrialGoal } from "./obstacles.ts";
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
  /** The combinations that cannot be measured. */
  readonly skipped: readonly SkippedSetting[];
}

export interface SkippedSetting {
  readonly setting: SettingValues;
  readonly reason: ObstacleText;
  /** True if a node accepts the setting, but the cluster could not keep a leader with it. */
  readonly isLeaderless: boolean;
}

/** A combination with the texts that it was made from, and the reasons why it cannot be measured. */
interface CheckedChoice {
  readonly texts: ReadonlyMap<string, string>;
  readonly combination: Combination;
  readonly obstacles: readonly UsageProblem[];
}

export const valuesOfCombination = ({ nodes, setting }: Combination): SettingValues => settingValuesOf(nodes, setting);

/**
 * Returns every combination of the typed values and `sizes`. Without a list, there is one.
 * @throws UsageError if a value is malformed, or is part of no combination that can be measured
 */
export function sweepPlanOf(typed: ReadonlyMap<string, string>, sizes: readonly number[], goal?: TrialGoal): SweepPlan {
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
  const checked = choices.map((texts) => checkChoice(texts, goal));
  for (const [flag, items] of lists)
    for (const item of items) refuseUnusable(checked.filter(({ texts }) => texts.get(flag) === item));

  const combinations: Combination[] = [];
  const skipped: SkippedSetting[] = [];
  for (const { combination, obstacles } of distinct(checked)) {
    const [obstacle] = obstacles;
    const isLeaderless = !obstacles.some(({ type }) => type === "heartbeatTooSlow");
    if (obstacle === undefined) combinations.push(combination);
    else skipped.push({ setting: valuesOfCombination(combination), reason: obstacleText(obstacle), isLeaderless });
  }
  const differing = differingFlagsOf(combinations.map(valuesOfCombination));
  return { varied: differing.filter((flag) => (lists.get(flag)?.length ?? 0) > 1), combinations, skipped };
}

function itemsOf(option: SweptFlag, text: string): readonly string[] {
  // The round trips of pairs of sites describe one network.
  if (option === "rtt" && namesPairs(text)) return [text];
  const items = toHalfWidth(text)
    .split(",")
    .map((item) => item.trim());
  if (items.includes("")) throw new UsageError({ type: "badValue", option, value: text });
  return items.length === 1 ? [text] : items;
}

function checkChoice(texts: ReadonlyMap<string, string>, goal: TrialGoal | undefined): CheckedChoice {
  const nodes = Number(texts.get("nodes"));
  const setting = benchSettingOf(texts);
  const combination: Combination = setting === null ? { nodes } : { nodes, setting };
  return { texts, combination, obstacles: obstaclesOf(nodes, combination.setting, goal) };
}

/**
 * Takes the choices that have one value in common, and refuses that value if all of them have an obstacle. The choice
 * with the fewest obstacles gives the reason, because the others also have obstacles that this value does not cause.
 */
function refuseUnusable(choices: readonly CheckedChoice[]): void {
  const [best] = choices.toSorted((a, b) => a.obstacles.length - b.obstacles.length);
  const obstacle = best?.obstacles[0];
  if (obstacle !== undefined) throw new UsageError(obstacle);
}

/** Values that are only spelled differently, such as 1s and 1000, are measured once. */
function distinct(choices: readonly CheckedChoice[]): CheckedChoice[] {
  const byValues = new Map<string, CheckedChoice>();
  for (const choice of choices) {
    const key = JSON.stringify(valuesOfCombination(choice.combination));
    if (!byValues.has(key)) byValues.set(key, choice);
  }
  return [...byValues.values()];
}
