/**
 * The options of the simulator's commands, which have their own limits and messages. A rejected value is reported with the
 * allowed values.
 */

import { LANGUAGES } from "../../i18n/language.ts";
import type { Translate } from "../../i18n/messages.ts";
import { reasonOf } from "../../lib/errors.ts";
import { parseDurationMs } from "../../lib/platform/duration.ts";
import { type Invocation, parseCommandLine, plainArguments } from "./arguments.ts";
import { isShortVersionOption } from "./command-line.ts";
import type { EnvVars } from "./env-vars.ts";
import { COMMON_FLAGS, type Flag, switchFlag, valueFlag } from "./flags.ts";
import type { GivenValues } from "./given-values.ts";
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
  ...["trace", "replay", "scenario", "app", "picture"].map((name) => valueFlag(name, "FILE")),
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
  text: simulatorSentence(translate, problem),
  json: "",
});

/** `--version` takes precedence over every other option of the simulator. */
export const hasVersionOption = (args: readonly string[]): boolean =>
  args.includes("--version") || isShortVersionOption(args[0]);

type Options = Readonly<Record<string, { readonly type: "string" | "boolean" }>>;

export type OptionValues<Own extends Options> = {
  readonly [Name in keyof Own]?: Own[Name]["type"] extends "string" ? string : boolean;
};

/** Returns a parser for the command's own options and the common ones. `settingsOf` throws for a wrong value. */
export function simulatorParser<const Own extends Options, Settings>(
  syntax: { readonly options: Own; readonly allowPositionals?: boolean },
  settingsOf: (values: OptionValues<Own>, positionals: readonly string[]) => Settings,
): (args: readonly string[], env: EnvVars) => Invocation<Settings> {
  const own = Object.entries(syntax.options).map(
    ([name, { type }]): Flag =>
      type === "boolean" ? switchFlag(name) : { ...valueFlag(name, placeholderOf(name)), acceptsEmpty: true },
  );
  return (args, env) => {
    if (hasVersionOption(plainSimulateArguments(args))) return { type: "version" };
    const positionals: string[] = [];
    const onPositional = syntax.allowPositionals === true ? (text: string) => void positionals.push(text) : undefined;
    const settingsFrom = (given: GivenValues): Settings => {
      const values = own.flatMap(({ name, value }) =>
        given.has(name) ? [[name, value === null || given.get(name)]] : [],
      );
      try {
        return settingsOf(Object.fromEntries(values), positionals);
      } catch (error) {
        const { problem } = error instanceof UsageError ? error : optionError(() => reasonOf(error));
        // A message about an option begins with the option's name.
        throw optionError((translate) =>
          problemSentence(translate, problem).replace(/^--([a-z-]+)/, (flag, name) => given.variable(name) ?? flag),
        );
      }
    };
    return parseCommandLine(args, env, [...own, ...COMMON_FLAGS], settingsFrom, onPositional);
  };
}

const placeholderOf = (option: string): string => SIMULATE_FLAGS.find(({ name }) => name === option)?.value ?? "TEXT";

function simulatorSentence(translate: Translate, problem: UsageProblem): string {
  if (problem.type === "missingValue")
    return translate("usage.missingValue", { option: `--${problem.option}`, allowed: placeholderOf(problem.option) });
  if (problem.type !== "badValue") return problemSentence(translate, problem);
  // `--lang` is the only value that the shared parser checks.
  const { option, value, variable = `--${option}` } = problem;
  return translate("simulate.notOneOf", { option, value, allowed: LANGUAGES.join(", ") }).replace(
    `--${option}`,
    variable,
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
