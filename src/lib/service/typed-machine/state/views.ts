/**
 * A *view* is the read-only proxy that stands for a large array or object in the state. A query should not be able to
 * tell it from a plain frozen one.
 *
 * A view answers reads of items and keys by itself. For anything else, such as `Object.freeze` or an assignment, it
 * copies its items into its target, freezes that, and lets the engine answer.
 *
 * These probes can still tell a view from a plain value:
 * - `util.types.isProxy`, and `util.inspect` with `showProxy` or without `customInspect`;
 * - the attributes `configurable`, `writable` and `get` in a property's descriptor;
 * - comparing a method such as `list.map` with that of `Array.prototype`;
 * - catching the error of `structuredClone` or `v8.serialize`, which prevents the second run (`second-run.ts`).
 */
import { inspect } from "node:util";
import type { CanonicalObject, Json } from "./json.ts";
import { indexIn, NO_INDEX, PlainProperties, type Properties } from "./properties.ts";
import { arrayKeys, emptyTarget, itemDescriptor, lengthDescriptor, positionIn } from "./proxy-parts.ts";
import { itemsOf, type Rope, RopeReader } from "./rope.ts";
import type { Table } from "./table.ts";

const arrayViews = new WeakMap<object, ArrayView>();
const tables = new WeakMap<object, Table>();

export function arrayView(rope: Rope<Json>): readonly Json[] {
  const handler = new ArrayView(rope);
  const view = new Proxy(emptyTarget(true), handler);
  arrayViews.set(view, handler);
  return view as readonly Json[];
}

export function objectView(table: Table): CanonicalObject {
  const view = new Proxy(emptyTarget(false), new ObjectView(table));
  tables.set(view, table);
  return view as CanonicalObject;
}

export const isView = (container: object): boolean =>
  Array.isArray(container) ? arrayViews.has(container) : tables.has(container);

export const ropeOf = (array: readonly Json[]): Rope<Json> => arrayViews.get(array)?.elements.rope ?? array;

export const propertiesOf = (object: CanonicalObject): Properties => tables.get(object) ?? new PlainProperties(object);

/** Returns a plain container with the items of a view, which is quicker to walk. Anything else is returned as it is. */
export function withoutProxy(container: object): object {
  if (Array.isArray(container)) return arrayViews.get(container)?.plain ?? container;
  const table = tables.get(container);
  return table === undefined ? container : assignAll(Object.create(null), table);
}

function assignAll(object: Record<string, Json>, table: Table): object {
  for (const { key, value } of itemsOf(table.entries.rope)) object[key] = value;
  return object;
}

/** A read through a trap takes up to 20 times as long. So many reads of each item cost more than a plain copy. */
const READS_PER_ITEM_MAX = 4;

/** One run of a query on views. */
export interface ViewedRun {
  isAbandoned: boolean;
}

let runningQuery: ViewedRun | null = null;

/** Calls `read`. A view that it reads very often marks `run` as abandoned, and throws to end it. */
export function limitingReads<Result>(run: ViewedRun, read: () => Result): Result {
  runningQuery = run;
  try {
    return read();
  } finally {
    runningQuery = null;
  }
}

const ABANDONED = new Error("this run of the query is abandoned, and the query will run again on a plain copy");

abstract class View implements ProxyHandler<object> {
  #isFilled = false;
  #lastRun: ViewedRun | null = null;
  #readsInRun = 0;

  protected abstract describe(key: string | symbol): PropertyDescriptor | undefined;
  protected abstract fill(target: object): void;

  getOwnPropertyDescriptor(target: object, key: string | symbol): PropertyDescriptor | undefined {
    return this.#isFilled ? Reflect.getOwnPropertyDescriptor(target, key) : this.describe(key);
  }

