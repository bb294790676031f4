/** `graft nats-config`: prints the accounts and permissions of a nats-server for a cluster and its users. */
import { NATS_CONFIG_EN } from "../../i18n/en/nats-config.ts";
import { createTranslator, textsOf } from "../../i18n/messages.ts";
import { NATS_CONFIG_ZH } from "../../i18n/zh/nats-config.ts";
import {
  type NamespaceAccess,
  type NatsConfigOptions,
  natsConfig,
} from "../../lib/operations/nats-config/nats-config.ts";
import { parseName, parseOneOf, required } from "../args/arguments.ts";
import { type Flag, sharedFlags, valueFlag } from "../args/flags.ts";
import { UsageError } from "../args/usage.ts";
import { defineCommand, type TypedCommand } from "../framework/define-command.ts";
import { thisProcess } from "../framework/this-process.ts";

const text = textsOf(createTranslator({ en: NATS_CONFIG_EN, zh: NATS_CONFIG_ZH }));

const accessFlag = (name: "read-write" | "read-only"): Flag =>
  valueFlag(name, "[USER=]NAMESPACE,...", null, { help: text(`help.${name}`), allowed: text("allowed.access") });

export const NATS_CONFIG_COMMAND = defineCommand({
  name: "graft nats-config",
  summary: text("summary"),
  intro: text("intro"),
  flags: [
    ...sharedFlags("name"),
    // GRAFT_NODES is the number of nodes of `graft simulate`.
    valueFlag("nodes", "ID,...", "n1,n2,n3", {
      help: text("help.nodes"),
      allowed: text("allowed.nodes"),
      variable: "GRAFT_NODE_IDS",
    }),
    accessFlag("read-write"),
    accessFlag("read-only"),
    valueFlag("operator", "USER", "admin", { help: text("help.operator"), allowed: "allowed.name" }),
    valueFlag("login", "nkey|password", "nkey", { help: text("help.login"), allowed: text("allowed.login") }),
  ],
  examples: [["--read-write shop,billing --read-only reports=shop", text("example")]],
  exit: text("exit"),
  settingsOf(typed): NatsConfigOptions {
    const clients = [
      ...listOf(typed, "read-write", (item) => accessOf(item, false)),
      ...listOf(typed, "read-only", (item) => accessOf(item, true)),
    ];
    const nodes = listOf(typed, "nodes", parseName);
    return {
      cluster: required(typed.given, "name", parseName),
      ...(nodes.length === 0 ? {} : { nodes }),
      ...(clients.length === 0 ? {} : { clients }),
      operator: required(typed.given, "operator", parseName),
      login: required(typed.given, "login", parseOneOf(["nkey", "password"] as const)),
    };
  },
  async perform(run, options) {
    const { text: configuration, users } = natsConfig(options);
    for (const user of users) run.emitJson("user", user);
    run.emitJson("natsConfig", { cluster: options.cluster, count: users.length, text: configuration });
    run.print(configuration.trimEnd());
    return 0;
  },
  processEnvironment: () => thisProcess,
});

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
