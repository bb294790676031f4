/**
 * A *rope* is an immutable list. It is a B-tree whose branches know how many items they hold, so an item is found by
 * its position, and a changed list shares all but a few paths with the old one. Any plain array counts as a rope too.
 *
 * Invariant: all leaves have the same depth, and every node that does not hold the last item is at least half full. So
 * the height grows with the logarithm of the size.
 */
export type Rope<Item> = readonly Item[] | Branch<Item>;

interface Branch<Item> {
  /** A leaf has the height 0. */
  readonly height: number;
  readonly children: readonly Rope<Item>[];
  /** `ends[n]` is the number of items in the children up to child `n`. */
  readonly ends: readonly number[];
  readonly first: Item;
}

/** The most items of a leaf, and the most children of a branch. */
const WIDTH = 32;

const isLeaf = <Item>(rope: Rope<Item>): rope is readonly Item[] => Array.isArray(rope);

export const lengthOf = (rope: Rope<unknown>): number =>
  isLeaf(rope) ? rope.length : (rope.ends[rope.ends.length - 1] ?? 0);

export const heightOf = (rope: Rope<unknown>): number => (isLeaf(rope) ? 0 : rope.height);

export const firstOf = <Item>(rope: Rope<Item>): Item | undefined => (isLeaf(rope) ? rope[0] : rope.first);

/** The number of items before child `at`. */
const startOf = ({ ends }: Branch<unknown>, at: number): number => (at === 0 ? 0 : (ends[at - 1] ?? 0));

/** Returns the child that holds `position`. The first and the last child stand for the positions beyond them. */
function childIndexAt({ ends }: Branch<unknown>, position: number): number {
  let at = 0;
  while (at < ends.length - 1 && (ends[at] ?? 0) <= position) at += 1;
  return at;
}

/** Appends the items from `from` up to `to` to `items`, and returns that array. */
export function itemsOf<Item>(rope: Rope<Item>, from = 0, to = lengthOf(rope), items: Item[] = []): Item[] {
  if (isLeaf(rope)) {
    for (let at = Math.max(from, 0); at < Math.min(to, rope.length); at += 1) items.push(rope[at] as Item);
    return items;
  }
  for (let at = childIndexAt(rope, from); at < rope.children.length && startOf(rope, at) < to; at += 1)
    itemsOf(rope.children[at] ?? [], from - startOf(rope, at), to - startOf(rope, at), items);
  return items;
}

/** Counts the items for which `isBefore` is true. They must precede all others. */
export function countBefore<Item>(rope: Rope<Item>, isBefore: (item: Item) => boolean): number {
  if (isLeaf(rope)) return bisect(rope, isBefore);
  const at = bisect(rope.children, (child) => isBefore(firstOf(child) as Item)) - 1;
  return at < 0 ? 0 : startOf(rope, at) + countBefore(rope.children[at] ?? [], isBefore);
}

function bisect<Item>(items: readonly Item[], isBefore: (item: Item) => boolean): number {
  let low = 0;
  for (let high = items.length; low < high; ) {
    const middle = (low + high) >>> 1;
    if (isBefore(items[middle] as Item)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Reads items by their position. It remembers the last leaf, so a scan needs few searches. */
export class RopeReader<Item> {
  readonly rope: Rope<Item>;
  readonly size: number;
  #leaf: readonly Item[] = [];
  #leafStart = 0;

  constructor(rope: Rope<Item>) {
    this.rope = rope;
    this.size = lengthOf(rope);
  }

  at(position: number): Item | undefined {
    if (position >= this.size) return undefined;
    if (position < this.#leafStart || position >= this.#leafStart + this.#leaf.length) this.#seek(position);
    return this.#leaf[position - this.#leafStart];
  }

  #seek(position: number): void {
    let node = this.rope;
    let start = 0;
    while (!isLeaf(node)) {
      const at = childIndexAt(node, position - start);
      start += startOf(node, at);
      node = node.children[at] ?? [];
    }
    this.#leaf = node;
    this.#leafStart = start;
  }
}

/** Builds a rope from its first item to its last. No single call takes long, whatever the size. */
export class RopeBuilder<Item> {
  /** The last items, which have no leaf yet. */
  readonly #items: Item[] = [];
  /** `#orphans[h]` holds the nodes of height `h` that have no parent yet. Those of a greater height come earlier. */
  readonly #orphans: Rope<Item>[][] = [];

  add(item: Item): void {
    if (this.#items.push(item) === 2 * WIDTH) this.#addNode(this.#items.splice(0, WIDTH));
  }

  /** Adds the items of `rope` from `from` up to `to`. Whole nodes among them are shared. */
  addRange(rope: Rope<Item>, from: number, to: number): void {
    // The node with the last item is never shared, so the items that follow can fill it up.
    const isInside = from <= 0 && lengthOf(rope) < to;
    if (isInside && this.#closeBelow(heightOf(rope), WIDTH / 2)) this.#addNode(rope);
    else if (isLeaf(rope))
      for (let at = Math.max(from, 0); at < Math.min(to, rope.length); at += 1) this.add(rope[at] as Item);
    else
      for (let at = childIndexAt(rope, from); at < rope.children.length && startOf(rope, at) < to; at += 1)
        this.addRange(rope.children[at] ?? [], from - startOf(rope, at), to - startOf(rope, at));
  }

  finish(): Rope<Item> {
    for (let height = 0; ; height += 1) {
      this.#closeBelow(height, 0);
      const [root = [], second] = this.#orphans[height] ?? [];
      if (second === undefined && height >= this.#orphans.length - 1) return root;
    }
  }

  #addNode(node: Rope<Item>): void {
    const height = heightOf(node);
    while (this.#orphans.length <= height) this.#orphans.push([]);
    const nodes = this.#orphans[height] ?? [];
    if (nodes.push(node) === 2 * WIDTH) this.#addNode(branchOf(nodes.splice(0, WIDTH)));
  }

  /**
   * Puts everything that is lower than `height` into nodes of that height. It stops and returns false where a node
   * would have fewer than `widthMin` items or children.
   */
  #closeBelow(height: number, widthMin: number): boolean {
    if (this.#items.length > 0) {
      if (this.#items.length < widthMin) return false;
      for (const leaf of takeHalves(this.#items)) this.#addNode(leaf);
    }
    for (let below = 0; below < height; below += 1) {
      const nodes = this.#orphans[below];
      if (nodes === undefined || nodes.length === 0) continue;
      if (nodes.length < widthMin) return false;
      for (const children of takeHalves(nodes)) this.#addNode(branchOf(children));
    }
    return true;
  }
}

/** Empties a list. Returns its content in one part, or in two halves if it is too wide for a node. */
const takeHalves = <Item>(list: Item[]): Item[][] =>
  list.length <= WIDTH ? [list.splice(0)] : [list.splice(0, list.length >>> 1), list.splice(0)];

function branchOf<Item>(children: readonly Rope<Item>[]): Branch<Item> {
  const [firstChild = []] = children;
  let size = 0;
  const ends = children.map((child) => {
    size += lengthOf(child);
    return size;
  });
  return { height: heightOf(firstChild) + 1, children, ends, first: firstOf(firstChild) as Item };
}
