/**
 * A *draft* is the proxy through which a command sees an array or an object of the state, its *base*. A draft notes
 * the changes beside the base, and copies nothing. `diff.ts` makes a delta of those notes.
 *
 * Invariant: a draft never changes its base, so a command that fails in any way has changed nothing.
 */
import type { Json } from "./json.ts";
import { emptyTarget } from "./proxy-parts.ts";

/** What the drafts of one command share. */
export interface Scope {
  /** Returns a new draft for the item at `slot` of `parent`. */
  draftOf(base: Json, parent: AnyDraft, slot: string | number): object;
  /** Both throw if it is too late for that. */
  checkRead(key?: string | symbol): void;
  checkWrite(): void;
}

export type AnyDraft = Draft<Json, string | number>;

/** A draft's proxy answers this key with the draft. */
export const DRAFT = Symbol("draft");

/** Returns the notes behind `value` if it is a draft's proxy, and not merely an object that passes reads on to one. */
export function draftBehind(value: unknown): AnyDraft | undefined {
  if (typeof value !== "object" || value === null) return undefined;
  const draft: unknown = (value as { readonly [DRAFT]?: unknown })[DRAFT];
  return draft instanceof Draft && draft.proxy === value ? draft : undefined;
}

/** Returns the base of a draft that has no changes, and otherwise `value`. */
export function unwrapped<Value>(value: Value): Value {
  const draft = draftBehind(value);
  return draft === undefined || draft.isChanged ? value : (draft.base as Value);
}

export const forbidden = (what: string): Error => new TypeError(`a command cannot ${what}`);

/** No trap changes a draft's target, so all drafts share these. */
const ARRAY_TARGET = emptyTarget(true);
const OBJECT_TARGET = emptyTarget(false);

/** The traps that arrays and objects have in common. A `Slot` names an item, wherever it moves. */
export abstract class Draft<Base extends Json, Slot extends string | number> implements ProxyHandler<object> {
  readonly base: Base;
  readonly proxy: object;
  isChanged = false;
  protected readonly scope: Scope;
  /** The values that were assigned, and the drafts of the items that were changed. */
  protected written: Map<Slot, unknown> | null = null;
  /** The drafts of the items that were read. A scan of an array fills an object more quickly than a `Map`. */
  #children: Partial<Record<Slot, object>> | null = null;
  readonly #parent: AnyDraft | null;
  readonly #slotInParent: string | number;

  constructor(base: Base, scope: Scope, parent: AnyDraft | null, slotInParent: string | number) {
    this.base = base;
    this.proxy = new Proxy(Array.isArray(base) ? ARRAY_TARGET : OBJECT_TARGET, this);
    this.scope = scope;
    this.#parent = parent;
    this.#slotInParent = slotInParent;
  }

  protected abstract baseAt(slot: Slot): Json | undefined;

  defineProperty(): never {
    throw forbidden("define a property of the state: assign it");
  }

  setPrototypeOf(): never {
    throw forbidden("set the prototype of a part of the state");
  }

  preventExtensions(): never {
    throw forbidden("freeze or seal a part of the state");
  }

  protected markChanged(): void {
    this.scope.checkWrite();
    // The parent's slot may hold another value by now, which then stays.
    if (!this.isChanged) this.#parent?.write(this.#slotInParent, this.#parent.peek(this.#slotInParent));
    this.isChanged = true;
  }

  /** Reads an item without making a draft for it. */
  protected peek(slot: Slot): unknown {
    if (this.written?.has(slot)) return this.written.get(slot);
    return this.#children?.[slot] ?? this.baseAt(slot);
  }

  protected read(slot: Slot): unknown {
    if (this.written?.has(slot)) return this.written.get(slot);
    const known = this.#children?.[slot];
    if (known !== undefined) return known;
    const value = this.baseAt(slot);
    if (typeof value !== "object" || value === null) return value;
    const child = this.scope.draftOf(value, this, slot);
    const children = this.#children ?? Object.create(null);
    children[slot] = child;
    this.#children = children;
    return child;
  }

  protected write(slot: Slot, value: unknown): void {
    this.markChanged();
    this.written ??= new Map();
    this.written.set(slot, value);
  }
}
