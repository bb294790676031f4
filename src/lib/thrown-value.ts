/**
 * Reads a thrown value. An application can throw anything, and even reading that value may throw: a copy of a
 * DOMException has getters that refuse it, and a revoked proxy refuses `instanceof`. The functions here accept every
 * value, and never throw.
 */

/** Returns `fallback` if `read` throws. */
export function orElse<T>(fallback: T, read: () => T): T {
  try {
    return read();
  } catch {
    return fallback;
  }
}

/** Works like `instanceof`, for any thrown value. */
export const isInstanceOf = <T>(thrown: unknown, type: abstract new (...args: never[]) => T): thrown is T =>
  orElse(false, () => thrown instanceof type);

/** Jest runs a test in a context of its own, where the errors of Node's modules are not instances of `Error`. */
export const isError = (value: unknown): value is Error =>
  orElse(false, () => value instanceof Error || Object.prototype.toString.call(value) === "[object Error]");

/** Returns a property of any thrown value, or undefined if it cannot be read. */
export const propertyOf = (thrown: unknown, name: string): unknown => orElse(undefined, () => Object(thrown)[name]);

/** Returns a property of any thrown value, or undefined if it is not a string. */
export function textPropertyOf(thrown: unknown, name: string): string | undefined {
  const value = propertyOf(thrown, name);
  return typeof value === "string" ? value : undefined;
}
