/**
 * Knows which commands each member has last announced, even if this node has never heard that member.
 *
 * A member announces its commands in its heartbeat acknowledgements, which only the leader receives. So heartbeats
 * carry a *record* of all announcements: the *common commands*, which all members have, and each member's *extra*
 * ones. Outside a rollout there are no extras. Every node keeps the last record, also on disk. A new leader goes by it
 * for each member that has not answered, and passes it on, for as long as that member stays down.
 *
 * A folder of 0.17 or older holds no record, and its node may lead before it has heard one. It then goes by the common
 * commands that its followers repeat. If they know none either, a member that is down is taken to have those of the
 * others.
 */

import type { GraftError } from "../../../errors.ts";
import type { Message } from "../../../raft/core/message.ts";
import type { Progress } from "../../../raft/core/progress.ts";
import type { Leader, ServerState } from "../../../raft/core/state.ts";
import type { NodeId } from "../../../raft/core/types.ts";
import { COMMANDS_BYTES_MAX } from "../../../wire/shapes.ts";
import type { CommandsFile, CommandsRecord } from "../../ports/commands-file.ts";
import { type ServiceHeartbeat, type ServiceStatus, serviceStatusOf } from "../../ports/message-fields.ts";
import { commonAnnouncement, hashesIn } from "../announcement.ts";
import type { TypedMachine } from "../typed-machine.ts";

interface MemberCommandsDeps {
  readonly state: ServerState;
  readonly machine: TypedMachine;
  readonly commandsFile: CommandsFile;
  fail(error: GraftError): void;
}

export class MemberCommands {
  readonly #deps: MemberCommandsDeps;
  /** The record that this node has last heard or sent. */
  #record: CommandsRecord | null;

  constructor(deps: MemberCommandsDeps) {
    this.#deps = deps;
    this.#record = deps.commandsFile.stored;
  }

  get hasRecord(): boolean {
    return this.#record !== null;
  }

  /** Call this with each message that arrives. */
  hear({ term, body }: Message): void {
    if (body.type !== "heartbeat" || term < this.#deps.state.term) return;
    const { commonCommands, extraCommands = "" }: ServiceHeartbeat = body;
    if (commonCommands !== undefined) this.#keep({ commonCommands, extraCommands });
  }

  /** Returns what a member has last announced. It is empty if the member has no typed machine, or nothing is known. */
  announcementOf(leader: Leader, { member, status }: Progress): string {
    if (status !== undefined) return status.commands ?? "";
    if (this.#record !== null) return announcementIn(this.#record, member.id);
    const [first, ...others] = [...leader.progress.values()].flatMap(
      (other) => serviceStatusOf(other)?.commonCommands ?? [],
    );
    return first === undefined ? "" : commonAnnouncement(first, others);
  }

  /** Brings the record up to date, and returns it as a heartbeat carries it. */
  heartbeatFields(leader: Leader): Partial<ServiceHeartbeat> {
    const { state, machine } = this.#deps;
    const announcements = new Map([[state.self.id, machine.announcement]]);
    for (const [id, progress] of leader.progress) {
      const announcement = this.announcementOf(leader, progress);
      if (announcement !== "") announcements.set(id, announcement);
    }
    const commonCommands = commonAnnouncement(machine.announcement, [...announcements.values()]);
    const extraCommands = extrasOf(announcements, commonCommands);
    this.#keep({ commonCommands, extraCommands });
    return extraCommands === "" ? { commonCommands } : { commonCommands, extraCommands };
  }

  statusFields(): Partial<ServiceStatus> {
    if (this.#record === null || this.#record.commonCommands === this.#deps.machine.announcement) return {};
    return { commonCommands: this.#record.commonCommands };
  }

  #keep(record: CommandsRecord): void {
    this.#record = record;
    this.#deps.commandsFile.save(record).catch(this.#deps.fail);
  }
}

/**
 * Returns a text such as `n1,n3:AbCdEf,GhIjKl n2:AbCdEf`. Members with the same extras share an entry, so the text
 * grows with the number of versions. An entry that does not fit into a heartbeat is left out, which can only make a
 * later leader refuse its commands.
 */
function extrasOf(announcements: ReadonlyMap<NodeId, string>, common: string): string {
  const idsByExtras = new Map<string, NodeId[]>();
  for (const [id, announcement] of [...announcements].sort(([one], [other]) => (one < other ? -1 : 1))) {
    const hashes = announcement === common ? [] : hashesIn(announcement).filter((hash) => !common.includes(hash));
    const extras = hashes.join(",");
    if (extras !== "") idsByExtras.set(extras, [...(idsByExtras.get(extras) ?? []), id]);
  }
  let text = "";
  for (const [extras, ids] of idsByExtras) {
    const longer = `${text} ${ids.join(",")}:${extras}`.trimStart();
    if (Buffer.byteLength(longer) <= COMMANDS_BYTES_MAX) text = longer;
  }
  return text;
}

function announcementIn({ commonCommands, extraCommands }: CommandsRecord, id: NodeId): string {
  for (const entry of extraCommands.split(" ")) {
    const [ids = "", extras = ""] = entry.split(":");
    if (ids.split(",").includes(id)) return [...hashesIn(commonCommands), ...hashesIn(extras)].sort().join(",");
  }
  return commonCommands;
}
