/** Visits every value of the state, each parent before its children. The caller can pause after any step. */
import { isJsonArray, type Json } from "./json.ts";
import type { Properties } from "./properties.ts";
import { RopeReader } from "./rope.ts";
import { propertiesOf, ropeOf } from "./views.ts";

interface OpenContainer {
  readonly children: RopeReader<Json> | Properties;
  next: number;
}

/** The fields describe the current value. Nested generators would hand each value up through all its parents. */
export class StateWalk {
  depth = 0;
  /** Null for the root and for an element of an array. */
  key: string | null = null;
  value: Json = null;
  readonly #open: OpenContainer[];

  constructor(state: Json) {
    this.#open = [{ children: new RopeReader([state]), next: 0 }];
  }

  /** Moves on to the next value. Returns false if there is none. */
  next(): boolean {
    let parent = this.#open.at(-1);
    while (parent !== undefined && parent.next === parent.children.size) {
      this.#open.pop();
      parent = this.#open.at(-1);
    }
    if (parent === undefined) return false;
    const { children, next } = parent;
    const isElement = children instanceof RopeReader;
    const value = (isElement ? children.at(next) : children.valueAt(next)) ?? null;
    parent.next += 1;
    this.depth = this.#open.length - 1;
    this.key = isElement ? null : (children.keyAt(next) ?? null);
    this.value = value;
    if (typeof value === "object" && value !== null)
      this.#open.push({ children: isJsonArray(value) ? new RopeReader(ropeOf(value)) : propertiesOf(value), next: 0 });
    return true;
  }
}
