/** The flags that describe a configuration, the settings that they stand for, and the command that repeats them. */
import { resolve } from "node:path";
import {
  DEFAULT_CLIENTS,
  DEFAULT_NODES,
  type NamespaceAccess,
  type NatsConfigOptions,
} from "../../../lib/operations/nats-config/nats-config.ts";
import { fileName, optionalFlag, parseName, parseOneOf, required } from "../../args/arguments.ts";
import { type Flag, sharedFlags, valueFlag } from "../../args/flags.ts";
import { UsageError, usageError } from "../../args/usage.ts";
import type { TypedCommand } from "../../framework/define-command.ts";
import { shellCommand } from "../../terminal/shell-command.ts";
import { natsConfigText as text } from "./text.ts";

export interface ConfigSettings {
  readonly options: Required<NatsConfigOptions>;
  /** With null, the output has a variable for each user. */
  readonly keyFolder: string | null;
}

/** What the flags say. Null stands for a flag that was not given. */
export interface ConfigChoices {
  readonly cluster: string | null;
  readonly nodes: readonly string[] | null;
  readonly access: Readonly<Record<AccessOption, readonly NamespaceAccess[] | null>>;
  readonly operator: string | null;
  readonly login: "nkey" | "password";
  readonly keyFolder: string | null;
}

type TypedFlags = Pick<TypedCommand, "given" | "every">;
type AccessOption = "read-write" | "read-only";

const DEFAULT_CLUSTER = "graft";
const DEFAULT_OPERATOR = "admin";
const ACCESS_OPTIONS: readonly AccessOption[] = ["read-write", "read-only"];

const accessFlag = (name: AccessOption): Flag => ({
  ...valueFlag(name, "[USER=]NAMESPACE,...", null, { help: text(`help.${name}`), allowed: text("allowed.access") }),
  acceptsEmpty: true,
});

export const CONFIG_FLAGS: readonly Flag[] = [
  // The flag writes files, so it must be typed.
  valueFlag("keys", "DIR", null, { help: text("help.keys"), allowed: text("allowed.keys"), variable: null }),
  ...sharedFlags("name"),
  // GRAFT_NODES is the number of nodes of `graft simulate`.
  valueFlag("nodes", "ID,...", DEFAULT_NODES.join(","), {
    help: text("help.nodes"),
    allowed: text("allowed.nodes"),
    variable: "GRAFT_NODE_IDS",
  }),
  ...ACCESS_OPTIONS.map(accessFlag),
  valueFlag("operator", "USER", DEFAULT_OPERATOR, { help: text("help.operator"), allowed: "allowed.name" }),
  valueFlag("login", "nkey|password", "nkey", { help: text("help.login"), allowed: text("allowed.login") }),
];

/**
 * With `hasFile`, the file of `--from` stands in for every flag that was not typed, so no variable is read.
 * @throws UsageError
 */
export function configChoicesOf(flags: TypedFlags, hasFile: boolean): ConfigChoices {
  const given = hasFile ? flags.given.withoutVariables(...CONFIG_FLAGS.map(({ name }) => name)) : flags.given;
  const typed = { given, every: flags.every };
  if (!hasFile) refuseEmptyList(typed);
  const accessList = (option: AccessOption) => listOf(typed, option, (item) => accessOf(item, option));
  const choices = {
    access: { "read-write": accessList("read-write"), "read-only": accessList("read-only") },
    nodes: listOf(typed, "nodes", parseName),
    cluster: optionalFlag(given, "name", parseName),
    operator: optionalFlag(given, "operator", parseName),
    login: required(given, "login", parseOneOf(["nkey", "password"] as const)),
    keyFolder: optionalFlag(given, "keys", fileName),
  };
  if (choices.login === "password" && (hasFile || choices.keyFolder !== null))
    throw usageError(text("keys.withPassword"));
  return choices;
}

/** Fills in what was not chosen, from the settings that a file records, or else from the defaults. */
export function configSettingsOf(choices: ConfigChoices, recorded?: ConfigSettings): ConfigSettings {
  const before = recorded?.options;
  return {
    options: {
      cluster: choices.cluster ?? before?.cluster ?? DEFAULT_CLUSTER,
      nodes: choices.nodes ?? before?.nodes ?? DEFAULT_NODES,
      clients: clientsOf(choices, before?.clients),
      operator: choices.operator ?? before?.operator ?? DEFAULT_OPERATOR,
      login: choices.login,
    },
    keyFolder: choices.keyFolder ?? recorded?.keyFolder ?? null,
  };
}

/** Where there is no list to clear, an empty value probably comes from an unset variable of the shell. */
function refuseEmptyList({ every }: TypedFlags): void {
  const option = ACCESS_OPTIONS.find((name) => every(name).includes(""));
  if (option !== undefined) throw new UsageError({ type: "missingValue", option });
}

function clientsOf({ access }: ConfigChoices, recorded?: readonly NamespaceAccess[]): readonly NamespaceAccess[] {
  if (ACCESS_OPTIONS.every((option) => access[option] === null)) return recorded ?? DEFAULT_CLIENTS;
  return ACCESS_OPTIONS.flatMap((option) => access[option] ?? clientsUnder(option, recorded ?? []));
}

const clientsUnder = (option: AccessOption, clients: readonly NamespaceAccess[]): NamespaceAccess[] =>
  clients.filter(({ readOnly = false }) => readOnly === (option === "read-only"));

/** Returns the items of an option that takes a list, or null if it is not given. The option may be repeated. */
function listOf<Item>(
  { given, every }: TypedFlags,
  option: string,
  parse: (item: string) => Item | null,
): Item[] | null {
  const last = given.get(option);
  if (last === undefined) return null;
  const lists = given.typed.has(option) ? every(option) : [last];
  const variable = given.variable(option);
  return lists
    .filter((list) => list !== "")
    .flatMap((list) => list.split(/[,，]/))
    .map((value) => {
      const item = parse(value.trim());
      if (item !== null) return item;
      throw new UsageError({ type: "badValue", option, ...(variable === null ? {} : { variable }), value });
    });
}

function accessOf(item: string, option: AccessOption): NamespaceAccess | null {
  const readOnly = option === "read-only";
  const [namespace = "", user, ...more] = item.split("=").reverse();
  if (more.length > 0 || parseName(namespace) === null) return null;
  if (user === undefined) return { namespace, readOnly };
  return parseName(user) === null ? null : { namespace, readOnly, user };
}

/**
 * Returns the command that prints the same configuration again. It spells out the defaults, because a user that is
 * added would otherwise replace `client`. The path is absolute, because in another folder all users would get new keys.
 */
export function commandFor({ cluster, nodes, clients, operator }: ConfigSettings["options"], folder: string): string {
  const accessList = (option: AccessOption): string =>
    clientsUnder(option, clients)
      .map(({ user, namespace }) => (user === undefined ? namespace : `${user}=${namespace}`))
      .join(",");
  const values = {
    name: cluster,
    operator,
    nodes: nodes.join(","),
    "read-write": accessList("read-write"),
    "read-only": accessList("read-only"),
  };
  // A name needs no quotes, but may begin with a dash.
  const flags = Object.entries(values)
    .filter(([, value]) => value !== "" || clients.length === 0)
    .map(([flag, value]) => (value === "" || value.startsWith("-") ? `--${flag}=${value}` : `--${flag} ${value}`));
  return [shellCommand(["graft", "nats-config", "--keys", resolve(folder)]), ...flags].join(" ");
}
