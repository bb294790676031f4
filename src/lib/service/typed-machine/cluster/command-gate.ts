/**
 * Decides from the members' announcements whether the leader may run a command of a typed state machine. Each member
 * announces the names of its commands in its heartbeat acknowledgements.
 *
 * The first outcome waits until every member has announced a typed machine, because a member without one stops there.
 *
 * From then on a member applies an outcome without knowing its command. But a new command may leave a state that the
 * old handlers misread, and any member may lead next. So a command is refused while a member has last announced
 * a typed machine without it. That includes a member that is down, because it may return with the same handlers.
 *
 * A new leader waits only for the announcements of a majority, so that a failover takes no longer. For the others it
 * goes by what earlier leaders have heard (`member-commands.ts`). If such a member lacked a command, that command
 * waits for the member's answer. It is refused once the member has been silent for a second, or for the longest
 * election timeout if that is longer.
 */

import type { Clock } from "../../../platform/clock.ts";
import { isDown, isResponsive } from "../../../raft/core/contact.ts";
import { quorumContactMs } from "../../../raft/core/leader.ts";
import type { Progress } from "../../../raft/core/progress.ts";
import { type Leader, quorumProgress, type ServerState } from "../../../raft/core/state.ts";
import { type ClientResponse, failureResponse } from "../../ports/client-listener.ts";
import type { TypedMachine } from "../typed-machine.ts";
import type { MemberCommands } from "./member-commands.ts";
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
  readonly machine: TypedMachine;
  readonly members: MemberCommands;
  readonly comparison: StateComparison;
  /** What a supervisor has seen all members announce. Its cluster can then lose a member before the first outcome. */
  readonly announcedByAll?: (() => string) | undefined;
}

