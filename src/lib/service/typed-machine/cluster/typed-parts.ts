/**
 * This folder is what a cluster does for a typed state machine. Only the leader runs a typed command, and the log holds
 * its *outcome*: the result, and the change of the state. This file creates the parts:
 *
 * - `member-commands.ts` knows which commands each member has.
 * - `command-gate.ts` decides from that whether a command may run.
 * - `command-trials.ts` runs it on the leader, and turns it into the entries of its outcome.
 * - `early-queries.ts` holds queries until the log has produced a state.
 * - `migration` takes a cluster from logged commands to logged outcomes.
 */
import type { Clock } from "../../../platform/clock.ts";
import type { Logger } from "../../../platform/log.ts";
import type { ServerState } from "../../../raft/core/state.ts";
import type { ApplicationHost } from "../../../raft/ports/application.ts";
import type { Sessions } from "../../apply/sessions.ts";
import type { SlowCalls } from "../../apply/slow-calls.ts";
import type { StateMachineHost } from "../../apply/state-machine-host.ts";
import type { CommandsFile } from "../../ports/commands-file.ts";
import type { PendingProposals } from "../../requests/pending-proposals.ts";
import type { TypedMachine } from "../typed-machine.ts";
import { CommandGate } from "./command-gate.ts";
import { CommandTrials } from "./command-trials.ts";
import { EarlyQueries } from "./early-queries.ts";
import { MemberCommands } from "./member-commands.ts";
import { StateComparison } from "./migration/state-comparison.ts";

export interface TypedOptions {
  /** `state.preferences` must hold its announcement. */
  readonly machine: TypedMachine;
  readonly commandsFile: CommandsFile;
  /** Returns an announcement of commands that every member has made outside the protocol. */
  readonly announcedByAll?: (() => string) | undefined;
  /** Whether a node without the typed state machine has used this data folder. */
  readonly hasRunWithoutMachine: boolean;
}

interface TypedDeps extends TypedOptions, ApplicationHost {
  readonly state: ServerState;
  readonly clock: Pick<Clock, "nowMs">;
  readonly log: Logger;
  readonly requests: PendingProposals;
  readonly host: StateMachineHost;
  readonly sessions: Sessions;
  readonly slowCalls: SlowCalls | null;
}

export interface TypedParts {
  readonly machine: TypedMachine;
  readonly comparison: StateComparison;
  readonly members: MemberCommands;
  readonly gate: CommandGate;
  readonly trials: CommandTrials;
  readonly earlyQueries: EarlyQueries;
}

export function createTypedParts(deps: TypedDeps): TypedParts {
  const comparison = new StateComparison(deps);
  const members = new MemberCommands(deps);
  const gate = new CommandGate({ ...deps, members, comparison });
  const trials = new CommandTrials({ ...deps, gate });
  const earlyQueries = new EarlyQueries({ ...deps, gate });
  return { machine: deps.machine, comparison, members, gate, trials, earlyQueries };
}
