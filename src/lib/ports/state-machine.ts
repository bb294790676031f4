/**
 * The user's machine, replicated. Law: deterministic. The same commands in the same order give the same state and results on
 * every node: no clock, no randomness, no input but the commands. An exception in `apply` stops the node that it happens on,
 * rather than letting it diverge. One in `snapshot` costs that snapshot alone: the node goes on and logs SNAPSHOT_FAILED, but its
 * log grows until there is one, up to a bound at which commands are refused.
 *
 * All that it gives are bytes, a `Buffer` for instance; anything else is taken for an exception.
 */
export interface StateMachine {
  /**
   * Applies one committed command and gives back its result, for whoever proposed it. Throws only on a bug. A machine
   * that a module exports is given a copy, always a plain Uint8Array; one that is built in has the log's own bytes, only to be read.
   */
  apply(command: Uint8Array, index: number): Uint8Array;
  /** Reads; changes nothing. Throws GraftError INVALID_OPTION on a query that it does not understand. */
  query(query: Uint8Array): Uint8Array;
  /**
   * The state as it is when called, in chunks of any size; later commands must not show in it, though it may be read while
   * they are applied. A generator is run up to its first `yield` at once: what it copies before that is of this moment.
   */
  snapshot(): AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
  /**
   * Replaces the state by one that `snapshot` gave, in one step once all of it is read: until then stale reads go on, and `query`
   * must show the state before. The chunks come back cut anywhere, not as they were given: put them together first.
   */
  restore(chunks: AsyncIterable<Uint8Array>): Promise<void>;
}

/** What a module that a worker loads as its state machine exports as `createStateMachine`. */
export type StateMachineFactory = () => StateMachine;