export class CommandGate {
  readonly #deps: GateDeps;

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
    const { state, clock, machine, comparison } = this.#deps;
    // An earlier leader may have logged the first outcome.
    if (machine.hasOutcomes || state.appliedIndex < leader.firstIndex) return null;
    const isRecent = (progress: Progress): boolean => isResponsive(state, progress, clock.nowMs());
    const isAnswering = (progress: Progress): boolean => progress.status !== undefined && isRecent(progress);
    const unannounced = this.#withoutMachine(leader);
    const lacking = unannounced.filter(isAnswering);
    if (lacking.length > 0) return notStarted(lacking, "Start those named with the module (--state-machine FILE)");
    const awaited = unannounced.length > 0 ? unannounced : comparison.awaited;
    if (awaited.length === 0 || awaited.some(isAnswering)) return null;
    if (awaited.some(isRecent)) return NOT_READY;
    return unannounced.length > 0 ? notStarted(awaited, BRING_BACK) : notCompared(awaited);
  }

  /** Returns the other members for whose sake the leader would not run `command` now. */
  holdingUp(leader: Leader, command: string): string[] {
    const { machine, comparison } = this.#deps;
    const awaited = machine.hasOutcomes ? [] : [...this.#withoutMachine(leader), ...comparison.awaited];
    return [...new Set(idsOf([...awaited, ...this.#lacking(leader, machine.matcher(command))]))];
  }

  /** Whether a majority of the voters has told this leader which commands it knows. */
  hasAnnouncements(leader: Leader): boolean {
    return quorumProgress(this.#deps.state, leader, 1, ({ status }) => (status === undefined ? 0 : 1)) === 1;
  }

  /** Whether the leader has learned all that it can of the members' commands, and so may pass them on. */
  knowsAllMembers(leader: Leader): boolean {
    if (this.#deps.members.hasRecord) return true;
    const unheard = [...leader.progress.values()].filter(lacksStatus);
    return this.#downAmong(leader, unheard).length === unheard.length;
  }

  /** Returns the response that refuses a client's command, or null if the command may wait for its trial. */
  refusal(bytes: Uint8Array): ClientResponse | null {
    const { state, machine } = this.#deps;
    const call = machine.nameOf(bytes);
    if ("problem" in call) return failureResponse("INVALID_REQUEST", call.problem);
    const { role: leader } = state;
    // An earlier leader may have executed the command.
    if (leader.name !== "leader" || state.appliedIndex < leader.firstIndex)
      return machine.matcher(call.name)(machine.announcement) ? null : NOT_READY;
    return this.#refusalOf(leader, call.name);
  }

  /**
   * Checks again just before the trial, because announcements may have arrived since. The state machine has applied the
   * leader's first entry by then, even if the core has not been told yet.
   */
  lateRefusal(leader: Leader, bytes: Uint8Array): ClientResponse | null {
    const { machine } = this.#deps;
    if (this.#lacking(leader, (announcement) => announcement === machine.announcement).length === 0) return null;
    const call = machine.nameOf(bytes);
    return "name" in call ? this.#refusalOf(leader, call.name) : null;
  }

  #refusalOf(leader: Leader, command: string): ClientResponse | null {
    const { state, machine } = this.#deps;
    const isIn = machine.matcher(command);
    const lacking = this.#lacking(leader, isIn);
    const down = this.#downAmong(leader, lacking);
    // A member that has yet to answer may have got the command meanwhile, so it only delays the command.
    const ids = idsOf(lacking.filter((progress) => !lacksStatus(progress) || down.includes(progress)));
    if (!isIn(machine.announcement)) ids.push(state.self.id);
    if (ids.length > 0) return notAnnounced(command, ids, idsOf(down));
    // Until a majority has answered, the command waits, and `lateRefusal` decides.
    return lacking.length > 0 && this.hasAnnouncements(leader) ? NOT_READY : null;
  }

  /** The members whose last announcement does not suffice. Learners are among them, because they become voters. */
  #lacking(leader: Leader, suffices: (announcement: string) => boolean): Progress[] {
    return [...leader.progress.values()].filter((progress) => {
      const announcement = this.#deps.members.announcementOf(leader, progress);
      return announcement !== "" && !suffices(announcement);
    });
  }

  /** Silence counts only up to the majority's last answer. After a long handler, all members would seem to be down. */
  #downAmong(leader: Leader, members: readonly Progress[]): Progress[] {
    const { state, clock } = this.#deps;
    return members.filter((progress) => isDown(state, progress, quorumContactMs(state, leader, clock.nowMs())));
  }

  /** A leader logged commands only once all members had a typed state machine. */
  #withoutMachine(leader: Leader): Progress[] {
    const { machine, announcedByAll } = this.#deps;
    if (machine.hasCommands || (announcedByAll?.() ?? "") !== "") return [];
    return [...leader.progress.values()].filter((progress) => !hasMachine(progress));
  }
}

/** A vote shows that a member is up, but its commands come only with its first heartbeat acknowledgement. */
const lacksStatus = ({ status }: Progress): boolean => status === undefined;

const hasMachine = ({ status }: Progress): boolean => (status?.commands ?? "") !== "";

const idsOf = (members: readonly Progress[]): string[] => members.map(({ member }) => member.id);

const listOf = (ids: readonly string[]): string => ids.toSorted().join(", ");

const NOT_ENABLED = { type: "error", code: "FEATURE_NOT_ENABLED", mayHaveExecuted: false, leader: null } as const;

function notAnnounced(command: string, ids: readonly string[], down: readonly string[]): ClientResponse {
  const nodes = listOf(ids);
  const advice =
    down.length === 0
      ? ""
      : `. The leader gets no answer from ${listOf(down)}: start each with such a state machine, or remove it`;
  const message = `the command "${command}" has not been announced by ${nodes}. Check the name, or deploy a state machine that has it there${advice}`;
  return { ...NOT_ENABLED, message, nodes, command };
}

function notStarted(members: readonly Progress[], advice: string): ClientResponse {
  const nodes = listOf(idsOf(members));
  const message = `the state machine starts once every member has it, and it has not been announced by ${nodes}. ${advice}`;
  return { ...NOT_ENABLED, message, nodes };
}

function notCompared(members: readonly Progress[]): ClientResponse {
  const nodes = listOf(idsOf(members));
  const message = `the voters must compare their state machines once, and ${nodes} must take part. ${BRING_BACK}`;
  return { ...NOT_ENABLED, message, nodes };
}
