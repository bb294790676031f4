/**
 * Computes the delta (`delta.ts`) between two canonical values, and by how much the value has grown. Parts that both
 * values share are not walked, so the cost is that of the objects and arrays which a command has copied anyway.
 */
import { alignedSources, UNMATCHED } from "./alignment.ts";
import type { Delta, Piece } from "./delta.ts";
import { type CanonicalObject, isJsonArray, isJsonObject, type Json } from "./json.ts";

export interface ValueDifference {
  /** Null if the values are equal, down to the order of their keys. */
  readonly delta: Delta | null;
  /** `jsonBytesOf(after) - jsonBytesOf(before)` */
  readonly growthBytes: number;
}

/** A part of a string is copied only if it has this length. A shorter one costs less than its piece. */
const COPIED_CHARACTERS_MIN = 32;

const EQUAL: ValueDifference = { delta: null, growthBytes: 0 };

/** Returns about the size of `value` as JSON. Escapes are not counted. */
export function jsonBytesOf(value: Json): number {
  if (typeof value === "string") return Buffer.byteLength(value) + 2;
  if (typeof value !== "object" || value === null) return String(value).length;
  let bytes = 1;
  if (isJsonArray(value)) for (const element of value) bytes += sizeOfItem(undefined, element);
  else for (const key of Object.keys(value)) bytes += sizeOfItem(key, value[key] ?? null);
  return bytes;
}

const sizeOfItem = (key: string | undefined, value: Json): number =>
  (key === undefined ? 0 : jsonBytesOf(key) + 1) + jsonBytesOf(value) + 1;

export function diff(before: Json, after: Json): ValueDifference {
  if (before === after) return EQUAL;
  if (isJsonArray(before) && isJsonArray(after)) return diffArrays(before, after);
  if (isJsonObject(before) && isJsonObject(after)) return diffObjects(before, after);
  const delta = typeof before === "string" && typeof after === "string" ? stringDelta(before, after) : null;
  return { delta: delta ?? ["=", after], growthBytes: jsonBytesOf(after) - jsonBytesOf(before) };
}

function diffArrays(before: readonly Json[], after: readonly Json[]): ValueDifference {
  const sources = alignedSources(before, after);
  const pieces = new PieceList(before.length);
  for (let at = 0; at < after.length; at += 1) {
    const source = sources[at] ?? UNMATCHED;
    const value = after[at] ?? null;
    const change = source === UNMATCHED ? null : diff(before[source] ?? null, value);
    if (change === null) pieces.addNew(undefined, value);
    // New elements that follow each other share a piece, which is shorter than a delta for each.
    else if (change.delta?.[0] === "=") pieces.addReplacement(source, value, change.growthBytes);
    else pieces.addOld(source, change);
  }
  return pieces.finish("a", after, (source) => sizeOfItem(undefined, before[source] ?? null));
}

function diffObjects(before: CanonicalObject, after: CanonicalObject): ValueDifference {
  const keys = Object.keys(before);
  const pieces = new PieceList(keys.length);
  let places: Map<string, number> | null = null;
  let expected = 0;
  for (const key of Object.keys(after)) {
    const old = before[key];
    const value = after[key] ?? null;
    if (old === undefined) {
      pieces.addNew(key, value);
      continue;
    }
    if (keys[expected] !== key) expected += 1;
    if (keys[expected] !== key) {
      places ??= new Map(keys.map((name, at) => [name, at]));
      expected = places.get(key) ?? 0;
    }
    pieces.addOld(expected, diff(old, value));
    expected += 1;
  }
  return pieces.finish("o", after, (source) => sizeOfItem(keys[source], before[keys[source] ?? ""] ?? null));
}

/** Collects the pieces of an array or an object, and joins those that continue each other. */
class PieceList {
  readonly #pieces: (["c", number, number] | ["d", number, Delta] | ["n", Json[]])[] = [];
  readonly #isKept: boolean[];
  #growthBytes = 0;

  constructor(oldCount: number) {
    this.#isKept = new Array<boolean>(oldCount).fill(false);
  }

  addOld(source: number, { delta, growthBytes }: ValueDifference): void {
    this.#isKept[source] = true;
    this.#growthBytes += growthBytes;
    const last = this.#pieces.at(-1);
    if (delta !== null) this.#pieces.push(["d", source, delta]);
    else if (last?.[0] === "c" && last[1] + last[2] === source) last[2] += 1;
    else this.#pieces.push(["c", source, 1]);
  }

  addNew(key: string | undefined, value: Json): void {
    this.#growthBytes += sizeOfItem(key, value);
    if (key !== undefined) this.#addItem(key);
    this.#addItem(value);
  }

  addReplacement(source: number, value: Json, growthBytes: number): void {
    this.#isKept[source] = true;
    this.#growthBytes += growthBytes;
    this.#addItem(value);
  }

  finish(type: "a" | "o", after: Json, sizeOfOld: (source: number) => number): ValueDifference {
    const pieces = this.#pieces;
    const isKept = this.#isKept;
    const [first] = pieces;
    const isOneCopy = pieces.length === 1 && first?.[0] === "c" && first[2] === isKept.length;
    if (isOneCopy || pieces.length + isKept.length === 0) return EQUAL;
    let growthBytes = this.#growthBytes;
    for (let source = isKept.indexOf(false); source >= 0; source = isKept.indexOf(false, source + 1))
      growthBytes -= sizeOfOld(source);
    return { delta: pieces.every(([kind]) => kind === "n") ? ["=", after] : [type, pieces], growthBytes };
  }

  #addItem(item: Json): void {
    const last = this.#pieces.at(-1);
    if (last?.[0] === "n") last[1].push(item);
    else this.#pieces.push(["n", [item]]);
  }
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