  set(target: object, key: string | symbol, value: unknown, receiver: unknown): boolean {
    return Reflect.set(this.#filled(target), key, value, receiver);
  }

  deleteProperty(target: object, key: string | symbol): boolean {
    return Reflect.deleteProperty(this.#filled(target), key);
  }

  defineProperty(target: object, key: string | symbol, descriptor: PropertyDescriptor): boolean {
    return Reflect.defineProperty(this.#filled(target), key, descriptor);
  }

  setPrototypeOf(target: object, prototype: object | null): boolean {
    return Reflect.setPrototypeOf(this.#filled(target), prototype);
  }

  isExtensible(target: object): boolean {
    return Reflect.isExtensible(this.#filled(target));
  }

  preventExtensions(target: object): boolean {
    return Reflect.preventExtensions(this.#filled(target));
  }

  protected countRead(size: number): void {
    if (runningQuery === null) return;
    this.#readsInRun = this.#lastRun === runningQuery ? this.#readsInRun + 1 : 1;
    this.#lastRun = runningQuery;
    if (this.#readsInRun <= READS_PER_ITEM_MAX * size) return;
    runningQuery.isAbandoned = true;
    throw ABANDONED;
  }

  #filled(target: object): object {
    if (this.#isFilled) return target;
    // The handler's stack may run out at any of these steps. The next call then begins again.
    Reflect.deleteProperty(target, inspect.custom);
    this.fill(target);
    Object.freeze(target);
    this.#isFilled = true;
    return target;
  }
}

class ObjectView extends View {
  readonly #table: Table;

  constructor(table: Table) {
    super();
    this.#table = table;
  }

  get(_: object, key: string | symbol): Json | undefined {
    this.countRead(this.#table.size);
    return typeof key === "string" ? this.#table.get(key) : undefined;
  }

  has(target: object, key: string | symbol): boolean {
    return this.get(target, key) !== undefined;
  }

  ownKeys(): string[] {
    return this.#table.keys();
  }

  protected describe(key: string | symbol): PropertyDescriptor | undefined {
    const value = typeof key === "string" ? this.#table.get(key) : undefined;
    return value === undefined ? undefined : itemDescriptor(value, false);
  }

  protected fill(target: Record<string, Json>): void {
    assignAll(target, this.#table);
  }
}

class ArrayView extends View {
  readonly elements: RopeReader<Json>;
  #plain: readonly Json[] | null = null;

  constructor(rope: Rope<Json>) {
    super();
    this.elements = new RopeReader(rope);
  }

  get plain(): readonly Json[] {
    this.#plain ??= Object.freeze(itemsOf(this.elements.rope));
    return this.#plain;
  }

  get(_: object, key: string | symbol, receiver: unknown): unknown {
    if (key === "length") return this.elements.size;
    const index = indexIn(key);
    if (index === NO_INDEX) return ARRAY_METHODS.get(key) ?? Reflect.get(Array.prototype, key, receiver);
    this.countRead(this.elements.size);
    return this.elements.at(index);
  }

  has(_: object, key: string | symbol): boolean {
    const index = indexIn(key);
    return index === NO_INDEX ? key in Array.prototype : index < this.elements.size;
  }

  ownKeys(): string[] {
    return arrayKeys(this.elements.size);
  }

  protected describe(key: string | symbol): PropertyDescriptor | undefined {
    if (key === "length") return lengthDescriptor(this.elements.size);
    const index = indexIn(key);
    const value = index === NO_INDEX ? undefined : this.elements.at(index);
    return value === undefined ? undefined : itemDescriptor(value, false);
  }

  protected fill(target: Json[]): void {
    for (const [at, element] of this.plain.entries()) target[at] = element;
  }
}

type Method = (this: unknown, ...given: unknown[]) => unknown;

/** Returns a method that calls `onView` for a view, and the engine's own method for anything else. */
function viewMethod(
  name: string | symbol,
  onView: (view: ArrayView, given: unknown[], native: Method, proxy: unknown) => unknown,
): readonly [string | symbol, Method] {
  const native: Method = Reflect.get(Array.prototype, name);
  function method(this: unknown, ...given: unknown[]): unknown {
    const view = arrayViews.get(this as object);
    return view === undefined ? native.apply(this, given) : onView(view, given, native, this);
  }
  return [name, method];
}

const SCANS = ["concat", "entries", "flat", "includes", "indexOf", "join", "lastIndexOf", "values", Symbol.iterator];
const COPIES = ["toReversed", "toSorted", "toSpliced", "with"];
const VISITS = [
  "every",
  "filter",
  "find",
  "findIndex",
  "findLast",
  "findLastIndex",
  "flatMap",
  "forEach",
  "map",
  "some",
];
const FOLDS = ["reduce", "reduceRight"];

/**
 * The engine's methods would call a trap for each element, which is far slower than to copy the elements first. A
 * callback gets the array as its last argument, and that must be the view and not the copy.
 */
const ARRAY_METHODS: ReadonlyMap<string | symbol, Method> = new Map([
  viewMethod("slice", ({ elements: { rope, size } }, [start, end = size]) =>
    itemsOf(rope, positionIn(size, start), positionIn(size, end)),
  ),
  ...[...SCANS, ...COPIES].map((name) => viewMethod(name, ({ plain }, given, native) => native.apply(plain, given))),
  ...VISITS.map((name) =>
    viewMethod(name, ({ plain }, [callback, self], native, proxy) => {
      if (typeof callback !== "function") return native.call(plain, callback);
      return native.call(plain, (element: Json, at: number) => callback.call(self, element, at, proxy));
    }),
  ),
  ...FOLDS.map((name) =>
    viewMethod(name, ({ plain }, [callback, ...initial], native, proxy) => {
      if (typeof callback !== "function") return native.call(plain, callback);
      const fold = (sum: unknown, element: Json, at: number): unknown => callback(sum, element, at, proxy);
      return native.call(plain, fold, ...initial);
    }),
  ),
]);
