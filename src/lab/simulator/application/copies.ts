/**
 * Copies the arguments of a late request. An `AbortSignal` is no part of what a real client sends, so it is handed on
 * as it is, at any depth.
 *
 * Classes are told by their names, because under Jest each context has its own.
 */
import { isDeepStrictEqual, types } from "node:util";
import { classNameOf, isObject, prototypesOf } from "./objects.ts";

/** How many more members may be examined. */
export interface Budget {
  members: number;
}

/** Stands for a member that a copy would lose. Like any symbol, it cannot be copied. */
const LOST = Symbol("lost");

const isSignal = (object: object): boolean =>
  prototypesOf(object).some((prototype) => classNameOf(prototype) === "AbortSignal");

/**
 * Whether a copy of the value would lose nothing, such as a class, a function, a getter or a private field. What lies
 * beyond the budget counts as copyable.
 */
export function isCopyable(value: unknown, budget: Budget = { members: Infinity }): boolean {
  const values = new Set([value]);
  for (const one of values) {
    if (typeof one === "function" || typeof one === "symbol") return false;
    if (!isObject(one) || budget.members <= 0) continue;
    for (const member of membersOf(one, budget.members)) {
      values.add(member);
      if (--budget.members <= 0) break;
    }
  }
  return true;
}

function membersOf(object: object, membersMax: number): Iterable<unknown> {
  if (types.isProxy(object)) return [LOST];
  const className = classNameOf(Object.getPrototypeOf(object) ?? Object.prototype);
  if (types.isDate(object) || types.isUint8Array(object))
    return ["Date", "Buffer", "Uint8Array"].includes(className) ? [] : [LOST];
  if (types.isMap(object) || types.isSet(object)) return ["Map", "Set"].includes(className) ? object : [LOST];
  if (!["Object", "Array"].includes(className)) return isSignal(object) ? [] : [LOST];
  // Listing all keys of a long array would take far longer than the budget allows.
  const isLong = Array.isArray(object) && object.length > membersMax;
  const keys = isLong ? Array.from({ length: membersMax }, (_, index) => String(index)) : Reflect.ownKeys(object);
  return keys.slice(0, membersMax).map((key) => {
    const { enumerable = true, get, value } = Object.getOwnPropertyDescriptor(object, key) ?? {};
    const isCopied = enumerable ? typeof key === "string" : className === "Array" && key === "length";
    return isCopied && get === undefined ? value : LOST;
  });
}

/** Returns a function that gives a copyable value as it is now: the value itself if it is unchanged, or else a copy. */
export function remember(value: unknown): () => unknown {
  const sent = snapshotOf(value);
  return () => {
    if (!isCopyable(value)) return sent.copy;
    const { copy, signals } = snapshotOf(value);
    // Two signals that have not aborted are deeply equal.
    const hasSameSignals = signals.every((signal, at) => signal === sent.signals[at]);
    return hasSameSignals && isDeepStrictEqual(copy, sent.copy) ? value : sent.copy;
  };
}

/** Returns a copy of a copyable value, and the signals that both share. */
function snapshotOf(value: unknown): { readonly copy: unknown; readonly signals: readonly object[] } {
  const copies = new Map<object, object>();
  const signals: object[] = [];
  const copyOf = (member: unknown): unknown => {
    if (!isObject(member)) return member;
    if (isSignal(member)) {
      signals.push(member);
      return member;
    }
    if (!copies.has(member)) copies.set(member, withoutMembers(member));
    return copies.get(member);
  };
  const copy = copyOf(value);
  // This loop also reaches the objects that it adds.
  for (const [from, to] of copies) {
    if (types.isMap(from) && types.isMap(to)) for (const [key, member] of from) to.set(copyOf(key), copyOf(member));
    else if (types.isSet(from) && types.isSet(to)) for (const member of from) to.add(copyOf(member));
    else if (!types.isUint8Array(from))
      for (const [key, member] of Object.entries(from))
        Object.defineProperty(to, key, { value: copyOf(member), enumerable: true, writable: true, configurable: true });
  }
  return { copy, signals };
}

/** Returns a whole copy of a date or of bytes, and for any other object an empty one of its kind. */
function withoutMembers(object: object): object {
  if (types.isDate(object)) return new Date(object.getTime());
  if (types.isUint8Array(object)) return Buffer.isBuffer(object) ? Buffer.from(object) : new Uint8Array(object);
  if (types.isMap(object)) return new Map();
  if (types.isSet(object)) return new Set();
  return Array.isArray(object) ? new Array(object.length) : Object.create(Object.getPrototypeOf(object));
}
