/** Looks at the objects that pass between an application and its fakes. */
import { isDeepStrictEqual, types } from "node:util";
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

/** Returns the value of an own property. It runs neither a getter nor the trap of a proxy. */
export const ownValueOf = (object: object, key: PropertyKey): unknown =>
  types.isProxy(object) ? undefined : Object.getOwnPropertyDescriptor(object, key)?.value;

/** Returns the name of the class that has this prototype. */
export function classNameOf(prototype: object | null): string {
  const type = prototype && ownValueOf(prototype, "constructor");
  const name = typeof type === "function" && ownValueOf(type, "name");
  return typeof name === "string" ? name : "";
}

/**
 * Whether a copy of the value would lose nothing, such as a class, a function, a getter or a private field.
 * Classes are told by their names, because under Jest each context has its own.
 */
export function isPlainData(value: unknown, seen = new Set<object>()): boolean {
  if (!isObject(value)) return typeof value !== "function" && typeof value !== "symbol";
  if (types.isProxy(value)) return false;
  if (seen.has(value)) return true;
  seen.add(value);
  const className = classNameOf(Object.getPrototypeOf(value) ?? Object.prototype);
  if (types.isDate(value) || types.isUint8Array(value)) return ["Date", "Buffer", "Uint8Array"].includes(className);
  if (types.isMap(value) || types.isSet(value))
    return ["Map", "Set"].includes(className) && isPlainData([...value], seen);
  if (!["Object", "Array"].includes(className)) return false;
  return Reflect.ownKeys(value).every((key) => {
    const { enumerable, get, value: member } = Object.getOwnPropertyDescriptor(value, key) ?? {};
    const isCopied = enumerable ? typeof key === "string" : className === "Array" && key === "length";
    return isCopied && get === undefined && isPlainData(member, seen);
  });
}

/** Returns a function that gives plain data as it is now: the value itself if it is still unchanged, or else a copy. */
export function remember(value: unknown): () => unknown {
  const copy = copyOf(value);
  return () => (isPlainData(value) && isDeepStrictEqual(copy, copyOf(value)) ? value : copy);
}

/** Unlike `structuredClone`, this keeps a Buffer a Buffer. */
const copyOf = (value: unknown): unknown => deserialize(serialize(value));
