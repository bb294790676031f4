/**
 * Builds one canonical object or array, child by child. A node often has an equal one already, and two copies of a
 * large state may not fit into its memory. So the children are compared with those of that *known* value, and nothing
 * is built until one differs.
 *
 * Invariant: the known value is never changed, and is returned only if it is equal down to the order of its keys.
 */
import { type CanonicalObject, isJsonArray, isJsonObject, type Json, NO_PROPERTIES } from "./json.ts";

export class ArrayBuilder {
  readonly #known: readonly Json[];
  #count = 0;
  /** Null while the elements so far are the first ones of the known array. */
  #built: Json[] | null = null;

  constructor(known: Json | undefined) {
    this.#known = isJsonArray(known) ? known : [];
  }

  /** Returns the known element at the place of the next one. */
  knownChild(): Json | undefined {
    return this.#known[this.#count];
  }

  /** The key is ignored. */
  add(_key: string, child: Json): void {
    if (child !== this.knownChild()) this.#built ??= this.#equalStart();
    this.#built?.push(child);
    this.#count += 1;
  }

  finish(): readonly Json[] {
    const isEqual = this.#built === null && this.#count === this.#known.length;
    return Object.freeze(isEqual ? this.#known : (this.#built ?? this.#equalStart()));
  }

  #equalStart(): Json[] {
    return this.#known.slice(0, this.#count);
  }
}

export class ObjectBuilder {
  readonly #known: CanonicalObject;
  readonly #knownKeys: readonly string[];
  #count = 0;
  /** Null while the properties so far are the first ones of the known object. */
  #built: Record<string, Json> | null = null;

  constructor(known: Json | undefined) {
    this.#known = isJsonObject(known) ? known : NO_PROPERTIES;
    this.#knownKeys = isJsonObject(known) ? Object.keys(known) : [];
    if (!isJsonObject(known)) this.#built = Object.create(null);
  }

  knownChild(key: string): Json | undefined {
    return this.#known[key];
  }

  add(key: string, child: Json): void {
    if (key !== this.#knownKeys[this.#count] || child !== this.knownChild(key)) this.#built ??= this.#equalStart();
    if (this.#built !== null) this.#built[key] = child;
    this.#count += 1;
  }

  finish(): Json {
    const isEqual = this.#built === null && this.#count === this.#knownKeys.length;
    return Object.freeze(isEqual ? this.#known : (this.#built ?? this.#equalStart()));
  }

  #equalStart(): Record<string, Json> {
    const start: Record<string, Json> = Object.create(null);
    for (const key of this.#knownKeys.slice(0, this.#count)) start[key] = this.#known[key] ?? null;
    return start;
  }
}
