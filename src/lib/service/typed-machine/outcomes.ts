/**
 * What a leader must know about a state machine that logs *outcomes*: only the leader runs a command, and the log
 * holds its result and its change of the state.
 */
import type { Term } from "../../raft/core/types.ts";

/**
 * Names one outcome in the whole history of a cluster. A term has one leader, and that leader never repeats a serial,
 * not even that of an outcome which it has not logged after all.
 */
export interface OutcomeId {
  readonly term: Term;
  readonly serial: number;
}

/** What a command did, before it is logged. */
export interface CommandOutcome {
  /** Names the state on which the command ran, by an outcome that has left this state. */
  readonly stateId: OutcomeId;
  readonly result: Uint8Array;
  readonly change: Uint8Array;
  readonly stateBytes: number;
}

/** Yields the parts of a large outcome, and returns the entry that makes them take effect. */
export type OutcomeParts = Iterator<Uint8Array, Uint8Array>;

/** The one entry of a small outcome, or the entries of a large one. */
export type OutcomeEntries = Uint8Array | OutcomeParts;

/** Follows the state at the end of the leader's log. It never changes the applied state. */
export interface OutcomeRun {
  /** Runs a command, but leaves the state as it is until `append`. `problem` says why the command has no outcome. */
  run(command: Uint8Array): CommandOutcome | { readonly problem: string };
  /** Returns the outcome that rejects a command because it is too slow. */
  rejectAsSlow(reason: string): CommandOutcome;
  /** Whether the outcome was computed on the current state, in this run or in another. */
  fits(outcome: CommandOutcome): boolean;
  /** Moves on to the state after an outcome that fits, and returns what must be logged. */
  append(outcome: CommandOutcome, term: Term): OutcomeEntries;
}
