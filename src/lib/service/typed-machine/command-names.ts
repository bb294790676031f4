/** What a node must know about a typed state machine, whose commands and queries have names. */

import type { Index } from "../../raft/core/types.ts";
import type { OwnStateMachine, TypedState } from "../ports/typed-machine.ts";
import type { OutcomeMachine } from "./outcomes.ts";

/** What `typed-machine/migration` must know about a state machine whose log held commands before it held outcomes. */
export interface MigratingMachine {
  /** The index of the first outcome if commands were logged before it, and otherwise 0. */
  readonly commandsEndIndex: Index;
  /** The applied state. It is immutable, so each change gives another object. */
  readonly state: unknown;
  /** Returns the applied state as bytes, which are the same for equal states on all nodes. */
  stateChunks(): Iterator<Uint8Array>;
}

export interface CommandNames extends TypedState, OutcomeMachine, MigratingMachine {
  /** The names that this node knows, in the short form that its heartbeat acknowledgements carry. */
  readonly announcement: string;
  /** Returns the name of a client's command, or the reason why the bytes are not a command. */
  nameOf(command: Uint8Array): { readonly name: string } | { readonly problem: string };
  /** Returns a function that reports whether an announcement contains `name`. */
  matcher(name: string): (announcement: string) => boolean;
}

export interface NamedStateMachine extends OwnStateMachine {
  readonly commandNames?: CommandNames;
}
