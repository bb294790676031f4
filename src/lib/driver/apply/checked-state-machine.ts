/**
 * The user's machine, whose types nobody has checked: it is a plain module. Law: nothing but bytes comes out of it. A string
 * would be written to disk as no snapshot that can be read, and kept in a session as zeros; both would be found too late.
 *
 * A snapshot is begun when it is asked for, up to its first chunk, and not when its reader comes: nothing of a generator is
 * executed before that, so one that copies the state first would copy what later commands have made of it.
 *
 * What `apply` and `query` give that is no bytes is an exception of theirs. What goes wrong in `snapshot`, at once or while it
 * is read, is told to whoever reads it, as SNAPSHOT_FAILED: the state itself is as good as before. What `restore` throws is no
 * fault of the disk's either: SNAPSHOT_UNREADABLE.
 */
import { types } from "node:util";
import { GraftError, isGraftError, reasonOf } from "../../errors.ts";
import type { StateMachine } from "../../ports/state-machine.ts";

/** A snapshot that has been begun. Who does not read it to its end gives it back by `return`, even where nothing was read. */
export interface SnapshotStream extends AsyncIterableIterator<Uint8Array> {
  return(): Promise<IteratorResult<Uint8Array>>;
}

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
    first.catch(() => undefined); // told to whoever reads it
    return {
      next: () => {
        const next = first ?? chunks.next();
        first = null;
        return next;
      },
      return: () => chunks.return(undefined).catch(() => DONE), // nobody wants it any more, nor what is wrong with it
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
      const reason = reasonOf(cause);
      throw new GraftError(
        "SNAPSHOT_UNREADABLE",
        `the state machine takes no snapshot: ${reason}`,
        { reason },
        { cause },
      );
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

/** Also of another realm, such as a test runner's, where `instanceof` would deny it. */
function bytesOf(method: "apply" | "query" | "snapshot", value: unknown): Uint8Array {
  if (types.isUint8Array(value)) return value;
  const kind = Object.prototype.toString.call(value).slice("[object ".length, -1);
  throw new TypeError(`${method}() gave ${kind} where a Uint8Array was due`);
}

function snapshotFailed(cause: unknown): GraftError {
  const reason = reasonOf(cause);
  return new GraftError("SNAPSHOT_FAILED", `the state machine gives no snapshot: ${reason}`, { reason }, { cause });
}
