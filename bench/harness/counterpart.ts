/**
 * Finds what to compare between two runs that may have had different flags: the flags that differ, and
 * the earlier twin of a case.
 */
import type { Recorded } from "./record.ts";
import type { EarlierResult } from "./result-file.ts";
import { type FlagTexts, flagTextsOf, type SettingValues } from "./setting.ts";

export interface FlagChange {
  readonly flag: string;
  readonly before: string;
  readonly now: string;
}

/** The options besides those of a setting that affect the figures. */
const OTHER_FLAGS = {
  valueBytes: "value-bytes",
  seconds: "seconds",
} as const;

export function changedFlags(now: EarlierResult, earlier: EarlierResult): FlagChange[] {
  const flagsNow = flagsOfRun(now);
  const flagsBefore = flagsOfRun(earlier);
  return [...flagsNow].flatMap(([flag, value]) => {
    const before = flagsBefore.get(flag) ?? value;
    return before === value ? [] : [{ flag, before, now: value }];
  });
}

/** An earlier version may not have recorded every option. */
function flagsOfRun({ options, settings }: EarlierResult): Map<string, string> {
  const flags = new Map<string, string>();
  const texts = settings.map(flagTextsOf);
  for (const flag of Object.keys(texts[0] ?? {}) as (keyof FlagTexts)[])
    flags.set(flag, [...new Set(texts.map((one) => one[flag]))].join(","));
  if (options.broker !== undefined) flags.set("broker", String(options.broker));
  flags.set("simulated", options.simulated === true ? "on" : "off");
  for (const [option, flag] of Object.entries(OTHER_FLAGS)) {
    const value = options[option as keyof typeof OTHER_FLAGS];
    if (value !== undefined) flags.set(flag, String(value));
  }
  return flags;
}

/**
 * Returns the case of the earlier run that measures the same as `one`, if there is exactly one. Its name may hold other
 * flags. If the earlier run varied a flag, only the case with the same value of that flag qualifies.
 */
export function counterpartOf(one: Recorded, now: EarlierResult, earlier: EarlierResult): Recorded | undefined {
  const alike = earlier.cases.filter(({ unit }) => unit === one.unit);
  const namesake = alike.find(({ name }) => name === one.name);
  if (namesake !== undefined) return namesake;
  const measurement = measurementOf(one.name, earlier);
  const own = one.setting ?? now.settings[0];
  const isSameWhereVaried = (other: SettingValues | undefined): boolean =>
    other === undefined ||
    (own !== undefined && earlier.varied.every((flag) => flagTextsOf(other)[flag] === flagTextsOf(own)[flag]));
  const found = alike.filter(
    ({ name, setting }) => measurementOf(name, earlier) === measurement && isSameWhereVaried(setting),
  );
  return found.length === 1 ? found[0] : undefined;
}

/**
 * Removes the flags and the host's number of cores from the name of a case. If `commit` or `scale` measured a list of
 * sizes, the size stays.
 */
function measurementOf(name: string, { bench, options, varied }: EarlierResult): string {
  const isList = (option: unknown): boolean => Array.isArray(option) && option.length > 1;
  // With flags, `election` restarts the nodes of one process, which cannot be compared with its cold start.
  const withoutFlags = name.replace(/, --.*?(?=: |$)/, bench === "election" ? ", restart" : "");
  const patterns = [
    /, (embedded|nats-server|simulated)(?=[,:]|$)/,
    /\d+ (?=cores busy)/,
    ...(isList(options.nodes) && varied.length === 0 ? [] : [/(, )?\b\d+ nodes/]),
    ...(isList(options.valueBytes) ? [] : [/, \d+ B\b/]),
  ];
  return patterns.reduce((rest, pattern) => rest.replace(pattern, ""), withoutFlags);
}
