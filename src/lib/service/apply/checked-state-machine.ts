/**
 * Wraps the user's state machine, which may be untyped JavaScript, and checks that it returns only bytes. A string
 * would be saved as an unreadable snapshot or stored in a session as zeros, and both would be noticed too late.
 *
 * `snapshot` runs the user's generator up to its first chunk at once. A generator executes nothing until it is read, so
 * one that starts by copying the state would otherwise copy the effects of later commands.
 *
 * Errors are reported as follows:
 * - If `apply` or `query` returns anything but bytes, the call throws a TypeError.
 * - Any error in `snapshot` reaches the reader of the stream as SNAPSHOT_FAILED. The state is still valid.
 * - An error in `restore` becomes SNAPSHOT_UNREADABLE, so that it is not mistaken for a disk failure.
 */

import { types } from "node:util";
import { causedError, type GraftError, isGraftError } from "../../errors.ts";
import type { SnapshotStream } from "../../raft/ports/application.ts";
import type { StateMachine } from "../ports/state-machine.ts";

const DONE = { done: true, value: undefined } as const;

export class CheckedStateMachine implements StateMachine {
  readonly #stateMachine: StateMachine;

  constructor(stateMachine: StateMachine) {
    this.#stateMachine = stateMachine;
  }

  apply(command: Uint8Array, index: number): Uint8Array {
    return bytesOf("apply", this.#stateMachine.apply(command, index));
  }

  query(query: Uint8Array): Uint8Array {
    return bytesOf("query", this.#stateMachine.query(query));
  }

  snapshot(): SnapshotStream {
    const chunks = checked(this.#stateMachine);
    let first: Promise<IteratorResult<Uint8Array>> | null = chunks.next();
    first.catch(() => undefined); // The reader gets the error from `next`.
    return {
      next: () => {
        const next = first ?? chunks.next();
        first = null;
        return next;
      },
      return: () => chunks.return(undefined).catch(() => DONE), // Errors no longer matter.
      [Symbol.asyncIterator]() {
        return this;
      },
    };
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    try {
      await this.#stateMachine.restore(chunks);
    } catch (cause) {
      if (isGraftError(cause)) throw cause;
      throw causedError("SNAPSHOT_UNREADABLE", "the state machine could not restore the snapshot", cause);
    }
  }
}

async function* checked(stateMachine: StateMachine): AsyncGenerator<Uint8Array, undefined> {
  try {
    const chunks = stateMachine.snapshot();
    for await (const chunk of chunks) yield bytesOf("snapshot", chunk);
  } catch (error) {
    throw snapshotFailed(error);
  }
}

/** Also accepts arrays from another realm, such as a test runner's, which `instanceof` would reject. */
function bytesOf(method: "apply" | "query" | "snapshot", value: unknown): Uint8Array {
  if (types.isUint8Array(value)) return value;
  const kind = Object.prototype.toString.call(value).slice("[object ".length, -1);
  throw new TypeError(`${method}() gave ${kind} where a Uint8Array was due`);
}

const snapshotFailed = (cause: unknown): GraftError =>
  causedError("SNAPSHOT_FAILED", "the state machine could not produce a snapshot", cause);
