/** Looks at the objects that pass between an application and its fakes. */
import { types } from "node:util";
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
