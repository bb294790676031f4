/**
 * Computes the delta (`delta.ts`) from a part of the state to what a command has left in its place, and by how much it
 * has grown. A draft lists its untouched items as spans, which are not walked. A container that the command has
 * replaced, as in `state.list = state.list.filter(...)`, is compared item by item, so its delta is small too.
 *
 * A delta does not repeat the elements that have moved within an array, or the start and the end that a long string
 * keeps. A value that moves to another key counts as new, and so does each copy of a value that is stored many times.
 */
import { types } from "node:util";
import { alignedSources, UNMATCHED } from "./alignment.ts";
import { ArrayDraft } from "./array-draft.ts";
import { type Delta, type Piece, spansIn } from "./delta.ts";
import { draftBehind, unwrapped } from "./draft.ts";
import {
  type CanonicalObject,
  canonicalAt,
  checkObject,
  isJsonArray,
  isJsonObject,
  type Json,
  type Opener,
  type Path,
} from "./json.ts";
import { ObjectDraft, type Property } from "./object-draft.ts";
import { RopeReader } from "./rope.ts";
import { KeptSpan, positionsOutside } from "./spans.ts";
import { propertiesOf, ropeOf, withoutProxy } from "./views.ts";

export interface ValueDifference {
  /** Null if the values are equal, down to the order of their keys. */
  readonly delta: Delta | null;
  /** `jsonBytesOf(after) - jsonBytesOf(before)` */
  readonly growthBytes: number;
}

/** A part of a string is copied only if it has this length. A shorter one costs less than its piece. */
const COPIED_CHARACTERS_MIN = 32;

export const EQUAL: ValueDifference = { delta: null, growthBytes: 0 };

/** Returns about the size of `value` as JSON. Escapes are not counted. */
export function jsonBytesOf(value: Json): number {
  if (typeof value === "string") return Buffer.byteLength(value) + 2;
  if (typeof value !== "object" || value === null) return String(value).length;
  let bytes = 1;
  if (isJsonArray(value)) for (const element of value) bytes += itemBytesOf(null, element);
  else {
    const properties = propertiesOf(value);
    for (const key of properties.keys()) bytes += itemBytesOf(key, properties.get(key) ?? null);
  }
  return bytes;
}

/** Returns what an item adds to the size of its container, with its comma. An element has no key. */
export const itemBytesOf = (key: string | null, value: Json): number =>
  (key === null ? 0 : jsonBytesOf(key) + 1) + jsonBytesOf(value) + 1;

/** Reads the base in place of an unchanged draft, and a plain copy in place of a view. */
export const openDraft: Opener = (container) => withoutProxy(unwrapped(container));

/**
 * Compares the state with `after`, which may hold drafts.
 * @throws NotJson
 */
export const diff = (state: Json, after: unknown): ValueDifference => new Comparison().of(state, after);

class Comparison {
  readonly #path: Path = ["state"];

  of(before: Json, given: unknown): ValueDifference {
    const after = unwrapped(given);
    if (before === after) return EQUAL;
    if (typeof after === "object" && after !== null) {
      if (isJsonArray(before) && Array.isArray(after)) return this.#ofArrays(before, after);
      if (isJsonObject(before) && !Array.isArray(after)) return this.#ofObjects(before, after);
    }
    const value = this.#copyOf(after);
    const delta = typeof before === "string" && typeof value === "string" ? stringDelta(before, value) : null;
    return { delta: delta ?? ["=", value], growthBytes: jsonBytesOf(value) - jsonBytesOf(before) };
  }

  #ofArrays(before: readonly Json[], after: readonly unknown[]): ValueDifference {
    const old = new RopeReader(ropeOf(before));
    const draft = draftBehind(after);
    const items = draft instanceof ArrayDraft && draft.base === before ? draft.items() : elementsOf(after);
    // Only the elements outside the spans can have moved, or have been replaced.
    const spans = items.filter((item) => item instanceof KeptSpan);
    const free = positionsOutside(spans, old.size);
    const sources = alignedSources(
      free.map((position) => old.at(position)),
      items.filter((item) => !(item instanceof KeptSpan)).map((item) => draftBehind(item)?.base ?? item),
    ).values();
    const pieces = new PieceList();
    let index = 0;
    for (const item of items) {
      if (item instanceof KeptSpan) {
        pieces.addSpan(item.from, item.count);
        index += item.count;
        continue;
      }
      const source = sources.next().value ?? UNMATCHED;
      const position = source === UNMATCHED ? undefined : free[source];
      this.#path.push(index);
      if (position === undefined) pieces.addNew(null, this.#copyOf(item));
      else pieces.addElement(position, this.of(old.at(position) ?? null, item));
      this.#path.pop();
      index += 1;
    }
    return pieces.finish("a", old.size, (position) => itemBytesOf(null, old.at(position) ?? null));
  }

