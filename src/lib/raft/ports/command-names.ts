/** What the driver must know about a typed state machine, whose commands and queries have names. */
import type { Index } from "../core/types.ts";
import type { OutcomeMachine } from "./outcomes.ts";
import type { StateMachine } from "./state-machine.ts";

/** What `driver/migration` must know about a state machine whose log held commands before it held outcomes. */
export interface MigratingMachine {
  /** Whether the state is the work of logged commands. The first outcome ends that. */
  readonly hasCommands: boolean;
  /** The index of the first outcome if commands were logged before it, and otherwise 0. */
  readonly commandsEndIndex: Index;
  /** The applied state. It is immutable, so each change gives another object. */
  readonly state: unknown;
  /** Returns the applied state as bytes, which are the same for equal states on all nodes. */
  stateChunks(): Iterator<Uint8Array>;
}

export interface CommandNames extends OutcomeMachine, MigratingMachine {
  /** The names that this node knows, in the short form that its heartbeat acknowledgements carry. */
  readonly announcement: string;
  /** Returns the name of a client's command, or the reason why the bytes are not a command. */
  nameOf(command: Uint8Array): { readonly name: string } | { readonly problem: string };
  /** Returns the name of the handler that runs `call`, or undefined if this node has none for it. */
  handlerOf(kind: "command" | "query", call: Uint8Array): string | undefined;
  /** Returns a function that reports whether an announcement contains `name`. */
  matcher(name: string): (announcement: string) => boolean;
  /** Returns the announcement of those names of this node that all of `announcements` contain too. */
  commonWith(announcements: readonly string[]): string;
}

/** Whether the log has produced the machine's state. Until then each node has what its own `initial` has returned. */
export const hasReplicatedState = (machine: CommandNames): boolean => machine.hasOutcomes || machine.hasCommands;

export interface NamedStateMachine extends StateMachine {
  /** Absent if the commands are only bytes. */
  readonly commandNames?: CommandNames;
}
