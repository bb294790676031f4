/** `graft-members`, from its words to its exit code. Law: as in `client-run`; one line for each member. */

import { formatSpan } from "../../i18n/format.ts";
import type { Say } from "../../i18n/messages.ts";
import { printable } from "../../i18n/text-width.ts";
import type { MemberReport, MembersReport } from "../../lib/driver/members-report.ts";
import type { NatsSecurity } from "../../lib/node/options.ts";
import { columns } from "../args/help.ts";
import { MEMBERS_TABLE, type MembersSettings, parseMembersArguments } from "../args/members-arguments.ts";
import { type ClientExitCode, ClientRun, type ClientWorld } from "./client-run.ts";

/** As much of a members' client as the command line uses. */
export interface MembersAsked {
  list(): Promise<MembersReport>;
  remove(id: string): Promise<void>;
  lead(id: string | null): Promise<void>;
}

export interface MembersTarget extends NatsSecurity {
  readonly servers: readonly string[];
  readonly cluster: string;
  readonly callTimeoutMs: number;
}

export interface MembersWorld extends ClientWorld {
  readonly connect: (target: MembersTarget) => Promise<{ readonly client: MembersAsked; close(): Promise<void> }>;
}

/** Who answers each heartbeat is never silent for so long, but where heartbeats are rarer still. */
const SILENT_MS = 2000;

/** Resolves when all is done and the connection is closed; what was written may still be on its way. */
export function runMembersCommand(world: MembersWorld): Promise<ClientExitCode> {
  const run = new ClientRun(world, MEMBERS_TABLE);
  return run.run(parseMembersArguments(world.args, world.env), async (settings) => {
    const { nats: servers, security, name: cluster, timeoutMs: callTimeoutMs } = settings;
    const connection = await world.connect({ ...security, servers, cluster, callTimeoutMs });
    try {
      return await perform(run, connection.client, settings);
    } finally {
      await connection.close();
    }
  });
}

async function perform(run: ClientRun, client: MembersAsked, { request }: MembersSettings): Promise<ClientExitCode> {
  if (request.type === "list") {
    list(run, await client.list());
    return 0;
  }
  const { type, id } = request;
  await (type === "remove" ? client.remove(id) : client.lead(id));
  run.tell(type, { id });
  const text = type === "remove" ? run.say("members.removed", { node: id }) : run.say("members.handedOver");
  if (!run.json) run.stdout.write(`${text}\n`);
  return 0;
}

function list(run: ClientRun, { cluster, term, members, featureLevel, leaseMs }: MembersReport): void {
  for (const member of members) run.tell("member", member);
  run.tell("members", { cluster, term, count: members.length, featureLevel, leaseMs });
  const rows = members.map((member) => [printable(member.id), described(run.say, member)] as const);
  if (!run.json) for (const row of columns(rows)) run.stdout.write(`${row.trimStart()}\n`);
}

function described(say: Say, member: MemberReport): string {
  const { silentMs, behind } = member;
  const role = member.role === "learner" ? say("members.learner") : say(`role.${member.role}`);
  if (silentMs >= SILENT_MS) return say("members.silent", { role, time: formatSpan(silentMs) });
  if (member.replaying === true) return say("members.replaying", { role, count: behind ?? 0 });
  return behind === null || behind === 0 ? role : say("members.behind", { role, count: behind });
}
