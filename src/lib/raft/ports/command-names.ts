/**
 * What a leader must know about a state machine whose commands have names. Below feature level 4, a node stops at a
 * committed command whose name it does not know, so the leader checks each name before it logs the command.
 */
import type { OutcomeMachine } from "./outcomes.ts";
import type { StateMachine } from "./state-machine.ts";

/** Runs a command on the state that the earlier calls have left. `problem` says why the command would stop a node. */
export type CommandTrial = (command: Uint8Array) => CommandResult | { readonly problem: string };

export interface CommandResult {
  readonly result: Uint8Array;
  /**
   * The validator returned a promise, as Zod does when it overflows the stack. With more stack, the handler might run.
   */
  readonly isUnchecked?: boolean;
}

/** A command without effect, which is logged in place of an unchecked one. */
export interface Placeholder {
  readonly command: Uint8Array;
  /** What applying the placeholder returns. No client's command has this result. */
  readonly storedResult: Uint8Array;
  /** What the client is told instead. */
  readonly reportedResult: Uint8Array;
}

export interface CommandNames extends OutcomeMachine {
  /** The names that this node knows, in the short form that its heartbeat acknowledgements carry. */
  readonly announcement: string;
  /** The names that this node knows, and that are not in use yet. */
  readonly unused: readonly string[];
  readonly placeholder: Placeholder;
  /** Whether a name is in use, which means that the state is the work of logged commands. */
  readonly hasCommands: boolean;
  /** Returns the name of a client's command, or the reason why the bytes are not a command. */
  nameOf(command: Uint8Array): { readonly name: string } | { readonly problem: string };
  /** Returns the name of the handler that runs `call`, or undefined if this node has none for it. */
  handlerOf(kind: "command" | "query", call: Uint8Array): string | undefined;
  /** Begins a trial at the applied state, which the trial never changes. */
  beginTrial(): CommandTrial;
  /** Returns a function that reports whether an announcement contains `name`. */
  matcher(name: string): (announcement: string) => boolean;
  /** Whether the replicated state records that all members once knew `name`. */
  isInUse(name: string): boolean;
  /** Returns the command that makes the replicated state record that all members know `names`. */
  encodeInUse(names: readonly string[]): Uint8Array;
}

export interface NamedStateMachine extends StateMachine {
  /** Absent if the commands are only bytes. */
  readonly commandNames?: CommandNames;
}
