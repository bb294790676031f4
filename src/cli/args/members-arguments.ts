/** The subcommands and flags of `graft-members`. */

import type { MembersRequest } from "../../lib/driver/members-report.ts";
import { type Invocation, parseName } from "./arguments.ts";
import type { EnvVars } from "./env-vars.ts";
import {
  type ClientTable,
  type ClusterTarget,
  clientFlags,
  parseClientArguments,
  type TypedCommand,
} from "./positionals.ts";
import { UsageError } from "./usage.ts";

export type MembersSettings = ClusterTarget & { readonly request: MembersRequest };

export const MEMBERS_TABLE: ClientTable = {
  program: "graft-members",
  intro: "members.help.intro",
  commands: [
    { name: "list", synopsis: "list", help: "members.help.command.list" },
    { name: "remove", synopsis: "remove ID", help: "members.help.command.remove" },
    { name: "lead", synopsis: "lead [ID]", help: "members.help.command.lead" },
  ],
  flags: clientFlags("10s"),
  takenBy: {},
  exit: "members.help.exit",
};

/** Parses the arguments of `graft-members`, without the program name. */
export const parseMembersArguments = (args: readonly string[], env: EnvVars): Invocation<MembersSettings> =>
  parseClientArguments(MEMBERS_TABLE, args, env, (typed) => ({ request: requestOf(typed) }));

function requestOf({ command, operands }: TypedCommand): MembersRequest {
  const [operand, ...more] = operands;
  const id = operand === undefined ? null : parseName(operand);
  const isGood = more.length === 0 && (operand === undefined || id !== null);
  if (command === "list" && operands.length === 0) return { type: "list" };
  if (command === "remove" && isGood && id !== null) return { type: "remove", id };
  if (command === "lead" && isGood) return { type: "lead", id };
  throw new UsageError({ type: "badArguments", command });
}
