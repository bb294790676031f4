/** Reads the properties of an object of the state by key and by position, whether it is small or large. */
import type { CanonicalObject, Json } from "./json.ts";

/** Positions follow the order of `Object.keys`. */
export interface Properties {
  readonly size: number;
  get(key: string): Json | undefined;
  keyAt(position: number): string | undefined;
  valueAt(position: number): Json | undefined;
  /** Returns the position that `key` has, or the one that it would get if it were added. */
  positionOf(key: string): number;
  keys(): readonly string[];
}

export const NO_INDEX = -1;
const INDEX_MAX = 2 ** 32 - 2;
const ZERO = "0".charCodeAt(0);

/**
 * Returns the array index that `key` names, or NO_INDEX. JavaScript lists such keys of an object first, in ascending
 * order, and then the others in the order in which they were added.
 */
export function indexIn(key: string | symbol): number {
  if (typeof key !== "string" || key === "" || (key.length > 1 && key.startsWith("0"))) return NO_INDEX;
  // A scan of an array calls this for each element, and `Number` and `String` would double its time.
  let index = 0;
  for (let at = 0; at < key.length; at += 1) {
    const digit = key.charCodeAt(at) - ZERO;
    if (digit < 0 || digit > 9) return NO_INDEX;
    index = 10 * index + digit;
  }
  return index <= INDEX_MAX ? index : NO_INDEX;
}

export class PlainProperties implements Properties {
  readonly #object: CanonicalObject;
  #keys: readonly string[] | null = null;

  constructor(object: CanonicalObject) {
    this.#object = object;
  }

  get size(): number {
    return this.keys().length;
  }

  get(key: string): Json | undefined {
    return this.#object[key];
  }

  keyAt(position: number): string | undefined {
    return this.keys()[position];
  }

  valueAt(position: number): Json | undefined {
    const key = this.keyAt(position);
    return key === undefined ? undefined : this.#object[key];
  }

  positionOf(key: string): number {
    const keys = this.keys();
    if (key in this.#object) return keys.indexOf(key);
    const index = indexIn(key);
    if (index === NO_INDEX) return keys.length;
    return keys.findLastIndex((other) => indexIn(other) !== NO_INDEX && indexIn(other) < index) + 1;
  }

  keys(): readonly string[] {
    this.#keys ??= Object.keys(this.#object);
    return this.#keys;
  }
}
