/**
 * A *table* holds the properties of a large object, and never changes. It has two trees over the same entries. A rope
 * keeps them in the order of `Object.keys`, whose positions a delta names. The store's sorted map finds them by key.
 */
import { Tree } from "../../../store/keys/tree.ts";
import type { Json } from "./json.ts";
import { indexIn, NO_INDEX, type Properties } from "./properties.ts";
import { countBefore, firstOf, itemsOf, lengthOf, type Rope, RopeBuilder, RopeReader } from "./rope.ts";

interface Entry {
  readonly key: string;
  readonly value: Json;
  /**
   * Ascends along the rope, so a search finds the entry's position, although that changes with each deletion before it.
   * It is negative for an array index.
   */
  readonly rank: number;
}

/** Returns the rank of `key` if it is added to an object whose highest rank is `lastRank`. */
function rankAfter(lastRank: number, key: string): number {
  const index = indexIn(key);
  return index === NO_INDEX ? Math.max(lastRank + 1, 0) : index - 2 ** 32;
}

export class Table implements Properties {
  readonly entries: RopeReader<Entry>;
  readonly byKey: Tree<Entry>;
  /** The position of the last entry that `get` has found without a search. */
  #scanned = 0;

  constructor(entries: Rope<Entry>, byKey: Tree<Entry>) {
    this.entries = new RopeReader(entries);
    this.byKey = byKey;
  }

  get size(): number {
    return this.entries.size;
  }

  /** A scan asks for the keys in their order, and for each of them more than once. It needs no search. */
  get(key: string): Json | undefined {
    const current = this.entries.at(this.#scanned);
    if (current?.key === key) return current.value;
    const next = this.entries.at(this.#scanned + 1);
    if (next?.key === key) {
      this.#scanned += 1;
      return next.value;
    }
    if (firstOf(this.entries.rope)?.key === key) this.#scanned = 0;
    return this.byKey.get(key)?.value;
  }

  keyAt(position: number): string | undefined {
    return this.entries.at(position)?.key;
  }

  valueAt(position: number): Json | undefined {
    return this.entries.at(position)?.value;
  }

  positionOf(key: string): number {
    const rank = this.byKey.get(key)?.rank ?? rankAfter(Number.POSITIVE_INFINITY, key);
    return countBefore(this.entries.rope, (entry) => entry.rank < rank);
  }

  keys(): string[] {
    return itemsOf(this.entries.rope).map(({ key }) => key);
  }
}

const EMPTY = new Table([], new Tree());

/** Builds a table from its first property to its last, and shares with `base` the parts that it keeps. */
export class TableBuilder {
  readonly #base: RopeReader<Entry>;
  readonly #entries = new RopeBuilder<Entry>();
  readonly #byKey: Tree<Entry>;
  #lastRank = Number.NEGATIVE_INFINITY;

  constructor(base: Table = EMPTY) {
    this.#base = base.entries;
    this.#byKey = base.byKey.frozen();
  }

  /** Call this first, for each property of the base that is neither kept nor changed. */
  drop(position: number): void {
    this.#byKey.delete(this.#baseAt(position).key);
  }

  /** Adds the base's properties from `from` up to `to`. */
  keep(from: number, to: number): void {
    let at = from;
    // Properties that have moved back need a new rank.
    for (; at < to && this.#baseAt(at).rank <= this.#lastRank; at += 1) this.change(at, this.#baseAt(at).value);
    if (at === to) return;
    this.#entries.addRange(this.#base.rope, at, to);
    this.#lastRank = this.#baseAt(to - 1).rank;
  }

  /** Adds a property of the base with a new value. */
  change(position: number, value: Json): void {
    const { key, rank } = this.#baseAt(position);
    this.#add({ key, value, rank: rank > this.#lastRank ? rank : rankAfter(this.#lastRank, key) });
  }

  add(key: string, value: Json): void {
    this.#add({ key, value, rank: rankAfter(this.#lastRank, key) });
  }

  /** @throws Error if a key has occurred twice */
  finish(): Table {
    const entries = this.#entries.finish();
    if (lengthOf(entries) !== this.#byKey.size) throw new Error("an object of the state has a key twice");
    return new Table(entries, this.#byKey);
  }

  #add(entry: Entry): void {
    if (entry.rank <= this.#lastRank) throw new Error("an object of the state has its numeric keys out of order");
    this.#lastRank = entry.rank;
    this.#entries.add(entry);
    this.#byKey.set(entry.key, entry);
  }

  #baseAt(position: number): Entry {
    const entry = this.#base.at(position);
    if (entry === undefined) throw new RangeError(`an object of the state has no property at ${position}`);
    return entry;
  }
}
