/**
 * Builds one array or object of the state, child by child, so that no single step takes long. A node often has an equal
 * one already, and two copies of a large state may not fit into its memory. So the children are compared with those of
 * that *known* value, which is returned if none differs. The builder's own container is then garbage.
 *
 * Invariant: the known value is never changed, and is returned only if it is equal down to the order of its keys.
 */
import { type Containers, tableBuilderOf } from "./containers.ts";
import { isJsonArray, isJsonObject, type Json } from "./json.ts";
import type { Properties } from "./properties.ts";
import { RopeBuilder, RopeReader } from "./rope.ts";
import type { TableBuilder } from "./table.ts";
import { propertiesOf, ropeOf } from "./views.ts";

export class ArrayBuilder {
  readonly #containers: Containers;
  readonly #known: Json | undefined;
  readonly #knownElements: RopeReader<Json> | null;
  /** Whether the elements so far are the first ones of the known array. */
  #isEqual: boolean;
  #count = 0;
  readonly #rope = new RopeBuilder<Json>();

  constructor(containers: Containers, known: Json | undefined) {
    this.#containers = containers;
    this.#known = known;
    this.#knownElements = isJsonArray(known) ? new RopeReader(ropeOf(known)) : null;
    this.#isEqual = this.#knownElements !== null;
  }

  /** Returns the known element at the position of the next one. */
  knownChild(): Json | undefined {
    return this.#knownElements?.at(this.#count);
  }

  /** The key is ignored. */
  add(_key: string, child: Json): void {
    this.#isEqual &&= child === this.knownChild();
    this.#rope.add(child);
    this.#count += 1;
  }

  finish(): Json {
    if (this.#isEqual && this.#count === this.#knownElements?.size) return this.#known as Json;
    return this.#containers.ofRope(this.#rope.finish());
  }
}

export class ObjectBuilder {
  readonly #containers: Containers;
  readonly #known: Json | undefined;
  readonly #knownProperties: Properties | null;
  /** Whether the properties so far are the first ones of the known object. */
  #isEqual: boolean;
  #count = 0;
  #plain: Record<string, Json> | null = null;
  /** Takes over from `#plain` once the object is large. */
  #table: TableBuilder | null = null;

  constructor(containers: Containers, known: Json | undefined) {
    this.#containers = containers;
    this.#known = known;
    this.#knownProperties = isJsonObject(known) ? propertiesOf(known) : null;
    this.#isEqual = this.#knownProperties !== null;
  }

  knownChild(key: string): Json | undefined {
    return this.#knownProperties?.get(key);
  }

  add(key: string, child: Json): void {
    this.#isEqual &&= key === this.#knownProperties?.keyAt(this.#count) && child === this.knownChild(key);
    this.#plain ??= this.#containers.emptyObject(key);
    if (this.#count === this.#containers.plainItemsMax) this.#table = tableBuilderOf(this.#plain);
    if (this.#table === null) this.#plain[key] = child;
    else this.#table.add(key, child);
    this.#count += 1;
  }

  finish(): Json {
    if (this.#isEqual && this.#count === this.#knownProperties?.size) return this.#known as Json;
    if (this.#table !== null) return this.#containers.ofTable(this.#table.finish());
    return Object.freeze(this.#plain ?? this.#containers.emptyObject(""));
  }
}
