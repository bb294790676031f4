/**
 * This folder is a node's work for a typed state machine, whose handlers and state are in `store/machine`. The driver
 * reaches it only through `TypedMachinePort`, which this file assembles from these parts:
 *
 * - `member-commands.ts` knows which commands each member has.
 * - `command-gate.ts` decides from that whether a command may run.
 * - `command-trials.ts` runs it on the leader, and turns it into the entries of its outcome.
 * - `early-queries.ts` holds queries until the log has produced a state.
 * - `migration` takes a cluster from logged commands to logged outcomes.
 */

import type { Proposal } from "../raft/core/event.ts";
import type { FollowerStatus, Heartbeat, Message } from "../raft/core/message.ts";
import type { Leader } from "../raft/core/state.ts";
import type { Index } from "../raft/core/types.ts";
import type { TypedMachineHost } from "../raft/driver/driver-deps.ts";
import type { ClientResponse, Respond } from "../raft/ports/client-listener.ts";
import type { TypedMachinePort } from "../raft/ports/typed-machine.ts";
import type { CommandNames } from "../store/machine/command-names.ts";
import { CommandGate } from "./command-gate.ts";
import { CommandTrials } from "./command-trials.ts";
import { EarlyQueries } from "./early-queries.ts";
import { MemberCommands } from "./member-commands.ts";
import { StateComparison } from "./migration/state-comparison.ts";

export interface DriverPortDeps extends TypedMachineHost {
  /** `state.preferences` must hold its announcement. */
  readonly names: CommandNames;
  /** Returns an announcement of commands that every member has made outside the protocol. */
  readonly announcedByAll?: (() => string) | undefined;
  /** Whether a node without the typed state machine has used this data folder. */
  readonly hasRunWithoutMachine: boolean;
}

export class DriverPort implements TypedMachinePort {
  readonly #deps: DriverPortDeps;
  readonly #comparison: StateComparison;
  readonly #members: MemberCommands;
  readonly #gate: CommandGate;
  readonly #trials: CommandTrials;
  readonly #earlyQueries: EarlyQueries;

  constructor(deps: DriverPortDeps) {
    this.#deps = deps;
    this.#comparison = new StateComparison(deps);
    this.#members = new MemberCommands(deps);
    this.#gate = new CommandGate({ ...deps, members: this.#members, comparison: this.#comparison });
    this.#trials = new CommandTrials({ ...deps, gate: this.#gate });
    this.#earlyQueries = new EarlyQueries({ ...deps, gate: this.#gate });
  }

  hear(message: Message): void {
    this.#members.hear(message);
  }

  heartbeatFields(): Partial<Heartbeat> {
    const { role } = this.#deps.state;
    return role.name === "leader" && this.#gate.knowsAllMembers(role) ? this.#members.heartbeatFields(role) : {};
  }

  statusFields(status: FollowerStatus): Partial<FollowerStatus> {
    return { ...this.#members.statusFields(), ...this.#comparison.statusFields(status) };
  }

  get yieldsPriority(): boolean {
    return this.#comparison.yieldsPriority;
  }

  refusal(command: Uint8Array): ClientResponse | null {
    return this.#gate.refusal(command);
  }

  /** Returns the other members that hold up a command. Only a leader knows any. */
  holdingUp(command: string): string[] {
    const { role } = this.#deps.state;
    return role.name === "leader" ? this.#gate.holdingUp(role, command) : [];
  }

  wouldBeLate(clientId: number, waiting: readonly Proposal[], cutoffMs: number): boolean {
    return this.#trials.wouldBeLate(clientId, waiting, cutoffMs);
  }

  take(leader: Leader, waiting: Proposal[]): Proposal[] {
    const { clock, requests } = this.#deps;
    const proposals = this.#trials.take(leader, waiting);
    const nowMs = clock.nowMs();
    // The wait behind other trials says nothing about the backlog of the log.
    for (const { requestId } of proposals) requests.resetAge(requestId, nowMs);
    return proposals;
  }

  get holdsCommands(): boolean {
    return this.#trials.isWaiting;
  }

  get hasOwnEntries(): boolean {
    return this.#trials.hasOwnEntries;
  }

  get holdsQueries(): boolean {
    return this.#earlyQueries.mustWait;
  }

  holdQuery(admit: () => void, respond: Respond): void {
    this.#earlyQueries.hold(admit, respond);
  }

  beforeDrain(): void {
    this.#trials.beforeDrain();
  }

  afterDrain(): void {
    this.#comparison.poll();
    this.#earlyQueries.poll();
    this.#trials.afterDrain();
  }

  /** A restart or a new member would run the logged commands again, with handlers that may have changed since. */
  get obsoleteIndex(): Index {
    return this.#deps.names.commandsEndIndex;
  }
}
