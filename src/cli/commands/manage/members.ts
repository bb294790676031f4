/** `graft-members`: lists and removes the members of a running cluster, and transfers leadership. */

import { formatSpan } from "../../../i18n/format.ts";
import type { Translate } from "../../../i18n/messages.ts";
import { columns, printable } from "../../../i18n/text-width.ts";
import { connectMembers } from "../../../lib/client/session/connect.ts";
import type { NatsSecurity } from "../../../lib/node/options.ts";
import { looksSilent } from "../../../lib/raft/core/contact.ts";
import type { MemberReport, MembersReport } from "../../../lib/raft/driver/members-report.ts";
import { connectionOptions } from "../../args/client-flags.ts";
import type { CommandEnvironment } from "../../environment.ts";
import type { ExitCode } from "../../framework/command.ts";
import { type CommandRun, defineCommand } from "../../framework/define-command.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { ProgressBar } from "../../terminal/progress-bar.ts";
import { MEMBERS_SYNTAX, type MembersSettings } from "./members-arguments.ts";

/** The subset of the membership client that the command needs. */
export interface MembersOperations {
  list(): Promise<MembersReport>;
  remove(id: string): Promise<void>;
  lead(id: string | null): Promise<void>;
}

export interface MembersTarget extends NatsSecurity {
  readonly servers: readonly string[];
  readonly cluster: string;
  readonly clusterId?: string;
  readonly callTimeoutMs: number;
}

export interface MembersCommandEnvironment extends CommandEnvironment {
  readonly connect: (target: MembersTarget) => Promise<{ readonly client: MembersOperations; close(): Promise<void> }>;
}

export const MEMBERS_COMMAND = defineCommand<MembersSettings, MembersCommandEnvironment>({
  ...MEMBERS_SYNTAX,
  perform: connectAndPerform,
  processEnvironment: () => ({
    ...thisProcess,
    connect: (target) => connectMembers({ ...target, name: "graft-members" }),
  }),
});

async function connectAndPerform(
  run: CommandRun,
  settings: MembersSettings,
  environment: MembersCommandEnvironment,
): Promise<ExitCode> {
  const connection = await environment.connect(connectionOptions(settings));
  try {
    return await perform(run, connection.client, settings, new ProgressBar(run.stderr, environment.nowMs));
  } finally {
    await connection.close();
  }
}

async function perform(
  run: CommandRun,
  client: MembersOperations,
  { request }: MembersSettings,
  progress: ProgressBar,
): Promise<ExitCode> {
  if (request.type === "list") {
    list(run, await client.list());
    return 0;
  }
  const { type, id } = request;
  if (type === "remove") progress.showText(run.translate("members.removing", { node: id }), "…");
  await (type === "remove" ? client.remove(id) : client.lead(id)).finally(() => progress.clear());
  run.emitJson(type, { id });
  const text = type === "remove" ? run.translate("members.removed", { node: id }) : run.translate("members.handedOver");
  run.print(text);
  return 0;
}

function list(run: CommandRun, { cluster, term, members, featureLevel, leaseMs }: MembersReport): void {
  for (const member of members) run.emitJson("member", member);
  run.emitJson("members", { cluster, term, count: members.length, featureLevel, leaseMs });
  const rows = members.map((member) => [printable(member.id), described(run.translate, member)] as const);
  for (const row of columns(rows)) run.print(row.trimStart());
}

function described(translate: Translate, member: MemberReport): string {
  const { silentMs, behind } = member;
  const role = member.role === "learner" ? translate("members.learner") : translate(`role.${member.role}`);
  if (looksSilent(silentMs))
    return translate("members.silent", { role, time: formatSpan(silentMs, translate.language) });
  if (member.replaying) return translate("members.replaying", { role, count: behind ?? 0 });
  return behind === null || behind === 0 ? role : translate("members.behind", { role, count: behind });
}
