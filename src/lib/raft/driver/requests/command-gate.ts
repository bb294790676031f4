/**
 * Decides whether the leader may take a command of a typed state machine.
 *
 * Once the machine logs outcomes, only the leader must know the command. The first outcome waits until every member has
 * announced a typed machine, because a member without one stops there.
 *
 * Below feature level 4 the command itself is logged, so every member must know its name. A member would stop at such a
 * command, and during a rolling deploy only some members know a new one.
 *
 * Members announce their names in heartbeat acknowledgements, which a new leader never gets from a member that is down.
 * So once all members have announced a name, the leader logs that the name is *in use*. From then on only a member that
 * responds without the name blocks the command.
 *
 * A state machine does not start below level 4 while a member has run without it. Either the cluster is one of keys, or
 * that member may have missed commands. This lets `prevailing-state.ts` distrust the state of such a member.
 *
 * A supervisor that has started all members has seen their announcements before any leader has. The names that they
 * share count as in use too, so a cluster can lose a member before its first leader has logged anything.
 */
import { enabledFeatureLevel } from "../../core/extensions/feature-level.ts";
import type { Progress } from "../../core/progress.ts";
import type { Leader, ServerState } from "../../core/state.ts";
import { type ClientResponse, failureResponse } from "../../ports/client-listener.ts";
import type { CommandNames } from "../../ports/command-names.ts";
import { OUTCOME_LEVEL } from "../../ports/outcomes.ts";
import { encodeEnvelope } from "../apply/envelope.ts";
import { levelRefusal } from "./level-refusal.ts";
import type { WriteRequest } from "./pending-proposals.ts";
import type { StateComparison } from "./state-comparison.ts";

const NOT_READY = "the leader does not know the members' commands yet, so the command was not executed: try again";

interface GateDeps {
  readonly state: ServerState;
  readonly names: CommandNames;
  readonly comparison: Pick<StateComparison, "awaited">;
  readonly hasRunWithoutMachine: boolean;
  readonly announcedByAll?: (() => string) | undefined;
}

export class CommandGate {
  readonly #state: ServerState;
  readonly #names: CommandNames;
  readonly #comparison: GateDeps["comparison"];
  readonly #hasRunWithoutMachine: boolean;
  readonly #announcedByAll: () => string;
  #nextRecordMs = Number.NEGATIVE_INFINITY;

  constructor({ state, names, comparison, hasRunWithoutMachine, announcedByAll = (): string => "" }: GateDeps) {
    this.#state = state;
    this.#names = names;
    this.#comparison = comparison;
    this.#hasRunWithoutMachine = hasRunWithoutMachine;
    this.#announcedByAll = announcedByAll;
  }

  /** Whether a command that is logged now must be logged as its outcome. */
  get needsOutcomes(): boolean {
    return this.#names.hasOutcomes || enabledFeatureLevel(this.#state) >= OUTCOME_LEVEL;
  }

  /** Whether all members are known to have a typed state machine. A name in use shows that they all had one. */
  allHaveMachine(leader: Leader): boolean {
    if (this.#names.hasCommands || hasMachine(this.#announcedByAll())) return true;
    return hasMachine(this.#names.announcement) && membersWithout(leader, hasMachine).length === 0;
  }

  /** Returns the response that refuses a client's command, or null if the command may be logged. */
  refusal(request: WriteRequest, nowMs: number, leaderId: string | null): ClientResponse | null {
    if (request.type !== "propose" || (request.pipelining?.target ?? "machine") !== "machine") return null;
    const call = this.#names.nameOf(request.command);
    if ("problem" in call) return failureResponse("INVALID_REQUEST", call.problem);
    const { role, self, appliedIndex } = this.#state;
    const { name } = call;
    const isIn = this.#names.matcher(name);
    const isKnownHere = isIn(this.#names.announcement);
    if (isKnownHere && this.#names.hasOutcomes) return null;
    const isInUse = this.#names.isInUse(name) || isIn(this.#announcedByAll());
    if (role.name !== "leader") return isKnownHere && isInUse ? null : notReady(leaderId);
    const isRecent = ({ answeredMs }: Progress): boolean =>
      nowMs - answeredMs < this.#state.timing.electionTimeoutMaxMs;
    if (this.needsOutcomes) {
      // An earlier leader may have executed the command, or logged the first outcome.
      if (appliedIndex < role.firstIndex && !isKnownHere) return notReady(leaderId);
      if (!isKnownHere) return notEnabled(name, [self.id], IS_MISSING);
      if (this.allHaveMachine(role)) {
        // The report of a voter that answers may yet decide the comparison.
        const { awaited } = this.#comparison;
        return awaited.length === 0 || awaited.some(isRecent) ? null : notCompared(idsOf(awaited));
      }
      if (appliedIndex < role.firstIndex) return notReady(leaderId);
    } else if (this.#startsOnlyWithOutcomes(role))
      return appliedIndex < role.firstIndex ? notReady(leaderId) : levelRefusal(this.#state, OUTCOME_LEVEL, nowMs);

    const unannounced = membersWithout(role, this.needsOutcomes ? hasMachine : isIn);
    const lacking = unannounced.filter((progress) => progress.answeredRound > 0 && isRecent(progress));
    if (!isKnownHere) return notEnabled(name, [self.id, ...idsOf(lacking)], IS_MISSING);
    if (lacking.length > 0) return notEnabled(name, idsOf(lacking), IS_MISSING);
    if (isInUse || unannounced.length === 0) return null;
    // A new leader may yet hear from a member, or apply the entry that says that the name is in use.
    if (unannounced.some(isRecent) || appliedIndex < role.firstIndex) return notReady(leaderId);
    return notEnabled(name, idsOf(unannounced), IS_SILENT);
  }

  /** Returns the envelope that records the names that all members have newly announced, or null if none is due. */
  takeRecord(nowMs: number): Uint8Array | null {
    const { role, appliedIndex, timing } = this.#state;
    if (this.#names.unused.length === 0 || nowMs < this.#nextRecordMs) return null;
    if (role.name !== "leader" || appliedIndex < role.firstIndex || this.needsOutcomes) return null;
    if (this.#startsOnlyWithOutcomes(role)) return null;
    const isAgreed = (name: string): boolean =>
      this.#names.matcher(name)(this.#announcedByAll()) || membersWithout(role, this.#names.matcher(name)).length === 0;
    const agreed = this.#names.unused.filter(isAgreed);
    if (agreed.length === 0) return null;
    // The record is repeated if it has not been applied by then. A second copy changes nothing.
    this.#nextRecordMs = nowMs + timing.electionTimeoutMaxMs;
    return encodeEnvelope({ type: "propose", clientId: 0, sequence: 0, command: this.#names.encodeInUse(agreed) });
  }

  #startsOnlyWithOutcomes(leader: Leader): boolean {
    if (this.#names.hasCommands) return false;
    const members = [...leader.progress.values()];
    return this.#hasRunWithoutMachine || members.some(({ status }) => status?.hasRunWithoutMachine === true);
  }
}

const hasMachine = (announcement: string): boolean => announcement !== "";

const notReady = (leaderId: string | null): ClientResponse => failureResponse("NOT_LEADER", NOT_READY, false, leaderId);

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

function notCompared(ids: readonly string[]): ClientResponse {
  const nodes = ids.toSorted().join(", ");
  const message = `the voters must compare their state machines once, and ${nodes} must take part. Those named do not answer the leader, so start, reconnect or remove them`;
  return { type: "error", code: "FEATURE_NOT_ENABLED", message, mayHaveExecuted: false, leader: null, nodes };
}
