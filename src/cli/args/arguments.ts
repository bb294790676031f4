/**
 * The command-line parser that the commands and the benchmarks share. The settings that it returns are valid and
 * complete, so a bad argument ends a command before anything is started.
 *
 * Node's `parseArgs` only splits the arguments into tokens. Its strict mode is off, because its errors are English text
 * and ours must be translatable. `--help`, and then `--version`, take precedence over any mistake. If an option is
 * repeated, the last value is used, except where `repeatedValue` joins them.
 */
import { parseArgs } from "node:util";
import { environmentLanguage, type Language } from "../../i18n/language.ts";
import { parseLanguageTag } from "../../i18n/language-tag.ts";
import { translatorFor } from "../../i18n/messages.ts";
import { suggest } from "../../i18n/suggest.ts";
import { withoutCredentials } from "../../lib/given-value.ts";
import { DEFAULT_TIMING, type Timing, timingProblem } from "../../lib/raft/core/types.ts";
import { isShortVersionOption, normalizeArguments } from "./command-line.ts";
import { parseTimeoutRange, parseWaitMs, parseWholeNumber } from "./duration.ts";
import type { EnvVars } from "./env-vars.ts";
import { FLAGS, type Flag, namesPairs, optionKindOf, switchFlag } from "./flags.ts";
import { GivenValues, isSwitchedOn } from "./given-values.ts";
import { parseNatsUrls } from "./nats-url.ts";
import { typed as shownArgument, UsageError, type UsageProblem, usageError } from "./usage.ts";

export type { GivenValues };

export type Invocation<S> =
  | {
      readonly type: "run";
      readonly language: Language;
      readonly json: boolean;
      readonly settings: S;
    }
  | { readonly type: "help"; readonly language: Language }
  | { readonly type: "version"; readonly language: Language }
  | {
      readonly type: "misused";
      readonly language: Language;
      readonly json: boolean;
      readonly problem: UsageProblem;
    };

/**
 * Parses arguments against a table of flags.
 *
 * @param settingsOf Builds the settings, or throws a `UsageError`. Its `every` returns all values of a repeated option,
 * in order.
 * @param onPositional Receives each argument that is not an option, and may throw a `UsageError`.
 * @param commands The subcommands that the first positional argument may name.
 */
export function parseCommandLine<S>(
  typed: readonly string[],
  env: EnvVars,
  flags: readonly Flag[],
  settingsOf: (given: GivenValues, env: EnvVars, every: (option: string) => readonly string[]) => S,
  onPositional: (positional: string) => void = rejectPositional,
  commands: readonly string[] = [],
): Invocation<S> {
  const args = plainArguments(typed, flags, commands);
  const tokens = tokenize(args, flags);
  const language = languageOf(tokens, env);
  if (isGiven(tokens, "help") || hasShortHelpOption(tokens, args)) return { type: "help", language };
  if (isGiven(tokens, "version") || hasShortVersionOption(tokens, args)) return { type: "version", language };
  const json = isGiven(tokens, "json") || isSwitchedOn(switchFlag("json"), env);
  try {
    const given = new GivenValues(typedValues(args, flags, onPositional), flags, env);
    optionalFlag(given, "lang", parseLanguageTag);
    const every = (option: string): string[] => valuesOf(tokens, option);
    return { type: "run", language, json: given.has("json"), settings: settingsOf(given, env, every) };
  } catch (error) {
    if (error instanceof UsageError) return { type: "misused", language, json, problem: error.problem };
    throw error;
  }
}

/** Converts the full-width characters of option names, commands and values that are syntax. */
export const plainArguments = (
  args: readonly string[],
  flags: readonly Flag[],
  commands: readonly string[] = [],
): string[] =>
  normalizeArguments(args, { options: new Map(flags.map((flag) => [flag.name, optionKindOf(flag)])), commands });

/** Returns the position of the first argument that is neither an option nor an option's value, or -1. */
export const firstPositional = (args: readonly string[], flags: readonly Flag[]): number =>
  tokenize(args, flags).find(({ kind }) => kind === "positional")?.index ?? -1;

