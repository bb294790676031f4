/**
 * Decides from the members' announcements whether the leader may run a command of a typed state machine. Each member
 * announces the names of its commands in its heartbeat acknowledgements, and nothing of that is stored.
 *
 * The first outcome waits until every member has announced a typed machine, because a member without one stops there.
 *
 * From then on a member applies an outcome without knowing its command. But a new command may leave a state that the
 * old handlers misread, and any member may lead next. So a command is refused while a member that answers has announced
 * a typed machine without it. A member that is down blocks nothing.
 *
 * A new leader waits only for the announcements of a majority, so that a failover takes no longer. For the others it
 * relies on the *common commands*: those that all answering members had when a leader last knew them all. Heartbeats
 * carry them, and each node keeps the last in memory. A leader that has heard none since its start uses its followers'.
 */
import { quorumContactMs } from "../raft/core/leader.ts";
import { downAfterMs } from "../raft/core/membership.ts";
import type { FollowerStatus, Heartbeat, Message } from "../raft/core/message.ts";
import type { Progress } from "../raft/core/progress.ts";
import { type Leader, quorumProgress, type ServerState } from "../raft/core/state.ts";
import { type ClientResponse, failureResponse } from "../raft/ports/client-listener.ts";
import type { Clock } from "../raft/ports/clock.ts";
import type { CommandNames } from "../store/machine/command-names.ts";
import type { StateComparison } from "./migration/state-comparison.ts";

const NOT_READY = failureResponse(
  "NOT_LEADER",
  "the leader does not know the members' commands yet, so the command was not executed: try again",
  false,
  null,
);

const BRING_BACK = "Those named do not answer the leader, so start, reconnect or remove them";

interface GateDeps {
  readonly state: ServerState;
  readonly clock: Pick<Clock, "nowMs">;
  readonly names: CommandNames;
  readonly comparison: StateComparison;
  /** What a supervisor has seen all members announce. Its cluster can then lose a member before the first outcome. */
  readonly announcedByAll?: (() => string) | undefined;
}

export class CommandGate {
  readonly #deps: GateDeps;
  /** The common commands that this node has last heard or sent. */
  #common: string | null = null;

  constructor(deps: GateDeps) {
    this.#deps = deps;
  }

  mayLogFirstOutcome(leader: Leader): boolean {
    return this.#withoutMachine(leader).length === 0 && this.#deps.comparison.mayLogState(leader);
  }

  /**
   * Returns why the first outcome is held up, or null if calls may wait for it. A command does not wait for a member
   * that has yet to answer: if its client had sent it again meanwhile, the refusal would leave its outcome uncertain.
   */
  startRefusal(leader: Leader): ClientResponse | null {
    const { state, clock, names, comparison } = this.#deps;
    // An earlier leader may have logged the first outcome.
    if (names.hasOutcomes || state.appliedIndex < leader.firstIndex) return null;
    const isRecent = ({ answeredMs }: Progress): boolean =>
      clock.nowMs() - answeredMs < state.timing.electionTimeoutMaxMs;
    const isAnswering = (progress: Progress): boolean => progress.status !== undefined && isRecent(progress);
    const unannounced = this.#withoutMachine(leader);
    const lacking = unannounced.filter(isAnswering);
    if (lacking.length > 0) return notStarted(lacking, "Start those named with the module (--state-machine FILE)");
    const awaited = unannounced.length > 0 ? unannounced : comparison.awaited;
    if (awaited.length === 0 || awaited.some(isAnswering)) return null;
    if (awaited.some(isRecent)) return NOT_READY;
    return unannounced.length > 0 ? notStarted(awaited, BRING_BACK) : notCompared(awaited);
  }