  #ofObjects(before: CanonicalObject, after: object): ValueDifference {
    const draft = draftBehind(after);
    const isDraftOfBefore = draft instanceof ObjectDraft && draft.base === before;
    checkObject(after, this.#path, isDraftOfBefore ? draft.symbols : undefined);
    const old = propertiesOf(before);
    const pieces = new PieceList();
    let expected = 0;
    for (const item of isDraftOfBefore ? draft.items(old) : entriesOf(after)) {
      if (item instanceof KeptSpan) {
        pieces.addSpan(item.from, item.count);
        expected = item.from + item.count;
        continue;
      }
      const [key, value] = item;
      if (value === undefined) continue;
      const previous = old.keyAt(expected) === key ? old.valueAt(expected) : old.get(key);
      this.#path.push(key);
      if (previous === undefined) pieces.addNew(key, this.#copyOf(value));
      else {
        const position = old.keyAt(expected) === key ? expected : old.positionOf(key);
        pieces.addOld(position, this.of(previous, value));
        expected = position + 1;
      }
      this.#path.pop();
    }
    return pieces.finish("o", old.size, (at) => itemBytesOf(old.keyAt(at) ?? "", old.valueAt(at) ?? null));
  }

  #copyOf(value: unknown): Json {
    return canonicalAt(this.#path, value, openDraft);
  }
}

/** An array with holes is refused at the first one, and may be far too long to be walked. So the list ends there. */
function elementsOf(given: readonly unknown[]): unknown[] {
  const elements: unknown[] = [];
  const array = withoutProxy(given) as readonly unknown[];
  for (let at = 0; at < array.length; at += 1) {
    elements.push(array[at]);
    if (elements[at] === undefined) break;
  }
  return elements;
}

/** A handler's own proxy may list numeric keys in an order that no object can have. A copy has the right one. */
function entriesOf(given: object): Property[] {
  const object = withoutProxy(given);
  return Object.entries(types.isProxy(object) ? Object.assign(Object.create(null), object) : object);
}

/** Collects the pieces of an array or an object, and joins those that continue each other. */
class PieceList {
  readonly #pieces: (["c", number, number] | ["d", number, Delta] | ["n", Json[]])[] = [];
  #growthBytes = 0;

  addSpan(from: number, count: number): void {
    const last = this.#pieces.at(-1);
    if (last?.[0] === "c" && last[1] + last[2] === from) last[2] += count;
    else this.#pieces.push(["c", from, count]);
  }

  addOld(position: number, { delta, growthBytes }: ValueDifference): void {
    this.#growthBytes += growthBytes;
    if (delta === null) this.addSpan(position, 1);
    else this.#pieces.push(["d", position, delta]);
  }

  /** New elements that follow each other share a piece, which is shorter than a delta for each. */
  addElement(position: number, difference: ValueDifference): void {
    if (difference.delta?.[0] === "=") this.addNew(null, difference.delta[1]);
    else this.addOld(position, difference);
  }

  addNew(key: string | null, value: Json): void {
    this.#growthBytes += itemBytesOf(key, value);
    const items = key === null ? [value] : [key, value];
    const last = this.#pieces.at(-1);
    if (last?.[0] === "n") last[1].push(...items);
    else this.#pieces.push(["n", items]);
  }

  finish(type: "a" | "o", oldSize: number, oldBytesAt: (position: number) => number): ValueDifference {
    const pieces = this.#pieces;
    const [first] = pieces;
    const isOneCopy = pieces.length === 1 && first?.[0] === "c" && first[2] === oldSize;
    if (isOneCopy || pieces.length + oldSize === 0) return EQUAL;
    const kept = spansIn(pieces);
    let growthBytes = this.#growthBytes;
    for (const position of positionsOutside(kept, oldSize)) growthBytes -= oldBytesAt(position);
    if (kept.length > 0) return { delta: [type, pieces], growthBytes };
    const items = first?.[0] === "n" ? first[1] : [];
    return { delta: ["=", type === "a" ? items : objectOf(items)], growthBytes };
  }
}

/** `items` holds alternating keys and values. */
function objectOf(items: readonly Json[]): Json {
  const object: Record<string, Json> = Object.create(null);
  for (let at = 0; at < items.length; at += 2) object[String(items[at])] = items[at + 1] ?? null;
  return object;
}

/**
 * Keeps the end that the strings share, and their start. That start may lie later in `before`, as in a text that loses
 * its oldest lines. Returns null if there is nothing to keep.
 */
function stringDelta(before: string, after: string): Delta | null {
  if (Math.min(before.length, after.length) < COPIED_CHARACTERS_MIN) return null;
  const from = Math.max(0, before.indexOf(after.slice(0, COPIED_CHARACTERS_MIN)));
  const head = sharedLength(Math.min(before.length - from, after.length), (start, end) =>
    before.startsWith(after.slice(start, end), from + start),
  );
  const tail = sharedLength(Math.min(before.length, after.length - head), (start, end) =>
    before.endsWith(after.slice(after.length - end, after.length - start), before.length - start),
  );
  if (head + tail === 0) return null;
  const pieces: Piece<string>[] = [];
  if (head > 0) pieces.push(["c", from, head]);
  if (head + tail < after.length) pieces.push(["n", after.slice(head, after.length - tail)]);
  if (tail > 0) pieces.push(["c", before.length - tail, tail]);
  return ["s", pieces];
}

/** Finds by bisection how many characters two strings share. Returns 0 if they are too few to be copied. */
function sharedLength(lengthMax: number, areEqual: (start: number, end: number) => boolean): number {
  let shared = 0;
  for (let most = lengthMax; shared < most; ) {
    const middle = Math.ceil((shared + most) / 2);
    if (areEqual(shared, middle)) shared = middle;
    else most = middle - 1;
  }
  return shared < COPIED_CHARACTERS_MIN ? 0 : shared;
}
