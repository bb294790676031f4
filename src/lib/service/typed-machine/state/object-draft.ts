/** The draft (`draft.ts`) of an object. The slot of a property is its key. */
import { DRAFT, Draft } from "./draft.ts";
import type { CanonicalObject, Json } from "./json.ts";
import { indexIn, NO_INDEX, type Properties } from "./properties.ts";
import { itemDescriptor } from "./proxy-parts.ts";
import { KeptSpan } from "./spans.ts";
import { propertiesOf } from "./views.ts";

export type Property = readonly [key: string, value: unknown];

export class ObjectDraft extends Draft<CanonicalObject, string> {
  /** The keys that have lost their position in the base. They may have been added again. */
  #deleted: Set<string> | null = null;
  /** The properties that have no position in the base. The engine keeps them in the right order. */
  #added: Record<string | symbol, unknown> | null = null;

  get symbols(): symbol[] {
    return this.#added === null ? [] : Object.getOwnPropertySymbols(this.#added);
  }

  /** Lists the properties in their order. `properties` are those of the base. */
  items(properties: Properties): (KeptSpan | Property)[] {
    // An added array index goes to its place among the others, and any other key to the end.
    const positionOfAdded = (key: string): number =>
      indexIn(key) === NO_INDEX ? properties.size : properties.positionOf(key);
    const added = this.#added ?? {};
    // The sort is stable, so an added key stays before the key of the base whose position it takes.
    const notes = [
      ...Object.keys(added).map((key) => ({ key, isAdded: true, position: positionOfAdded(key) })),
      ...Array.from(this.written?.keys() ?? [], (key) => ({
        key,
        isAdded: false,
        position: properties.positionOf(key),
      })),
    ].sort((one, other) => one.position - other.position);
    const items: (KeptSpan | Property)[] = [];
    let next = 0;
    for (const { key, isAdded, position } of notes) {
      if (position > next) items.push(new KeptSpan(next, position - next));
      if (isAdded) items.push([key, added[key]]);
      else if (!this.#deleted?.has(key)) items.push([key, this.peek(key)]);
      next = isAdded ? position : position + 1;
    }
    if (next < properties.size) items.push(new KeptSpan(next, properties.size - next));
    return items;
  }

  get(_: object, key: string | symbol): unknown {
    this.scope.checkRead(key);
    if (typeof key === "string" && !this.#isAdded(key)) return this.read(key);
    return key === DRAFT ? this : this.#added?.[key];
  }

  has(_: object, key: string | symbol): boolean {
    this.scope.checkRead();
    return this.#isAdded(key) || this.#hasPosition(key);
  }

  ownKeys(): readonly (string | symbol)[] {
    this.scope.checkRead();
    const properties = propertiesOf(this.base);
    const baseKeys = properties.keys();
    if (this.#added === null && this.#deleted === null) return baseKeys;
    const keysOf = (item: KeptSpan | Property): readonly string[] =>
      item instanceof KeptSpan ? baseKeys.slice(item.from, item.from + item.count) : [item[0]];
    return [...this.items(properties).flatMap(keysOf), ...this.symbols];
  }

  /** `Object.keys` asks for the descriptor of each key and ignores its value, so this makes no draft. */
  getOwnPropertyDescriptor(_: object, key: string | symbol): PropertyDescriptor | undefined {
    this.scope.checkRead();
    if (this.#isAdded(key)) return itemDescriptor(this.#added?.[key], true);
    return this.#hasPosition(key) ? itemDescriptor(this.peek(key), true) : undefined;
  }

  set(_: object, key: string | symbol, value: unknown): boolean {
    this.markChanged();
    if (this.#hasPosition(key)) this.write(key, value);
    else {
      const added = this.#added ?? Object.create(null);
      added[key] = value;
      this.#added = added;
    }
    return true;
  }

  deleteProperty(_: object, key: string | symbol): boolean {
    this.markChanged();
    if (!this.#hasPosition(key)) return delete this.#added?.[key];
    this.write(key, undefined);
    this.#deleted ??= new Set();
    this.#deleted.add(key);
    return true;
  }

  protected baseAt(key: string): Json | undefined {
    return this.base[key];
  }

  #isAdded(key: string | symbol): boolean {
    return this.#added !== null && key in this.#added;
  }

  #hasPosition(key: string | symbol): key is string {
    return typeof key === "string" && !this.#deleted?.has(key) && this.baseAt(key) !== undefined;
  }
}
