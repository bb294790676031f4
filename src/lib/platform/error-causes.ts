/**
 * Finds the values that an error wraps. Logs show their messages, so only the fields that are meant for causes count:
 * any other field may hold a secret, as the `issues` of a schema do. Nothing here throws.
 */
import { orElse, propertyOf, textPropertyOf } from "../thrown-value.ts";

export interface WrappedValue {
  /** The field that holds the value. `errors` is a list, and yields one entry for each item. */
  readonly field: "cause" | "errors" | "suppressed" | "error";
  readonly value: unknown;
}

/**
 * Returns the direct causes of a thrown value: its `cause`, the `errors` of an AggregateError, and the two errors of a
 * SuppressedError. Of those two, `suppressed` comes first, because it was thrown before a disposal threw `error`.
 */
export function causesOf(thrown: unknown): WrappedValue[] {
  const causes: WrappedValue[] = [];
  const cause = orElse(undefined, () => readCause(Object(thrown)));
  if (cause !== undefined) causes.push({ field: "cause", value: cause });
  const errors = propertyOf(thrown, "errors");
  for (const value of orElse([], () => (Array.isArray(errors) ? [...errors] : [])))
    causes.push({ field: "errors", value });
  // Node 20 and 22 lack the class, so compilers make an Error of this name.
  if (propertyOf(thrown, "name") === "SuppressedError")
    for (const field of ["suppressed", "error"] as const) causes.push({ field, value: propertyOf(thrown, field) });
  return causes;
}

/** The `cause` of a VError is a method that returns the wrapped error. This function calls it, as pino does. */
function readCause(error: { readonly cause?: unknown }): unknown {
  const { cause } = error;
  if (typeof cause !== "function") return cause;
  // A method belongs to the class. A function in a field, as after `error.cause = retry`, must not run.
  if (Object.hasOwn(error, "cause")) return undefined;
  const wrapped: unknown = Reflect.apply(cause, error, []);
  // A rejection that nobody handles would end the process.
  if (wrapped instanceof Promise) wrapped.catch(() => undefined);
  return textPropertyOf(wrapped, "message") === undefined ? undefined : wrapped;
}