const parserOptions = (flags: readonly Flag[]) =>
  Object.fromEntries(
    flags.map(({ name, value }) => [name, { type: value === null ? ("boolean" as const) : ("string" as const) }]),
  );

const tokenize = (args: readonly string[], flags: readonly Flag[]) =>
  parseArgs({ args: [...args], options: parserOptions(flags), strict: false, tokens: true }).tokens;

type Token = ReturnType<typeof tokenize>[number];
type OptionToken = Extract<Token, { kind: "option" }>;

/** Returns the option that `parseArgs` mistook for a value, such as `--json` in `--size --json`. */
const swallowedOption = (token: OptionToken): string | null =>
  token.inlineValue === false && token.value.startsWith("--") ? token.value : null;

/**
 * Swallowed options count too, so that `--size --help` prints the help and `--size --json` reports its error as JSON.
 */
const isGiven = (tokens: readonly Token[], name: string): boolean =>
  tokens.some((token) => token.kind === "option" && (token.name === name || swallowedOption(token) === `--${name}`));

/** Compares the whole argument, because `parseArgs` splits `-1h` into `-1` and `-h`. */
const hasShortHelpOption = (tokens: readonly Token[], args: readonly string[]): boolean =>
  tokens.some(({ kind, index }) => kind === "option" && args[index] === "-h");

/**
 * Next to a command, `-v` may be meant as a value, as in `put flag -v`. Printing the version would hide
 * that nothing was written.
 */
const hasShortVersionOption = (tokens: readonly Token[], args: readonly string[]): boolean =>
  tokens.every(({ kind }) => kind === "option") && tokens.some(({ index }) => isShortVersionOption(args[index]));

const valuesOf = (tokens: readonly Token[], option: string): string[] =>
  tokens.flatMap((token) => (token.kind === "option" && token.name === option ? [token.value ?? ""] : []));

/** Returns the last valid `--lang`, so that even an error about a later `--lang` is printed in that language. */
const languageOf = (tokens: readonly Token[], env: EnvVars): Language =>
  [env.GRAFT_LANG?.trim() ?? "", ...valuesOf(tokens, "lang")]
    .map(parseLanguageTag)
    .findLast((language) => language !== null) ?? environmentLanguage(env);

function rejectPositional(value: string): never {
  throw new UsageError({ type: "unexpectedArgument", value });
}

/**
 * Returns the value of each option that was typed. `args` are the result of `plainArguments`.
 * @throws UsageError for an unknown option, a missing value, or a value of a switch
 */
export function typedValues(
  args: readonly string[],
  flags: readonly Flag[],
  onPositional: (positional: string) => void,
): Map<string, string> {
  const given = new Map<string, string>();
  for (const token of tokenize(args, flags)) {
    if (token.kind === "positional") onPositional(token.value);
    if (token.kind === "option") {
      const [name, value] = checkedOption(token, args[token.index] ?? token.rawName, flags);
      const earlier = given.get(name);
      given.set(name, earlier === undefined ? value : repeatedValue(name, earlier, value));
    }
  }
  return given;
}

/**
 * Returns the value of a flag that is repeated. Sites and their pairs are joined, and any other value is replaced.
 * @throws UsageError for pairs beside a plain `--rtt`, which could mean all pairs or only the others
 */
function repeatedValue(name: string, earlier: string, later: string): string {
  if (name === "rtt" && namesPairs(earlier) !== namesPairs(later)) {
    const values = { earlier: shownArgument(earlier), later: shownArgument(later) };
    throw usageError((language) => translatorFor(language)("sites.rttMixed", values));
  }
  return name === "sites" || (name === "rtt" && namesPairs(later)) ? `${earlier},${later}` : later;
}

function checkedOption(token: OptionToken, arg: string, flags: readonly Flag[]): readonly [string, string] {
  const flag = flags.find(({ name }) => name === (arg === "-h" ? "help" : token.name));
  if (flag === undefined) throw new UsageError(unknownOption(arg, flags));
  if (flag.value === null) {
    if (token.value !== undefined) {
      throw new UsageError({
        type: "unexpectedValue",
        option: flag.name,
        value: token.value,
      });
    }
    return [flag.name, ""];
  }
  if (
    token.value === undefined ||
    (token.value === "" && flag.acceptsEmpty !== true) ||
    swallowedOption(token) !== null
  ) {
    throw new UsageError({ type: "missingValue", option: flag.name });
  }
  return [flag.name, token.value];
}

