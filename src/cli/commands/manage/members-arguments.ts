/** The subcommands and flags of `graft-members`. */

import type { Text } from "../../../i18n/messages.ts";
import type { MembersRequest } from "../../../lib/raft/driver/members-report.ts";
import { REMOVAL_TIMEOUT_MS } from "../../../lib/raft/ports/members.ts";
import { parseName } from "../../args/arguments.ts";
import { type ClusterTarget, clientFlags, targetOf } from "../../args/client-flags.ts";
import type { TypedCommand } from "../../framework/define-command.ts";

export type MembersSettings = ClusterTarget & { readonly request: MembersRequest };

export const MEMBERS_SYNTAX = {
  name: "graft-members",
  intro: "members.help.intro",
  subcommands: [
    { name: "list", synopsis: "list", help: "members.help.command.list" },
    { name: "remove", synopsis: "remove ID", help: "members.help.command.remove" },
    { name: "lead", synopsis: "lead [ID]", help: "members.help.command.lead" },
  ],
  synonyms: { ls: "list", rm: "remove", delete: "remove", transfer: "lead", "move-leader": "lead" },
  guesses: new Map<string, Text>([
    ["add", "members.howToJoin"],
    ["join", "members.howToJoin"],
    ["revive", "graft.howToRestart"],
    ["restart", "graft.howToRestart"],
  ]),
  flags: clientFlags("10s"),
  flagHelp: { timeout: "members.help.timeout" },
  examples: [["lead n2", "example.members"]],
  exit: "members.help.exit",
  settingsOf,
} as const;

function settingsOf(typed: TypedCommand): MembersSettings {
  const settings = { ...targetOf(typed), request: requestOf(typed) };
  const waitsLonger = settings.request.type === "remove" && !typed.given.has("timeout");
  return waitsLonger ? { ...settings, timeoutMs: REMOVAL_TIMEOUT_MS } : settings;
}

function requestOf({ command, operands, badArguments }: TypedCommand): MembersRequest {
  const [operand, ...more] = operands;
  const id = operand === undefined ? null : parseName(operand);
  const isGood = more.length === 0 && (operand === undefined || id !== null);
  if (command === "list" && operands.length === 0) return { type: "list" };
  if (command === "remove" && isGood && id !== null) return { type: "remove", id };
  if (command === "lead" && isGood) return { type: "lead", id };
  throw badArguments();
}
