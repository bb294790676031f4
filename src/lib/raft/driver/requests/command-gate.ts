/**
 * Keeps a named command out of the log unless every member knows its name. A member would stop at such a command, and
 * during a rolling deploy only some members know a new one.
 *
 * Members announce their names in heartbeat acknowledgements, which a new leader never gets from a member that is down.
 * So once all members have announced a name, the leader logs that the name is *in use*. From then on only a member that
 * responds without the name blocks the command.
 *
 * A supervisor that has started all members has seen their announcements before any leader has. The names that they
 * share count as in use too, so a cluster can lose a member before its first leader has logged anything.
 */
import type { Progress } from "../../core/progress.ts";
import type { Leader, ServerState } from "../../core/state.ts";
import { type ClientResponse, failureResponse } from "../../ports/client-listener.ts";
import type { CommandNames } from "../../ports/command-names.ts";
import { encodeEnvelope } from "../apply/envelope.ts";
import type { WriteRequest } from "./pending-proposals.ts";

const NOT_READY = "the leader does not know the members' commands yet, so the command was not executed: try again";

export class CommandGate {
  readonly #state: ServerState;
  readonly #names: CommandNames;
  readonly #announcedByAll: () => string;
  #nextRecordMs = Number.NEGATIVE_INFINITY;

  constructor(state: ServerState, names: CommandNames, announcedByAll = (): string => "") {
    this.#state = state;
    this.#names = names;
    this.#announcedByAll = announcedByAll;
  }

  /** Returns the response that refuses a client's command, or null if the command may be logged. */
  refusal(request: WriteRequest, nowMs: number, leaderId: string | null): ClientResponse | null {
    if (request.type !== "propose" || (request.pipelining?.target ?? "machine") !== "machine") return null;
    const call = this.#names.nameOf(request.command);
    if ("problem" in call) return failureResponse("INVALID_REQUEST", call.problem);
    const { role, self, appliedIndex } = this.#state;
    const isIn = this.#names.matcher(call.name);
    const isKnownHere = isIn(this.#names.announcement);
    const isInUse = this.#names.isInUse(call.name) || isIn(this.#announcedByAll());
    if (role.name !== "leader")
      return isKnownHere && isInUse ? null : failureResponse("NOT_LEADER", NOT_READY, false, leaderId);

    const unannounced = membersWithout(role, isIn);
    const isRecent = ({ answeredMs }: Progress): boolean =>
      nowMs - answeredMs < this.#state.timing.electionTimeoutMaxMs;
    const lacking = unannounced.filter((progress) => progress.answeredRound > 0 && isRecent(progress));
    if (!isKnownHere) return notEnabled(call.name, [self.id, ...idsOf(lacking)], IS_MISSING);
    if (lacking.length > 0) return notEnabled(call.name, idsOf(lacking), IS_MISSING);
    if (isInUse || unannounced.length === 0) return null;
    // A new leader may yet hear from a member, or apply the entry that says that the name is in use.
    if (unannounced.some(isRecent) || appliedIndex < role.firstIndex)
      return failureResponse("NOT_LEADER", NOT_READY, false, leaderId);
    return notEnabled(call.name, idsOf(unannounced), IS_SILENT);
  }

  /** Returns the envelope that records the names that all members have newly announced, or null if none is due. */
  takeRecord(nowMs: number): Uint8Array | null {
    const { role, appliedIndex, timing } = this.#state;
    if (this.#names.unused.length === 0 || nowMs < this.#nextRecordMs) return null;
    if (role.name !== "leader" || appliedIndex < role.firstIndex) return null;
    const isAgreed = (name: string): boolean =>
      this.#names.matcher(name)(this.#announcedByAll()) || membersWithout(role, this.#names.matcher(name)).length === 0;
    const agreed = this.#names.unused.filter(isAgreed);
    if (agreed.length === 0) return null;
    // The record is repeated if it has not been applied by then. A second copy changes nothing.
    this.#nextRecordMs = nowMs + timing.electionTimeoutMaxMs;
    return encodeEnvelope({ type: "propose", clientId: 0, sequence: 0, command: this.#names.encodeInUse(agreed) });
  }
}

/** Learners count too, because they apply the log. */
const membersWithout = (leader: Leader, isIn: (announcement: string) => boolean): Progress[] =>
  [...leader.progress.values()].filter(({ status }) => !isIn(status?.commands ?? ""));

const idsOf = (members: readonly Progress[]): string[] => members.map(({ member }) => member.id);

const IS_MISSING = "Check the name, or deploy a state machine that has it there";
const IS_SILENT =
  "Every member must confirm a new command once. Those named do not answer the leader, so start, reconnect or remove them";

function notEnabled(command: string, ids: readonly string[], advice: string): ClientResponse {
  const nodes = ids.toSorted().join(", ");
  const message = `the command "${command}" has not been announced by ${nodes}. ${advice}`;
  return { type: "error", code: "FEATURE_NOT_ENABLED", message, mayHaveExecuted: false, leader: null, nodes, command };
}
