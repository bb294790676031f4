/** `graft nats-config`: prints the accounts and permissions of a nats-server for a cluster and its users. */
import { resolve } from "node:path";
import { printable } from "../../../i18n/text-width.ts";
import {
  DEFAULT_CLIENTS,
  DEFAULT_NODES,
  type NamespaceAccess,
  type NatsConfig,
  type NatsConfigOptions,
  natsConfig,
} from "../../../lib/operations/nats-config/nats-config.ts";
import { configurationWithKeys } from "../../../lib/operations/nats-config/text.ts";
import { fileName, optionalFlag, parseName, parseOneOf, required } from "../../args/arguments.ts";
import { type Flag, sharedFlags, valueFlag } from "../../args/flags.ts";
import { UsageError, usageError } from "../../args/usage.ts";
import { type CommandRun, defineCommand, type TypedCommand } from "../../framework/define-command.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { shellCommand } from "../../terminal/shell-command.ts";
import { KeyFolderError, providePublicKeys } from "./key-folder.ts";
import { natsConfigText as text } from "./text.ts";

interface Settings {
  readonly options: Required<NatsConfigOptions>;
  /** With null, the output has a variable for each user. */
  readonly keyFolder: string | null;
}

const accessFlag = (name: "read-write" | "read-only"): Flag =>
  valueFlag(name, "[USER=]NAMESPACE,...", null, { help: text(`help.${name}`), allowed: text("allowed.access") });

export const NATS_CONFIG_COMMAND = defineCommand({
  name: "graft nats-config",
  summary: text("summary"),
  intro: text("intro"),
  flags: [
    // The flag writes files, so it must be typed.
    valueFlag("keys", "DIR", null, { help: text("help.keys"), allowed: text("allowed.keys"), variable: null }),
    ...sharedFlags("name"),
    // GRAFT_NODES is the number of nodes of `graft simulate`.
    valueFlag("nodes", "ID,...", DEFAULT_NODES.join(","), {
      help: text("help.nodes"),
      allowed: text("allowed.nodes"),
      variable: "GRAFT_NODE_IDS",
    }),
    accessFlag("read-write"),
    accessFlag("read-only"),
    valueFlag("operator", "USER", "admin", { help: text("help.operator"), allowed: "allowed.name" }),
    valueFlag("login", "nkey|password", "nkey", { help: text("help.login"), allowed: text("allowed.login") }),
  ],
  examples: [["--keys keys --read-write shop,billing --read-only reports=shop", text("example")]],
  exit: text("exit"),
  settingsOf(typed): Settings {
    const clients = [
      ...listOf(typed, "read-write", (item) => accessOf(item, false)),
      ...listOf(typed, "read-only", (item) => accessOf(item, true)),
    ];
    const nodes = listOf(typed, "nodes", parseName);
    const options = {
      cluster: required(typed.given, "name", parseName),
      nodes: nodes.length === 0 ? DEFAULT_NODES : nodes,
      clients: clients.length === 0 ? DEFAULT_CLIENTS : clients,
      operator: required(typed.given, "operator", parseName),
      login: required(typed.given, "login", parseOneOf(["nkey", "password"] as const)),
    };
    const keyFolder = optionalFlag(typed.given, "keys", fileName);
    if (keyFolder !== null && options.login === "password") throw usageError(text("keys.withPassword"));
    return { options, keyFolder };
  },
  async perform(run, { options, keyFolder }) {
    try {
      const { text: configuration, users } =
        keyFolder === null ? natsConfig(options) : natsConfigWithKeys(run, options, keyFolder);
      for (const user of users) run.emitJson("user", user);
      run.emitJson("natsConfig", { cluster: options.cluster, count: users.length, text: configuration });
      run.print(configuration.trimEnd());
      return 0;
    } catch (error) {
      if (!(error instanceof KeyFolderError)) throw error;
      run.fail("INVALID_OPTION", (language) => printable(error.describe(language)), {
        option: "keys",
        value: error.path,
      });
      return 2;
    }
  },
  processEnvironment: () => thisProcess,
});

/** @throws KeyFolderError */
function natsConfigWithKeys(run: CommandRun, options: Settings["options"], folder: string): NatsConfig {
  const { users } = natsConfig(options);
  const names = users.map(({ name }) => name);
  const publicKeys = providePublicKeys(folder, names, (message) => run.printError(printable(message(run.language))));
  return {
    text: configurationWithKeys(options.cluster, users, publicKeys, commandFor(options, folder)),
    users: users.map((user) => ({ ...user, nkey: publicKeys.get(user.name) })),
  };
}

/**
 * Returns the command that prints the same configuration again. It spells out the defaults, because a user that is
 * added would otherwise replace `client`. The path is absolute, because in another folder all users would get new keys.
 */
function commandFor({ cluster, nodes, clients, operator }: Settings["options"], folder: string): string {
  const accessList = (isReadOnly: boolean): string =>
    clients
      .filter(({ readOnly = false }) => readOnly === isReadOnly)
      .map(({ user, namespace }) => (user === undefined ? namespace : `${user}=${namespace}`))
      .join(",");
  const values = {
    name: cluster,
    operator,
    nodes: nodes.join(","),
    "read-write": accessList(false),
    "read-only": accessList(true),
  };
  // A name needs no quotes, but may begin with a dash.
  const flags = Object.entries(values)
    .filter(([, value]) => value !== "")
    .map(([flag, value]) => (value.startsWith("-") ? `--${flag}=${value}` : `--${flag} ${value}`));
  return [shellCommand(["graft", "nats-config", "--keys", resolve(folder)]), ...flags].join(" ");
}

/** Returns the items of an option that takes a list. The option may be repeated. */
function listOf<Item>({ given, every }: TypedCommand, option: string, parse: (item: string) => Item | null): Item[] {
  const lists = given.typed.has(option) ? every(option) : [given.get(option) ?? []].flat();
  const variable = given.variable(option);
  return lists
    .flatMap((list) => list.split(/[,，]/))
    .map((value) => {
      const item = parse(value.trim());
      if (item !== null) return item;
      throw new UsageError({ type: "badValue", option, ...(variable === null ? {} : { variable }), value });
    });
}

function accessOf(item: string, readOnly: boolean): NamespaceAccess | null {
  const [namespace = "", user, ...more] = item.split("=").reverse();
  if (more.length > 0 || parseName(namespace) === null) return null;
  if (user === undefined) return { namespace, readOnly };
  return parseName(user) === null ? null : { namespace, readOnly, user };
}
