/** The subcommands and flags of `graft machine`. */
import { MACHINE_EN } from "../../../i18n/en/machine.ts";
import { createTranslator, textsOf } from "../../../i18n/messages.ts";
import { MACHINE_ZH } from "../../../i18n/zh/machine.ts";
import { jsonOrUndefined } from "../../../lib/platform/json.ts";
import { DEFAULT_NAMESPACE } from "../../../lib/service/ports/store.ts";
import { isHandlerName, NAME_CHARACTERS_MAX, RESERVED_NAMES } from "../../../lib/service/typed-machine/definition.ts";
import { fileName, optionalFlag, parseOneOf, required } from "../../args/arguments.ts";
import { clientFlags, type StoreTarget, targetOf } from "../../args/client-flags.ts";
import { switchFlag, valueFlag } from "../../args/flags.ts";
import { typed as shownArgument, usageError } from "../../args/usage.ts";
import type { TypedCommand } from "../../framework/define-command.ts";

export const machineText = textsOf(createTranslator({ en: MACHINE_EN, zh: MACHINE_ZH }));

const CONSISTENCIES = ["linearizable", "stale"] as const;
const CONNECTION_FLAGS = clientFlags("5s");
const EXAMPLE_INPUT = '{"item": "tea", "n": 2}';

export interface GetSettings {
  readonly type: "get";
  readonly keys: readonly string[];
  /** The path of a backup, or a running cluster. */
  readonly source: string | StoreTarget;
}

export interface CallSettings {
  readonly type: "query" | "call";
  readonly name: string;
  /** Undefined if none was given. */
  readonly input: unknown;
  readonly consistency: (typeof CONSISTENCIES)[number];
  readonly isWatching: boolean;
  readonly target: StoreTarget;
}

export const MACHINE_SYNTAX = {
  name: "graft machine",
  intro: machineText("intro"),
  subcommands: [
    { name: "get", synopsis: "get [KEY...]", help: machineText("help.get") },
    { name: "query", synopsis: "query NAME [JSON]", help: machineText("help.query") },
    { name: "call", synopsis: "call NAME [JSON]", help: machineText("help.call") },
  ],
  synonyms: {
    state: "get",
    show: "get",
    dump: "get",
    cat: "get",
    set: "call",
    put: "call",
    command: "call",
    run: "call",
    exec: "call",
  },
  flags: [
    ...CONNECTION_FLAGS,
    // A variable must never make an old backup pass for the running cluster.
    valueFlag("backup", "FILE", null, {
      help: machineText("help.backup"),
      allowed: "allowed.file",
      variable: null,
      synonyms: ["file", "from"],
    }),
    valueFlag("consistency", CONSISTENCIES.join("|"), "linearizable", { help: machineText("help.consistency") }),
    // A variable must never keep a script's query from ending.
    switchFlag("watch", { help: machineText("help.watch"), variable: null, synonyms: ["follow"] }),
  ],
  takenBy: { backup: ["get"], consistency: ["query"], watch: ["query"] },
  flagHelp: { timeout: machineText("help.timeout") },
  examples: [
    ["get rooms 101", machineText("example.get")],
    ["get --backup orders.backup", machineText("example.backup")],
    [`query left '"tea"'`, machineText("example.query")],
    [`query left '"tea"' --watch`, machineText("example.watch")],
    [`call take '${EXAMPLE_INPUT}'`, machineText("example.call")],
  ],
  exit: machineText("exit"),
  settingsOf: (typed: TypedCommand): GetSettings | CallSettings =>
    typed.command === "get" ? getSettingsOf(typed) : callSettingsOf(typed),
} as const;

/** A state machine lives in the namespace `default`. */
const machineTargetOf = (typed: TypedCommand): StoreTarget => ({
  ...targetOf(typed),
  namespace: DEFAULT_NAMESPACE,
  hasDefaultTimeout: !typed.given.has("timeout"),
});

function getSettingsOf(typed: TypedCommand): GetSettings {
  const { operands: keys, given } = typed;
  const file = optionalFlag(given, "backup", fileName);
  if (file === null) return { type: "get", keys, source: machineTargetOf(typed) };
  const unused = CONNECTION_FLAGS.find(({ name }) => given.typed.has(name));
  if (unused !== undefined) throw usageError(machineText("notWithBackup", { option: unused.name }));
  return { type: "get", keys, source: file };
}

function callSettingsOf(typed: TypedCommand): CallSettings {
  const [name, json, ...more] = typed.operands;
  if (name === undefined || more.length > 0) throw typed.badArguments();
  if (!isHandlerName(name) || RESERVED_NAMES.includes(name))
    throw usageError(machineText("badName", { name: `"${shownArgument(name)}"`, max: NAME_CHARACTERS_MAX }));
  const input = json === undefined ? undefined : parseInput(json);
  const consistency = required(typed.given, "consistency", parseOneOf(CONSISTENCIES));
  const isWatching = typed.given.has("watch");
  if (isWatching && consistency === "stale" && typed.given.typed.has("consistency"))
    throw usageError(machineText("staleWatch"));
  return {
    type: typed.command === "query" ? "query" : "call",
    name,
    input,
    consistency,
    isWatching,
    target: machineTargetOf(typed),
  };
}

/** Matches each string and each number of a JSON text, such as `"a\"1"` and `-1.5e3`. */
const STRING_OR_NUMBER = /"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g;

/** Spells the size of a number in one way: `-1.50e3` and `1500` both become `15e2`. */
function magnitudeOf(number: string): string {
  const [mantissa = "", exponent = "0"] = number.split(/e/i);
  const [whole = "", fraction = ""] = mantissa.split(".");
  const digits = `${whole}${fraction}`.replace(/^-?0*/, "");
  const significant = digits.slice(0, [...digits].findLastIndex((digit) => digit !== "0") + 1);
  if (significant === "") return "0";
  return `${significant}e${Number(exponent) - fraction.length + digits.length - significant.length}`;
}

/**
 * Whether the number would be sent as another one, because a double cannot hold it: 9007199254740993 has too many
 * digits, and 1e400 and 1e-400 are out of range. 0.1 is sent as 0.1, so it counts as unchanged.
 */
function isRounded(number: string): boolean {
  const read = Number(number);
  return !Number.isFinite(read) || magnitudeOf(String(read)) !== magnitudeOf(number);
}

function parseInput(json: string): unknown {
  const input = jsonOrUndefined(json);
  if (input === undefined)
    throw usageError(machineText("badJson", { input: `'${shownArgument(json)}'`, example: EXAMPLE_INPUT }));
  const number = json.match(STRING_OR_NUMBER)?.find((token) => !token.startsWith('"') && isRounded(token));
  if (number !== undefined)
    throw usageError(machineText("inexactNumber", { number: shownArgument(number), read: String(Number(number)) }));
  return input;
}
