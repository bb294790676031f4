/**
 * Deals with options that a call does not know. None is dropped silently: it is refused if the result would not be what
 * the caller asked for, and otherwise causes a warning, because a program may pass a larger configuration object.
 */
import { type ErrorValues, GraftError, invalidOption, isRecord } from "../errors.ts";
import { shownValue } from "../given-value.ts";
import { editDistance } from "./edit-distance.ts";
import { emitWarning } from "./stderr.ts";

/**
 * Emits a process warning for each key of `given` that is not in `known`, so that a misspelt
 * option does not go unnoticed.
 */
export function warnOfUnknown(prefix: string, given: object, known: object): void {
  const names = Object.keys(known);
  for (const name of unknownIn(given, names)) warnOfIgnored(`${prefix}${name}`, adviceOn(names));
}

/** For a mistake that does not prevent a start. */
export function warnOfIgnored(option: string, advice: string): void {
  emitWarning(`the option ${option} is ignored: ${advice}`, { type: "GraftWarning", code: "INVALID_OPTION" });
}

/**
 * Warns of the unknown options of a call, once in a process. A value that is no object is left
 * to the call's own checks.
 * @param decisive The options whose loss changes the result. An unknown name that resembles one of them is refused.
 * @throws GraftError INVALID_OPTION
 */
export function checkOptionNames(
  call: string,
  given: unknown,
  known: readonly string[],
  decisive: readonly string[] = [],
): void {
  if (!isRecord(given)) return;
  for (const name of unknownIn(given, known)) {
    if (decisive.some((option) => resembles(name, option))) throw refusal(call, name, known);
    warnOnce(`${shownValue("option", name)} of ${call}`, known);
  }
}

/** Other stores have these options. Without them a call may take longer, but reads and writes the same. */
const TIMEOUTS = ["timeout", "timeoutMs", "callTimeoutMs"];
const HARMLESS = [...TIMEOUTS, "consistency"];

/**
 * Warns of the timeouts among the options of a call of the store, and returns the options without them. Everything
 * else is left to the call's own checks.
 */
export function withoutTimeouts<Given>(call: string, given: Given, known: readonly string[]): Given {
  if (!isRecord(given) || !TIMEOUTS.some((name) => name in given)) return given;
  for (const name of TIMEOUTS) if (given[name] !== undefined) warnOnce(`${name} of ${call}`, known);
  // A known option may be inherited.
  const names = [...known, ...Object.keys(given)].filter((name) => name in given && !TIMEOUTS.includes(name));
  return Object.fromEntries(names.map((name) => [name, given[name]])) as Given;
}

/**
 * For a read or a write of the store, where an unknown option is probably a condition, a range or a lifetime,
 * and is therefore refused. A value that is no object, such as the index that `Array.map` passes, causes a
 * warning. Returns the options.
 * @throws GraftError INVALID_OPTION
 */
export function checkedStoreOptions<Options extends object>(
  call: string,
  given: Options | undefined,
  known: readonly (keyof Options & string)[],
): Partial<Options> {
  if (!isRecord(given)) {
    if (given) warnOnce(`argument of ${call}, which is no object,`, known);
    return {};
  }
  for (const name of unknownIn(given, known)) {
    if (!HARMLESS.includes(name)) throw refusal(call, name, known);
    warnOnce(`${name} of ${call}`, known);
  }
  return given;
}

const unknownIn = (given: object, known: readonly string[]): string[] =>
  Object.keys(given).filter((name) => !known.includes(name) && Reflect.get(given, name) !== undefined);

const adviceOn = (known: readonly string[]): string =>
  known.length === 0 ? "the call has no options" : `the options are ${known.join(", ")}`;

/** Returns the INVALID_OPTION error for a field that the object `option` must not have. */
export function unknownField(
  option: string,
  name: string,
  known: readonly string[],
  details?: ErrorValues,
): GraftError {
  const value = shownValue(option, name);
  const fields = known.join(", ");
  const message = `Invalid ${option}: got the unknown field ${JSON.stringify(value)}, expected one of ${fields}.`;
  return new GraftError("INVALID_OPTION", message, { option, value, allowed: `only the fields ${fields}`, ...details });
}

const refusal = (call: string, name: string, known: readonly string[]): Error =>
  known.length === 0
    ? invalidOption("options", name, `none for ${call}`, { call })
    : unknownField("options", name, known, { call });

/** Limits the warnings of a program that passes data where options belong. */
const WARNINGS_MAX = 100;
const warned = new Set<string>();

function warnOnce(option: string, known: readonly string[]): void {
  if (warned.has(option) || warned.size >= WARNINGS_MAX) return;
  warned.add(option);
  warnOfIgnored(option, adviceOn(known));
}

/** Apart from case, `name` has a suffix more than `option`, or differs from it in at most two letters. */
function resembles(name: string, option: string): boolean {
  const a = name.toLowerCase();
  const b = option.toLowerCase();
  // Two letters would be most of a short name.
  if (b.length < 5) return a === b;
  return a.startsWith(b) || editDistance(a, b) <= 2;
}