/** Takes the whole argument, because `parseArgs` splits `-size` into `-s -i -z -e`. */
function unknownOption(arg: string, flags: readonly Flag[]): UsageProblem {
  const option = arg.split("=", 1)[0] ?? arg;
  const names = flags.map(({ name }) => name);
  const guessed = flags.flatMap(({ name, synonyms = [] }) => synonyms.map((synonym) => [synonym, name]));
  const near = suggest(option.replace(/^-+/, ""), names, Object.fromEntries(guessed));
  return { type: "unknownOption", option, suggestion: near === null ? null : `--${near}` };
}

/** Parses the option's value, or its default. Throws a `UsageError` if `parse` returns null. */
export function required<T>(given: GivenValues, option: string, parse: (text: string) => T | null): T {
  const text = given.get(option) ?? [...given.flags, ...FLAGS].find(({ name }) => name === option)?.default ?? "";
  const value = parse(text);
  if (value !== null) return value;
  const variable = given.variable(option);
  const shown = option === "nats" ? withoutCredentials(text) : text;
  throw new UsageError({ type: "badValue", option, ...(variable === null ? {} : { variable }), value: shown });
}

export const optionalFlag = <T>(given: GivenValues, option: string, parse: (text: string) => T | null): T | null =>
  given.has(option) ? required(given, option, parse) : null;

export const fileName = (text: string): string | null => (text.includes("\0") ? null : text);

/**
 * Returns the servers of a command that always connects: `--nats` or GRAFT_NATS, or else NATS_URL, or else the default.
 */
export function serversOf(given: GivenValues, env: EnvVars): readonly string[] {
  const variable = env.NATS_URL?.trim() ?? "";
  if (given.has("nats") || variable === "") return required(given, "nats", parseNatsUrls);
  const servers = parseNatsUrls(variable);
  if (servers !== null) return servers;
  throw new UsageError({ type: "badValue", option: "nats", variable: "NATS_URL", value: withoutCredentials(variable) });
}

export const wholeNumber =
  (least: number, most: number) =>
  (text: string): number | null => {
    const value = parseWholeNumber(text, most);
    return value !== null && value >= least ? value : null;
  };

export const parseOneOf =
  <T extends string>(allowed: readonly T[]) =>
  (text: string): T | null =>
    allowed.find((value) => value === text.toLowerCase()) ?? null;

export const parseName = (text: string): string | null => (/^[A-Za-z0-9_-]{1,64}$/.test(text) ? text : null);

const GO_CLUSTER = /^(?=.{1,255}$)[^\s\p{Cc}.*>]+(\.[^\s\p{Cc}.*>]+)*$/u;

/** Returns the parser for cluster names. Go nodes accept any name that is valid in a NATS subject. */
export const clusterNameOf =
  (protocol: "raft" | "graft") =>
  (text: string): string | null =>
    protocol === "graft" && GO_CLUSTER.test(text) ? text : parseName(text);

export function timingOf(given: GivenValues): Timing {
  const { minMs, maxMs } = required(given, "election-timeout", parseTimeoutRange);
  const heartbeatMs = required(given, "heartbeat", parseWaitMs);
  const timing = {
    ...DEFAULT_TIMING,
    electionTimeoutMinMs: minMs,
    electionTimeoutMaxMs: maxMs,
    heartbeatMs,
  };
  switch (timingProblem(timing)) {
    case null:
      return timing;
    case "heartbeatTooSlow":
      throw new UsageError({
        type: "heartbeatTooSlow",
        heartbeatMs,
        minMs,
        limitMs: Math.floor(minMs / 3),
      });
    default:
      throw new UsageError({
        type: "timeoutsReversed",
        value: `${minMs}-${maxMs}`,
      });
  }
}
