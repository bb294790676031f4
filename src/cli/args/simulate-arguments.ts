/**
 * Parses the options of the simulator's commands. These commands have their own option names and limits, so they use
 * Node's strict `parseArgs` instead of the table in flags.ts. A rejected value is reported with the allowed values.
 */

import { type ParseArgsConfig, parseArgs } from "node:util";
import { environmentLanguage, LANGUAGES, type Language } from "../../i18n/language.ts";
import { parseLanguageTag } from "../../i18n/language-tag.ts";
import type { Translate } from "../../i18n/messages.ts";
import { reasonOf } from "../../lib/errors.ts";
import { parseDurationMs } from "../../lib/platform/duration.ts";
import { type Invocation, plainArguments } from "./arguments.ts";
import { isShortVersionOption } from "./command-line.ts";
import type { EnvVars } from "./env-vars.ts";
import { COMMON_FLAGS, type Flag, switchFlag, valueFlag } from "./flags.ts";
import { GivenValues } from "./given-values.ts";
import { problemSentence, UsageError, type UsageProblem } from "./usage.ts";

/** The name of the simulator's commands in a checkout. */
export const SIMULATE_PROGRAM = "npm run simulate --";

/** Returns how the user of `program` calls the simulator. An installed package has `graft`, but no npm scripts. */
export const simulatorBeside = (program: string): string =>
  program.startsWith("graft ") ? "graft simulate" : SIMULATE_PROGRAM;

/** The options of all of the simulator's commands, because the arguments decide which command runs. */
export const SIMULATE_FLAGS: readonly Flag[] = [
  ...["seeds", "seed", "nodes", "threads", "depth", "states"].map((name) => valueFlag(name, "N")),
  ...["minutes", "fault-ms"].map((name) => valueFlag(name, "TIME")),
  ...["trace", "replay", "scenario"].map((name) => valueFlag(name, "FILE")),
  valueFlag("faults", "PROFILE"),
  valueFlag("skip", "RANGES"),
  ...["no-shrink", "model", "sum", "mutants"].map((name) => switchFlag(name)),
  ...COMMON_FLAGS,
];

/** Converts the full-width characters of option names, and of values that are syntax. */
export const plainSimulateArguments = (args: readonly string[]): string[] => plainArguments(args, SIMULATE_FLAGS);

/** Returns the error for a wrong option. Its message is built once the language is known. */
export const optionError = (describe: (translate: Translate) => string): UsageError =>
  new UsageError({ type: "other", describe });

/** The simulator reports wrong usage as one bare line on stderr. */
export const describeSimulatorMisuse = (
  translate: Translate,
  problem: UsageProblem,
): { text: string; json: string } => ({
  text: problemSentence(translate, problem),
  json: "",
});

/** `--version` takes precedence over every other option of the simulator. */
export const hasVersionOption = (args: readonly string[]): boolean =>
  args.includes("--version") || isShortVersionOption(args[0]);

const COMMON_OPTIONS = {
  json: { type: "boolean" },
  lang: { type: "string" },
  help: { type: "boolean", short: "h" },
} as const;

type Options = NonNullable<ParseArgsConfig["options"]>;

export type OptionValues<Own extends Options> = {
  readonly [Name in keyof Own]?: Own[Name]["type"] extends "string" ? string : boolean;
};

/** Returns a parser for the command's own options and the common ones. `settingsOf` throws for a wrong value. */
export function simulatorParser<const Own extends Options, Settings>(
  syntax: { readonly options: Own; readonly allowPositionals?: boolean },
  settingsOf: (values: OptionValues<Own>, positionals: readonly string[]) => Settings,
): (args: readonly string[], env: EnvVars) => Invocation<Settings> {
  return (typed, env) => {
    const args = plainSimulateArguments(typed);
    if (hasVersionOption(args)) return { type: "version" };
    let language = parseLanguageTag(env.GRAFT_LANG ?? "") ?? environmentLanguage(env);
    const variables = new Map<string, string>();
    try {
      const options = { ...syntax.options, ...COMMON_OPTIONS };
      const config: ParseArgsConfig = { ...syntax, args, options };
      const { values, positionals } = parseArgs(config);
      if (typeof values.lang === "string") language = languageOf(values.lang);
      if (values.help === true) return { type: "help", language };
      addVariables(values, options, env, variables);
      if (typeof values.lang === "string") languageOf(values.lang);
      const settings = settingsOf(values as OptionValues<Own>, positionals);
      return { type: "run", language, json: values.json === true, settings };
    } catch (error) {
      const { problem } = error instanceof UsageError ? error : optionError(() => reasonOf(error));
      // A message about an option begins with the option's name.
      const describe = (translate: Translate): string =>
        problemSentence(translate, problem).replace(/^--([a-z-]+)/, (flag, option) => variables.get(option) ?? flag);
      return { type: "misused", language, json: false, problem: { type: "other", describe } };
    }
  };
}

/** Completes `values` from the environment, and records the variable of each option that it adds. */
function addVariables(
  values: Record<string, unknown>,
  options: Options,
  env: EnvVars,
  variables: Map<string, string>,
): void {
  const flags = Object.entries(options)
    .filter(([name]) => values[name] === undefined)
    .map(([name, { type }]) => (type === "string" ? valueFlag(name, "TEXT") : switchFlag(name)));
  const given = new GivenValues(new Map(), flags, env);
  for (const { name, value } of flags) {
    const variable = given.variable(name);
    if (variable === null) continue;
    variables.set(name, variable);
    values[name] = value === null ? true : given.get(name);
  }
}

export function languageOf(value: string): Language {
  const language = parseLanguageTag(value);
  if (language !== null) return language;
  throw optionError((translate) =>
    translate("simulate.notOneOf", { option: "lang", value, allowed: LANGUAGES.join(", ") }),
  );
}

export function wholeNumberOption(option: string, value: string, min: number, max: number): number {
  const number = Number(value);
  if (/^\d+$/.test(value) && number >= min && number <= max) return number;
  throw optionError((translate) => translate("simulate.notWholeNumber", { option, value, min, max }));
}

const BARE_UNIT_MS = { ms: 1, m: 60_000 } as const;

/** Parses a duration to whole milliseconds. A number without a unit is in `unit`, and so is `max`. */
export function durationOption(
  option: string,
  text: string,
  unit: keyof typeof BARE_UNIT_MS,
  minMs: number,
  max: number,
): number {
  const ms = Math.round(parseDurationMs(text, BARE_UNIT_MS[unit]) ?? Number.NaN);
  if (ms >= minMs && ms <= max * BARE_UNIT_MS[unit]) return ms;
  const values = { option, value: text, min: `${minMs}ms`, max: `${max}${unit}` };
  throw optionError((translate) => translate(`simulate.notDuration.${unit}`, values));
}
