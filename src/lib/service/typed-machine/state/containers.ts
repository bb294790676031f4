/**
 * Gives the arrays and objects of the state their form. A small one is plain and frozen, and a change copies it. A
 * large one is a view (`views.ts`) of a tree, and a change copies only a few paths of that tree.
 *
 * Invariant: no container ever changes, and its form shows neither in a snapshot nor in a delta.
 */
import { isJsonArray, type Json } from "./json.ts";
import { indexIn, NO_INDEX } from "./properties.ts";
import { itemsOf, lengthOf, type Rope, RopeBuilder } from "./rope.ts";
import { type Table, TableBuilder } from "./table.ts";
import { arrayView, objectView } from "./views.ts";

/**
 * The most items of a plain container. A query scans a view more slowly, so a lower limit would slow down the programs
 * whose containers are cheap enough to copy.
 */
const PLAIN_ITEMS_MAX = 1024;

const RECENT_KEYS_MAX = 64;

export class Containers {
  readonly plainItemsMax: number;
  /** The first keys of the latest new objects. */
  readonly #recentKeys = new Set<string>();

  /** The simulator and the tests pass a low limit, so that small states reach the trees. */
  constructor(plainItemsMax = PLAIN_ITEMS_MAX) {
    this.plainItemsMax = plainItemsMax;
  }

  /**
   * Returns an empty object without a prototype, which will begin with `firstKey`. The engine makes a hash table of
   * `Object.create(null)`. That suits a map by ids, but a record is four times smaller as an ordinary object, and
   * quicker to build and to read. Only records repeat their first key. A wrong choice costs only time and memory.
   */
  emptyObject(firstKey: string): Record<string, Json> {
    // With a key such as 404, an ordinary object would reserve a slot for each smaller number. Such keys come first.
    if (indexIn(firstKey) !== NO_INDEX) return Object.create(null);
    if (this.#recentKeys.has(firstKey)) return Object.setPrototypeOf({}, null);
    if (this.#recentKeys.size === RECENT_KEYS_MAX) this.#recentKeys.clear();
    this.#recentKeys.add(firstKey);
    return Object.create(null);
  }

  /** Returns a copy of `value` for the state. */
  copyOf(value: Json): Json {
    if (typeof value !== "object" || value === null) return value;
    if (isJsonArray(value)) return this.ofArray(value.map((element) => this.copyOf(element)));
    const keys = Object.keys(value);
    if (keys.length > this.plainItemsMax) {
      const table = new TableBuilder();
      for (const key of keys) table.add(key, this.copyOf(value[key] ?? null));
      return objectView(table.finish());
    }
    const object = this.emptyObject(keys[0] ?? "");
    for (const key of keys) object[key] = this.copyOf(value[key] ?? null);
    return Object.freeze(object);
  }

  /** Takes over a new array, whose elements have their form already. */
  ofArray(elements: Json[]): Json {
    if (elements.length <= this.plainItemsMax) return Object.freeze(elements);
    const rope = new RopeBuilder<Json>();
    for (const element of elements) rope.add(element);
    return arrayView(rope.finish());
  }

  /** Takes over a new object of `size` properties, whose values have their form already. */
  ofObject(object: Record<string, Json>, size: number): Json {
    return size <= this.plainItemsMax ? Object.freeze(object) : objectView(tableBuilderOf(object).finish());
  }

  ofRope(rope: Rope<Json>): Json {
    return lengthOf(rope) <= this.plainItemsMax ? Object.freeze(itemsOf(rope)) : arrayView(rope);
  }

  ofTable(table: Table): Json {
    if (table.size > this.plainItemsMax) return objectView(table);
    const object = this.emptyObject(table.keyAt(0) ?? "");
    for (const { key, value } of itemsOf(table.entries.rope)) object[key] = value;
    return Object.freeze(object);
  }
}

/** Returns a builder that has the properties of `object` so far. */
export function tableBuilderOf(object: Record<string, Json>): TableBuilder {
  const table = new TableBuilder();
  for (const key of Object.keys(object)) table.add(key, object[key] ?? null);
  return table;
}
