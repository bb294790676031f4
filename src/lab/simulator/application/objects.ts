/** Looks at the objects that pass between an application and its fakes. */
import { isDeepStrictEqual } from "node:util";
import { deserialize, serialize } from "node:v8";
import { isRecord } from "../../../lib/errors.ts";

export const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;

/** Returns the prototypes of the object's class and of its superclasses, without `Object.prototype`. */
export function prototypesOf(object: object): object[] {
  const parent = Object.getPrototypeOf(object);
  // Under Jest, `Object.prototype` is another object in each context, so it is recognized as the end of the chain.
  return parent === null || Object.getPrototypeOf(parent) === null ? [] : [parent, ...prototypesOf(parent)];
}

export const isPlainObject = (value: unknown): value is object => isRecord(value) && prototypesOf(value).length === 0;

/**
 * Returns a function that gives the value as it is now: the value itself if it is still unchanged, or else a copy.
 * A value that cannot be copied, such as a class, is always given itself.
 */
export function remember(value: unknown): () => unknown {
  const copy = copyOf(value);
  return () => (copy === undefined || isDeepStrictEqual(copy, copyOf(value)) ? value : copy);
}

/** Unlike `structuredClone`, this keeps a Buffer a Buffer. */
function copyOf(value: unknown): unknown {
  try {
    return deserialize(serialize(value));
  } catch {
    return undefined;
  }
}