  /** Whether a majority of the voters has told this leader which commands it knows. */
  hasAnnouncements(leader: Leader): boolean {
    return quorumProgress(this.#deps.state, leader, 1, ({ status }) => (status === undefined ? 0 : 1)) === 1;
  }

  /** Call this with each message that arrives. */
  hear({ term, body }: Message): void {
    if (body.type === "heartbeat" && term >= this.#deps.state.term) this.#common = body.commonCommands ?? this.#common;
  }

  heartbeatFields(): Partial<Heartbeat> {
    const { state, names } = this.#deps;
    if (state.role.name !== "leader") return {};
    const answering = this.#answering(state.role);
    if (answering.some(isUnheard)) return {};
    this.#common = names.commonWith(answering.filter(hasMachine).map(announcementOf));
    return { commonCommands: this.#common };
  }

  statusFields(): Partial<FollowerStatus> {
    if (this.#common === null || this.#common === this.#deps.names.announcement) return {};
    return { commonCommands: this.#common };
  }

  /** Returns the response that refuses a client's command, or null if the command may wait for its trial. */
  refusal(bytes: Uint8Array): ClientResponse | null {
    const { state, names } = this.#deps;
    const call = names.nameOf(bytes);
    if ("problem" in call) return failureResponse("INVALID_REQUEST", call.problem);
    const { role: leader } = state;
    // An earlier leader may have executed the command.
    if (leader.name !== "leader" || state.appliedIndex < leader.firstIndex)
      return names.matcher(call.name)(names.announcement) ? null : NOT_READY;
    return this.#refusalOf(leader, call.name);
  }

  /**
   * Checks again just before the trial, because announcements may have arrived since. The state machine has applied the
   * leader's first entry by then, even if the core has not been told yet.
   */
  lateRefusal(leader: Leader, bytes: Uint8Array): ClientResponse | null {
    const { names } = this.#deps;
    const mayDiffer = (progress: Progress): boolean =>
      isUnheard(progress) || (hasMachine(progress) && announcementOf(progress) !== names.announcement);
    if (!this.#answering(leader).some(mayDiffer)) return null;
    const call = names.nameOf(bytes);
    return "name" in call ? this.#refusalOf(leader, call.name) : null;
  }

  #refusalOf(leader: Leader, command: string): ClientResponse | null {
    const { state, names } = this.#deps;
    const isIn = names.matcher(command);
    const answering = this.#answering(leader);
    const ids = isIn(names.announcement) ? [] : [state.self.id];
    for (const progress of answering)
      if (hasMachine(progress) && !isIn(announcementOf(progress))) ids.push(progress.member.id);
    if (ids.length > 0) return notAnnounced(command, ids);
    // Until a majority has answered, the command waits, and `lateRefusal` decides.
    if (!answering.some(isUnheard) || !this.hasAnnouncements(leader)) return null;
    // The common commands may be outdated, so they can delay a command, but never make it fail.
    return this.#lastCommon(leader).every(isIn) ? null : NOT_READY;
  }

  /** The members that do not count as down. Learners are among them, because they become voters. */
  #answering(leader: Leader): Progress[] {
    const { state, clock } = this.#deps;
    // Silence is measured against the answers of the majority. After a long handler, all members would seem to be down.
    const sinceMs = quorumContactMs(state, leader, clock.nowMs()) - downAfterMs(state);
    return [...leader.progress.values()].filter(({ answeredMs }) => answeredMs >= sinceMs);
  }

  #lastCommon(leader: Leader): string[] {
    if (this.#common !== null) return [this.#common];
    return [...leader.progress.values()].flatMap(({ status }) => status?.commonCommands ?? []);
  }

  /** A leader logged commands only once all members had a typed state machine. */
  #withoutMachine(leader: Leader): Progress[] {
    const { names, announcedByAll } = this.#deps;
    if (names.hasCommands || (announcedByAll?.() ?? "") !== "") return [];
    return [...leader.progress.values()].filter((progress) => !hasMachine(progress));
  }
}

const isUnheard = ({ status }: Progress): boolean => status === undefined;

const announcementOf = ({ status }: Progress): string => status?.commands ?? "";

const hasMachine = (progress: Progress): boolean => announcementOf(progress) !== "";

const listOf = (ids: readonly string[]): string => ids.toSorted().join(", ");

const NOT_ENABLED = { type: "error", code: "FEATURE_NOT_ENABLED", mayHaveExecuted: false, leader: null } as const;

function notAnnounced(command: string, ids: readonly string[]): ClientResponse {
  const nodes = listOf(ids);
  const message = `the command "${command}" has not been announced by ${nodes}. Check the name, or deploy a state machine that has it there`;
  return { ...NOT_ENABLED, message, nodes, command };
}

function notStarted(members: readonly Progress[], advice: string): ClientResponse {
  const nodes = listOf(members.map(({ member }) => member.id));
  const message = `the state machine starts once every member has it, and it has not been announced by ${nodes}. ${advice}`;
  return { ...NOT_ENABLED, message, nodes };
}

function notCompared(members: readonly Progress[]): ClientResponse {
  const nodes = listOf(members.map(({ member }) => member.id));
  const message = `the voters must compare their state machines once, and ${nodes} must take part. ${BRING_BACK}`;
  return { ...NOT_ENABLED, message, nodes };
}
