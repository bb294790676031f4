/**
 * Remembers the stacks of what the state machine has thrown in the nodes' workers. The errors that reach a test carry
 * only the message, so they get their stack from here.
 */
import type { RejectionHook } from "../../lib/client/machine.ts";
import { type GraftError, isGraftError } from "../../lib/errors.ts";
import type { PlainError } from "../../lib/node/worker/protocol.ts";
import { nextTurn } from "../../lib/platform/clock.ts";
import { realClock } from "../../lib/platform/real-clock.ts";
import type { HandlerError } from "./lab-protocol.ts";

/** This exceeds the number of errors that all nodes throw between a rejection and its arrival at the client. */
const KEPT_MAX = 4096;

export class HandlerStacks {
  /** By handler and message, the oldest first. */
  readonly #errors = new Map<string, HandlerError>();

  remember(error: HandlerError): void {
    const key = keyOf(error.handler, error.message);
    this.#errors.delete(key);
    this.#errors.set(key, error);
    const [oldest = ""] = this.#errors.keys();
    if (this.#errors.size > KEPT_MAX) this.#errors.delete(oldest);
  }

  /** Gives a MACHINE_REJECTED error a copy of the handler's error as its `cause`. */
  readonly addCause: RejectionHook = (rejection) => {
    if (!isGraftError(rejection) || rejection.values.cause !== "threw" || this.#addKnownCause(rejection)) return null;
    // The worker has posted the error before its answer left, but this thread may have read the answer first.
    return nextTurn(realClock).then(() => void this.#addKnownCause(rejection));
  };

  /** Returns false if the handler's error has not arrived. */
  #addKnownCause(rejection: GraftError): boolean {
    const thrown = this.#errors.get(keyOf(rejection.values.handler, rejection.values.reason));
    if (thrown === undefined) return false;
    const cause = new Error(thrown.message);
    Object.defineProperty(cause, "name", { value: thrown.name, writable: true, configurable: true });
    cause.stack = thrown.stack;
    Object.defineProperty(rejection, "cause", { value: cause, writable: true, configurable: true });
    return true;
  }

  /** Gives an APPLY_FAILED error the stack of the exception that its message quotes. */
  withStack(error: PlainError): PlainError {
    if (error.code !== "APPLY_FAILED") return error;
    const thrown = [...this.#errors.values()].findLast(({ message }) => error.message.includes(message));
    return thrown === undefined ? error : { ...error, stack: thrown.stack };
  }
}

/** A rejection quotes only the beginning of a long message. */
const keyOf = (handler: unknown, message: unknown): string => `${handler}: ${String(message).slice(0, 500)}`;
