/**
 * The format of a *delta*, which says how to build one JSON value from another, and the code that applies it. A delta
 * is JSON itself. `diff.ts` computes it.
 *
 *     delta   ["=", VALUE]          the new value
 *             ["s", [piece, ...]]   a string, from the UTF-16 code units of the old string
 *             ["a", [piece, ...]]   an array, from the elements of the old array
 *             ["o", [piece, ...]]   an object, from the properties of the old object in the order of its keys
 *
 *     piece   ["c", from, count]    copies `count` items, beginning with the item `from`
 *             ["d", from, delta]    the item `from`, changed by `delta`
 *             ["n", NEW]            new items: a string, a list of elements, or a list of alternating keys and values
 *
 * The pieces list the new value from its first item to its last, so a delta keeps the order of keys. They name items by
 * position, so a delta is valid only for the value from which it was computed.
 *
 * Invariant: the meaning of a delta never changes, because logs hold them.
 */
import { type CanonicalObject, canonicalJson, isJsonArray, isJsonObject, type Json } from "./json.ts";

export type Piece<New> =
  | readonly [type: "c", from: number, count: number]
  | readonly [type: "d", from: number, delta: Delta]
  | readonly [type: "n", items: New];

export type Delta =
  | readonly [type: "=", value: Json]
  | readonly [type: "s", pieces: readonly Piece<string>[]]
  | readonly [type: "a" | "o", pieces: readonly Piece<readonly Json[]>[]];

/**
 * Returns the canonical value that `delta` makes of the canonical value `before`. Unchanged parts are shared.
 * @throws Error if the delta was computed from a value of another shape
 */
export function applyDelta(before: Json | undefined, delta: Delta): Json {
  if (delta[0] === "=") return canonicalJson("delta", delta[1]);
  if (delta[0] === "s" && typeof before === "string") return changedString(before, delta[1]);
  if (delta[0] === "a" && isJsonArray(before)) return changedArray(before, delta[1]);
  if (delta[0] === "o" && isJsonObject(before)) return changedObject(before, delta[1]);
  throw misfit();
}

function changedString(before: string, pieces: readonly Piece<string>[]): string {
  let after = "";
  for (const piece of pieces) {
    if (piece[0] === "n") after += piece[1];
    else if (piece[0] === "c" && piece[1] + piece[2] <= before.length)
      after += before.slice(piece[1], piece[1] + piece[2]);
    else throw misfit();
  }
  return after;
}

function changedArray(before: readonly Json[], pieces: readonly Piece<readonly Json[]>[]): Json {
  const after: Json[] = [];
  for (const piece of pieces) {
    if (piece[0] === "n") for (const value of piece[1]) after.push(canonicalJson("delta", value));
    else if (piece[0] === "d") after.push(applyDelta(present(before[piece[1]]), piece[2]));
    else for (let at = piece[1]; at < piece[1] + piece[2]; at += 1) after.push(present(before[at]));
  }
  return Object.freeze(after);
}

function changedObject(before: CanonicalObject, pieces: readonly Piece<readonly Json[]>[]): Json {
  const keys = Object.keys(before);
  const after: Record<string, Json> = Object.create(null);
  for (const piece of pieces) {
    if (piece[0] === "n") {
      const [, items] = piece;
      for (let at = 0; at < items.length; at += 2) after[String(items[at])] = canonicalJson("delta", items[at + 1]);
    } else if (piece[0] === "d") {
      const key = present(keys[piece[1]]);
      after[key] = applyDelta(before[key], piece[2]);
    } else
      for (let at = piece[1]; at < piece[1] + piece[2]; at += 1) {
        const key = present(keys[at]);
        after[key] = present(before[key]);
      }
  }
  return Object.freeze(after);
}

function present<Item>(item: Item | undefined): Item {
  if (item === undefined) throw misfit();
  return item;
}

const misfit = (): Error => new Error("the logged change does not fit this node's state of the state machine");
