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
import type { Containers } from "./containers.ts";
import { isJsonArray, isJsonObject, type Json } from "./json.ts";
import type { Properties } from "./properties.ts";
import { RopeBuilder, RopeReader } from "./rope.ts";
import { KeptSpan, positionsOutside } from "./spans.ts";
import { Table, TableBuilder } from "./table.ts";
import { isView, propertiesOf, ropeOf } from "./views.ts";

export type Piece<New> =
  | readonly [type: "c", from: number, count: number]
  | readonly [type: "d", from: number, delta: Delta]
  | readonly [type: "n", items: New];

export type Delta =
  | readonly [type: "=", value: Json]
  | readonly [type: "s", pieces: readonly Piece<string>[]]
  | readonly [type: "a" | "o", pieces: readonly Piece<readonly Json[]>[]];

type Pieces = readonly Piece<readonly Json[]>[];

/** Returns the old items that the pieces copy or change. */
export function spansIn(pieces: Pieces): KeptSpan[] {
  const spans: KeptSpan[] = [];
  for (const piece of pieces) if (piece[0] !== "n") spans.push(new KeptSpan(piece[1], piece[0] === "c" ? piece[2] : 1));
  return spans;
}

/**
 * Returns the value that `delta` makes of `before`, which is a part of the state. Unchanged parts are shared.
 * @throws Error if the delta was computed from a value of another shape
 */
export function applyDelta(before: Json | undefined, delta: Delta, containers: Containers): Json {
  if (delta[0] === "=") return containers.copyOf(delta[1]);
  if (delta[0] === "s" && typeof before === "string") return changedString(before, delta[1]);
  if (delta[0] === "a" && isJsonArray(before))
    return (isView(before) ? changedRope : changedArray)(before, delta[1], containers);
  if (delta[0] !== "o" || !isJsonObject(before)) throw misfit();
  const properties = propertiesOf(before);
  if (properties instanceof Table) return changedTable(properties, delta[1], containers);
  return changedObject(properties, delta[1], containers);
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

function changedArray(before: readonly Json[], pieces: Pieces, containers: Containers): Json {
  const after: Json[] = [];
  for (const piece of pieces) {
    if (piece[0] === "n") for (const value of piece[1]) after.push(containers.copyOf(value));
    else if (piece[0] === "d") after.push(applyDelta(present(before[piece[1]]), piece[2], containers));
    else for (let at = piece[1]; at < piece[1] + piece[2]; at += 1) after.push(present(before[at]));
  }
  return containers.ofArray(after);
}

function changedRope(view: readonly Json[], pieces: Pieces, containers: Containers): Json {
  const before = new RopeReader(ropeOf(view));
  const after = new RopeBuilder<Json>();
  for (const piece of pieces) {
    if (piece[0] === "n") for (const value of piece[1]) after.add(containers.copyOf(value));
    else if (piece[0] === "d") after.add(applyDelta(present(before.at(piece[1])), piece[2], containers));
    else if (piece[1] + piece[2] <= before.size) after.addRange(before.rope, piece[1], piece[1] + piece[2]);
    else throw misfit();
  }
  return containers.ofRope(after.finish());
}

function changedObject(before: Properties, pieces: Pieces, containers: Containers): Json {
  const [first] = pieces;
  const after = containers.emptyObject(String(first?.[0] === "n" ? first[1][0] : before.keyAt(first?.[1] ?? 0)));
  let size = 0;
  function add(key: string | undefined, value: Json | undefined): void {
    after[present(key)] = present(value);
    size += 1;
  }
  for (const piece of pieces) {
    if (piece[0] === "n") addProperties(piece[1], containers, add);
    else if (piece[0] === "d") add(before.keyAt(piece[1]), applyDelta(before.valueAt(piece[1]), piece[2], containers));
    else for (let at = piece[1]; at < piece[1] + piece[2]; at += 1) add(before.keyAt(at), before.valueAt(at));
  }
  return containers.ofObject(after, size);
}

function changedTable(before: Table, pieces: Pieces, containers: Containers): Json {
  const after = new TableBuilder(before);
  for (const position of positionsOutside(spansIn(pieces), before.size)) after.drop(position);
  for (const piece of pieces) {
    if (piece[0] === "n") addProperties(piece[1], containers, (key, value) => after.add(key, value));
    else if (piece[0] === "d") after.change(piece[1], applyDelta(before.valueAt(piece[1]), piece[2], containers));
    else after.keep(piece[1], piece[1] + piece[2]);
  }
  return containers.ofTable(after.finish());
}

function addProperties(items: readonly Json[], containers: Containers, add: (key: string, value: Json) => void): void {
  for (let at = 0; at < items.length; at += 2) add(String(items[at]), containers.copyOf(present(items[at + 1])));
}

function present<Item>(item: Item | undefined): Item {
  if (item === undefined) throw misfit();
  return item;
}

const misfit = (): Error => new Error("the logged change does not fit this node's state of the state machine");
