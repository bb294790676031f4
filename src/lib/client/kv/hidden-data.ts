/**
 * Finds the stored data that a schema hides in one top-level field, by comparing the field with the schema's output.
 * Data is hidden if the schema has stripped a name or an item, or has replaced a value. Trimming a text, changing its
 * case or making a number of it hides nothing, and neither does adding a default or replacing null.
 *
 * The check is cautious, so it refuses some harmless schemas:
 * - Lists are compared by position. A schema that sorts items with different fields therefore seems to strip names.
 * - A substitute that is an object matches any written object of the same name, and the items of all lists share one
 *   name. Suppose that a schema makes Dates of the texts in a list. An update that changes this list is then refused if
 *   it also writes any list of objects.
 *
 * Nothing here decides where data is written. It only decides whether an update is refused.
 */
import { DEPTH_MAX, isPlain } from "../../service/typed-machine/state/json.ts";

/** A value, or something inside it. */
export interface Part {
  /** The names that lead to the part. All items of a list share one path. */
  readonly path: string;
  /** The path with the position of each item, which no other part has. */
  readonly place: string;
  readonly name: string;
  readonly depth: number;
  readonly value: unknown;
}

export type Hidden =
  /**
   * An object at `objectPath` has a field at `path` that the output lacks. `isUnknown` is true if the output has a
   * plain object without that name there, and false if the schema has replaced the object or the field.
   */
  | { readonly type: "name"; readonly objectPath: string; readonly path: string; readonly isUnknown: boolean }
  /** The output has `substitute` in the place of `stored`. */
  | { readonly type: "value"; readonly stored: Part; readonly substitute: Part }
  /** `stored` is an item of a list that has become shorter, or a list or an object that has become null. */
  | { readonly type: "item"; readonly stored: Part };

/** Stands for a part that the schema's output does not have. */
export const ABSENT = Symbol("absent");

const ITEM = "[]";

const isContainer = (value: unknown): value is object => typeof value === "object" && value !== null;

export const isRecordLike = (value: unknown): value is object => isContainer(value) && !Array.isArray(value);

export const fieldsByName = (value: unknown): Readonly<Record<string, unknown>> =>
  value instanceof Map ? Object.fromEntries(value) : isContainer(value) ? Object(value) : {};

const itemsOf = (value: unknown): readonly unknown[] | null =>
  Array.isArray(value) ? value : value instanceof Map || value instanceof Set ? [...value.values()] : null;

const partIn = (parent: Part | null, name: string, value: unknown, at?: number): Part => ({
  path: `${parent?.path ?? ""}\0${name}`,
  place: `${parent?.place ?? ""}\0${name}${at ?? ""}`,
  name,
  depth: (parent?.depth ?? 0) + 1,
  value,
});

/** Lists a field and all that is in it. The output of a schema may have cycles, so each object is entered once. */
export function partsOfField(name: string, value: unknown): Part[] {
  const parts = [partIn(null, name, value)];
  const entered = new Set<object>();
  for (const parent of parts) {
    const { value: holder, depth } = parent;
    if (!isContainer(holder) || entered.has(holder) || depth > DEPTH_MAX) continue;
    entered.add(holder);
    const items = itemsOf(holder);
    if (items !== null) for (const [at, item] of items.entries()) parts.push(partIn(parent, ITEM, item, at));
    else for (const [inner, field] of Object.entries(holder)) parts.push(partIn(parent, inner, field));
  }
  return parts;
}

/** Compares a stored field with what the schema shows of it. Lists are compared by position. */
export class FieldComparison {
  readonly name: string;
  readonly #stored: unknown;
  readonly #differences: Hidden[] = [];

  constructor(name: string, stored: unknown, shown: unknown) {
    this.name = name;
    this.#stored = stored;
    this.#compare(partIn(null, name, stored), shown);
  }

  /** Whether the schema shows all of the field as it is stored. It may have added to it. */
  get isExact(): boolean {
    return this.#differences.length === 0;
  }

