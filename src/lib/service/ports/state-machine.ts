/**
 * The application's replicated state machine.
 *
 * It must be deterministic: the same commands in the same order give the same state and the same results on every node.
 * It must use no clock, no randomness, and no input other than the commands.
 *
 * An exception in `apply` stops the node, so that its state cannot diverge. An exception in `snapshot` costs only that
 * snapshot. The node logs SNAPSHOT_FAILED and keeps running, but its log grows until a snapshot succeeds, up to a limit
 * at which commands are refused.
 *
 * All results and chunks must be bytes, such as a `Buffer`. Any other value is treated as an exception.
 */
export interface StateMachine {
  /**
   * Applies one committed command and returns the result for the client that proposed it. It should throw only on a
   * bug.
   *
   * A state machine that a module exports gets a copy of the command, always as a plain Uint8Array. A built-in state
   * machine gets the log's own bytes and must not change them.
   */
  apply(command: Uint8Array, index: number): Uint8Array;
  /**
   * Answers a query without changing the state. Throws GraftError INVALID_OPTION for a query that it does not
   * understand.
   */
  query(query: Uint8Array): Uint8Array;
  /**
   * Returns the state at the time of the call, in chunks of any size. The chunks may be read while later commands are
   * applied, and must not reflect those commands. A generator runs up to its first `yield` at once, so it can copy the
   * state before that point.
   */
  snapshot(): AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
  /**
   * Replaces the state with one that `snapshot` produced. Read all chunks first and then switch in one step: stale
   * reads continue in the meantime, and `query` must show the old state until then. The chunks are not those that
   * `snapshot` produced. A chunk can end anywhere, even inside a character of UTF-8, so join them with `Buffer.concat`
   * before you decode them.
   */
  restore(chunks: AsyncIterable<Uint8Array>): Promise<void>;
  /**
   * Set this to true if equal states always give the same snapshot bytes: on every host, before and after a `restore`,
   * and in every version that runs in one cluster. Members then compare their states as well as their results to detect
   * a divergence, and call `snapshot` more often for that. Default: false.
   */
  readonly hasCanonicalSnapshots?: boolean;
}

/** The type of `createStateMachine`, which the module of a state machine on bytes must export. */
export type StateMachineFactory = () => StateMachine;
