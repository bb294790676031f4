/**
 * Carries errors between threads. Comlink alone keeps only an error's name, message and stack. This file also keeps
 * the cause, and the class, code and values of a GraftError.
 */
import { transferHandlers } from "comlink";
import { GraftError, isGraftError, reasonOf } from "../../errors.ts";
import { isInstanceOf, propertyOf, textPropertyOf } from "../../thrown-value.ts";
import type { PlainError } from "./protocol.ts";

interface WireError {
  readonly name: string;
  readonly message: string;
  readonly stack: string | undefined;
  readonly graft: PlainError | null;
  readonly cause: WireError | null;
}

export const plainError = ({ code, message, values }: GraftError): PlainError => ({ code, message, values });

function pack(error: Error, depth = 0): WireError {
  const cause = propertyOf(error, "cause");
  return {
    name: textPropertyOf(error, "name") ?? "Error",
    message: reasonOf(error),
    stack: textPropertyOf(error, "stack"),
    graft: isGraftError(error) ? plainError(error) : null,
    cause: isInstanceOf(cause, Error) && depth < 4 ? pack(cause, depth + 1) : null,
  };
}

function unpack({ name, message, stack, graft, cause }: WireError): Error {
  const options = cause === null ? {} : { cause: unpack(cause) };
  const error =
    graft === null ? new Error(message, options) : new GraftError(graft.code, message, graft.values, options);
  error.name = name;
  if (stack !== undefined) error.stack = stack;
  return error;
}

/** Makes this worker throw its errors as plain data, which Comlink passes on whole. */
export function installErrorTransfer(): void {
  const original = transferHandlers.get("throw");
  if (original === undefined) throw new Error("this version of Comlink has no handler for thrown values");
  transferHandlers.set("throw", {
    ...original,
    serialize: ({ value }: { value: unknown }) =>
      original.serialize({ value: isInstanceOf(value, Error) ? { wireError: pack(value) } : value }),
  });
}

/** Returns what the worker threw, given the reason with which a call to it was rejected. */
export function thrownByWorker(reason: unknown): unknown {
  const packed = (reason as { readonly wireError?: WireError } | null | undefined)?.wireError;
  return packed === undefined ? reason : unpack(packed);
}
