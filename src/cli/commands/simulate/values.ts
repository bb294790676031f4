/** What the simulator's commands read alike. Law: a value that is not allowed is named with its option, and with what is. */

import { parseLanguageTag } from "../../../i18n/language-tag.ts";
import { LANGUAGES, type Language } from "../../../lab/simulator/core-text.ts";
import { parseDurationMs } from "../../../lib/input/duration.ts";
import { normalizeArguments, type OptionKind } from "../../args/command-line.ts";

const ofKind = (kind: OptionKind, ...names: readonly string[]): [string, OptionKind][] =>
  names.map((name) => [name, kind]);

/** The options of all of the simulator's commands, because the arguments decide which command runs. */
const OPTIONS = new Map([
  ...ofKind("switch", "json", "help", "version", "no-shrink", "model", "sum"),
  ...ofKind(
    "syntax",
    "seeds",
    "seed",
    "nodes",
    "faults",
    "minutes",
    "threads",
    "skip",
    "fault-ms",
    "depth",
    "states",
    "lang",
  ),
  ...ofKind("text", "trace", "replay", "scenario"),
]);

/** Converts the full-width characters of option names, and of values that are syntax. */
export const plainSimulateArguments = (args: readonly string[]): string[] =>
  normalizeArguments(args, { options: OPTIONS });

export function languageOf(name: string): Language {
  const found = parseLanguageTag(name);
  if (found !== null) return found;
  throw new RangeError(`--lang ${name}: allowed are ${LANGUAGES.join(", ")}`);
}

export function wholeNumberOption(option: string, text: string, min: number, max: number): number {
  const value = Number(text);
  if (/^\d+$/.test(text) && value >= min && value <= max) return value;
  throw new RangeError(`--${option} ${text}: allowed is a whole number from ${min} to ${max}`);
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
  const allowed = `a time from ${minMs}ms to ${max}${unit}, such as 1m30s; a whole number alone is in ${unit === "m" ? "minutes" : "ms"}`;
  throw new RangeError(`--${option} ${text}: allowed is ${allowed}`);
}
