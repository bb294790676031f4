/**
 * Parses the command line of a client of a running cluster (`graft-kv`, `graft-members`): a subcommand, its operands,
 * and flags. Every argument after `--` is an operand.
 */

import type { PlainKey } from "../../i18n/messages.ts";
import { suggest } from "../../i18n/suggest.ts";
import type { NatsSecurity } from "../../lib/node/options.ts";
import { type GivenValues, type Invocation, parseCommandLine, parseName, required, serversOf } from "./arguments.ts";
import { parseDuration } from "./duration.ts";
import type { EnvVars } from "./env-vars.ts";
import { type Flag, sharedFlags, valueFlag } from "./flags.ts";
import { NATS_FLAGS, natsSecurityOf } from "./nats-flags.ts";
import { type CommandForm, UsageError } from "./usage.ts";

/** The syntax of a client command. The parser and the help both read this table, so they cannot disagree. */
export interface ClientTable {
  readonly program: string;
  readonly commands: readonly (CommandForm & { readonly help: PlainKey })[];
  readonly flags: readonly Flag[];
  /** For each flag that only some subcommands accept, the names of those subcommands. */
  readonly takenBy: Readonly<Record<string, readonly string[]>>;
  readonly intro: PlainKey;
  readonly exit: PlainKey;
}

/** Returns the flags that every client command has, together with the command's `own` flags. */
export const clientFlags = (timeout: string, ...own: readonly Flag[]): readonly Flag[] => [
  valueFlag("nats", "URL[,URL]", "nats://127.0.0.1:4222"),
  ...NATS_FLAGS,
  valueFlag("name", "NAME", "graft"),
  valueFlag("timeout", "TIME", timeout),
  ...own,
  ...sharedFlags("json", "lang", "help", "version"),
];

export interface ClusterTarget {
  readonly nats: readonly string[];
  readonly security: NatsSecurity;
  readonly name: string;
  readonly timeoutMs: number;
}

/** A subcommand with the operands and flags that were typed for it. */
export interface TypedCommand {
  readonly command: string;
  readonly operands: readonly string[];
  readonly given: GivenValues;
}

/** Parses `args`, without the program name. `requestOf` throws a `UsageError` if the operands are wrong. */
export function parseClientArguments<Request>(
  table: ClientTable,
  args: readonly string[],
  env: EnvVars,
  requestOf: (typed: TypedCommand) => Request,
): Invocation<ClusterTarget & Request> {
  const typed: string[] = [];
  const settingsOf = (given: GivenValues): ClusterTarget & Request => {
    const [token, ...operands] = typed;
    const command = commandOf(table, token);
    for (const option of given.keys())
      if (table.takenBy[option]?.includes(command) === false)
        throw new UsageError({ type: "notOfCommand", option, command });
    return { ...targetOf(table, given, env), ...requestOf({ command, operands, given }) };
  };
  const commands = table.commands.map(({ name }) => name);
  return parseCommandLine(args, env, table.flags, settingsOf, (token) => typed.push(token), commands);
}

function commandOf({ commands }: ClientTable, token: string | undefined): string {
  if (token === undefined) throw new UsageError({ type: "noCommand" });
  const names = commands.map(({ name }) => name);
  if (names.includes(token)) return token;
  throw new UsageError({ type: "unknownCommand", value: token, suggestion: suggest(token, names) });
}

function targetOf({ flags }: ClientTable, given: GivenValues, env: EnvVars): ClusterTarget {
  const nats = serversOf(given, env, flags);
  return {
    nats,
    security: natsSecurityOf(given, nats, env),
    name: required(given, "name", parseName, flags),
    timeoutMs: required(given, "timeout", parseDuration, flags),
  };
}