  /** Leaves out the values that the schema has only converted, or moved within their list. */
  hidden(shownParts: readonly Part[]): Hidden[] {
    if (this.isExact) return [];
    const shown = new Tally(shownParts, contentOf);
    const stored = new Tally(partsOfField(this.name, this.#stored), contentOf);
    return this.#differences.filter((difference) => {
      if (difference.type === "name" || isContainer(difference.stored.value)) return true;
      const content = contentOf(difference.stored);
      // A list that has lost only duplicates hides nothing.
      if (difference.type === "item") return shown.of(content) === 0;
      return difference.stored.value !== null && shown.of(content) < stored.of(content);
    });
  }

  #compare(stored: Part, shown: unknown): void {
    const { value, depth } = stored;
    if (value === shown) return;
    if (isContainer(value) && (shown === null || shown === undefined || depth > DEPTH_MAX)) {
      this.#differences.push({ type: "item", stored });
      return;
    }
    const isSameKind = Array.isArray(value) ? itemsOf(shown) !== null : isContainer(value) && isRecordLike(shown);
    if (!isSameKind) this.#differences.push({ type: "value", stored, substitute: { ...stored, value: shown } });
    if (Array.isArray(value)) this.#compareItems(stored, value, itemsOf(shown));
    else if (isContainer(value)) this.#compareFields(stored, value, shown);
  }

  #compareItems(list: Part, items: readonly unknown[], shown: readonly unknown[] | null): void {
    for (const [at, item] of items.entries()) {
      const stored = partIn(list, ITEM, item, at);
      if (shown === null) this.#compare(stored, ABSENT);
      else if (shown.length < items.length) this.#differences.push({ type: "item", stored });
      else this.#compare(stored, shown[at]);
    }
  }

  #compareFields(object: Part, fields: object, shownObject: unknown): void {
    const shown = fieldsByName(shownObject);
    const isShownPlain = isRecordLike(shownObject) && isPlain(shownObject);
    for (const [name, value] of Object.entries(fields)) {
      const stored = partIn(object, name, value);
      const output = Object.hasOwn(shown, name) ? shown[name] : ABSENT;
      const isStripped = output === ABSENT || (output === undefined && value !== null);
      const isUnknown = isShownPlain && output === ABSENT;
      if (isStripped) this.#differences.push({ type: "name", objectPath: object.path, path: stored.path, isUnknown });
      this.#compare(stored, output);
    }
  }
}

/** The fields that an update's function has changed. */
export class WrittenParts {
  readonly #paths: Tally;
  readonly #values: Tally;

  constructor(parts: readonly Part[]) {
    this.#paths = new Tally(parts, ({ path }) => path);
    this.#values = new Tally(parts, namedValueOf);
  }

  /**
   * The function makes up for a stripped name if it gives that name to every object in that place, as it does under a
   * schema that renames fields. It makes up for a replaced value if it does not write the substitute back.
   */
  makesUpFor(hidden: Hidden): boolean {
    switch (hidden.type) {
      case "name":
        return this.#paths.of(hidden.path) >= Math.max(1, this.#paths.of(hidden.objectPath));
      case "value":
        return this.#values.of(namedValueOf(hidden.substitute)) === 0;
      case "item":
        return false;
    }
  }
}

class Tally {
  readonly #counts = new Map<string, number>();

  constructor(parts: readonly Part[], keyOf: (part: Part) => string) {
    for (const key of parts.map(keyOf)) this.#counts.set(key, this.of(key) + 1);
  }

  of(key: string): number {
    return this.#counts.get(key) ?? 0;
  }
}

/** A double holds any number of up to this many digits. */
const EXACT_DIGITS = 15;

/** Is the same for " Tea" and "tea", and for "1.50" and 1.5, at one path. */
function contentOf({ path, value }: Part): string {
  if (isContainer(value)) return path;
  // Some letters, such as ß, change their length with their case.
  const text = String(value).trim().toLowerCase().toUpperCase();
  const isNumber = text !== "" && text.length <= EXACT_DIGITS && Number.isFinite(Number(text));
  return `${path}\0=${isNumber ? Number(text) : text}`;
}

/** It has the name instead of the path, so that a substitute is also found in an object that the function has moved. */
function namedValueOf({ name, value }: Part): string {
  if (isContainer(value)) return `${name}\0${Array.isArray(value) ? "list" : "object"}`;
  return `${name}\0${typeof value} ${String(value)}`;
}
