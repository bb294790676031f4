/**
 * An ordered map with O(1) snapshots. Keys are compared with `<`.
 *
 * The map is a B+ tree. It needs no object for each key, which keeps a full garbage collection short even with millions
 * of keys. A node is split when it is full, and removed when it is empty. Nodes are never merged, so the height follows
 * the largest size that the map has had.
 *
 * Invariant: the map that `frozen` returns is not affected by later changes to the original. Each node records the
 * generation of the map that created it. A map changes nodes of its own generation in place, and copies other nodes
 * first. `frozen` starts a new generation for both maps, so each path is copied once after a snapshot.
 */
interface Leaf<V> {
  readonly generation: number;
  readonly isLeaf: true;
  readonly keys: string[];
  readonly items: V[];
}

interface Branch<V> {
  readonly generation: number;
  readonly isLeaf: false;
  /**
   * `keys[n]` is a lower bound for the keys of child `n`, and all keys of earlier children are below it. `keys[0]` is
   * not used.
   */
  readonly keys: string[];
  readonly items: Node<V>[];
}

type Node<V> = Leaf<V> | Branch<V>;

/** The latest generation. The counter is global, so that no two maps share a generation. */
let generations = 0;

export class Tree<V> {
  readonly #widthMax: number;
  #generation = ++generations;
  #root: Node<V> = this.#emptyLeaf();
  #size = 0;

  /** `widthMax` is the most keys in one node. */
  constructor(widthMax = 64) {
    this.#widthMax = widthMax;
  }

  get size(): number {
    return this.#size;
  }

  /** The number of nodes from the root to any leaf. */
  get height(): number {
    let height = 1;
    for (let node = this.#root; !node.isLeaf; node = childAt(node, 0)) height += 1;
    return height;
  }

  get(key: string): V | null {
    let node = this.#root;
    while (!node.isLeaf) node = childAt(node, placeOf(node, key));
    const place = placeOf(node, key);
    return place >= 0 && node.keys[place] === key ? (node.items[place] ?? null) : null;
  }

  set(key: string, value: V): void {
    const root = this.#owned(this.#root);
    const right = this.#insert(root, key, value);
    this.#root =
      right === null
        ? root
        : { generation: this.#generation, isLeaf: false, keys: ["", firstKey(right)], items: [root, right] };
  }

  delete(key: string): void {
    if (this.get(key) === null) return;
    this.#size -= 1;
    this.#root = this.#owned(this.#root);
    this.#remove(this.#root, key);
    if (this.#size === 0) this.#root = this.#emptyLeaf();
  }

  /** Returns a snapshot of this map. */
  frozen(): Tree<V> {
    const copy = new Tree<V>(this.#widthMax);
    copy.#root = this.#root;
    copy.#size = this.#size;
    this.#generation = ++generations;
    return copy;
  }

  /**
   * Iterates in key order, starting at the first key that is at least `from`. A change to the map
   * invalidates the iterator.
   */
  *from(from: string): IterableIterator<readonly [string, V]> {
    for (const { keys, items } of leavesOf(this.#root, from))
      for (const [place, value] of items.entries()) {
        const key = keys[place] ?? "";
        if (key >= from) yield [key, value];
      }
  }

  /**
   * Inserts or replaces a key under `node`. Returns the new right neighbour of `node` if that had to be split, and
   * otherwise null.
   */
  #insert(node: Node<V>, key: string, value: V): Node<V> | null {
    const place = placeOf(node, key);
    if (!node.isLeaf) {
      const right = this.#insert(this.#ownedChild(node, place), key, value);
      if (right !== null) insertAt(node, place + 1, firstKey(right), right);
    } else if (place >= 0 && node.keys[place] === key) node.items[place] = value;
    else {
      insertAt(node, place + 1, key, value);
      this.#size += 1;
    }
    return node.keys.length > this.#widthMax ? split(node) : null;
  }

  /** Removes `key`, which must exist, from under `node`. */
  #remove(node: Node<V>, key: string): void {
    const place = placeOf(node, key);
    if (!node.isLeaf) {
      const child = this.#ownedChild(node, place);
      this.#remove(child, key);
      if (child.keys.length > 0) return;
    }
    node.keys.splice(place, 1);
    node.items.splice(place, 1);
  }

  /** Returns `node` if it belongs to this map's generation, and otherwise a copy that does. */
  #owned(node: Node<V>): Node<V> {
    return node.generation === this.#generation ? node : copyOf(node, this.#generation, 0);
  }

  #ownedChild(branch: Branch<V>, place: number): Node<V> {
    const child = this.#owned(childAt(branch, place));
    branch.items[place] = child;
    return child;
  }

  #emptyLeaf(): Leaf<V> {
    return { generation: this.#generation, isLeaf: true, keys: [], items: [] };
  }
}

/** Finds the last key that is not above `key`. If there is none, the result is -1 in a leaf, and 0 in a branch. */
function placeOf({ keys, isLeaf }: Node<unknown>, key: string): number {
  let low = isLeaf ? 0 : 1;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (key < (keys[middle] ?? "")) high = middle;
    else low = middle + 1;
  }
  return low - 1;
}

function childAt<V>({ items }: Branch<V>, place: number): Node<V> {
  const child = items[place];
  if (child === undefined) throw new RangeError(`a branch has no child ${place}`);
  return child;
}

const firstKey = ({ keys }: Node<unknown>): string => keys[0] ?? "";

function insertAt<Item>(
  { keys, items }: { keys: string[]; items: Item[] },
  place: number,
  key: string,
  item: Item,
): void {
  keys.splice(place, 0, key);
  items.splice(place, 0, item);
}

/** Copies the part of `node` that begins at `start`. */
function copyOf<V>(node: Node<V>, generation: number, start: number): Node<V> {
  const keys = node.keys.slice(start);
  return node.isLeaf
    ? { generation, isLeaf: true, keys, items: node.items.slice(start) }
    : { generation, isLeaf: false, keys, items: node.items.slice(start) };
}

/** Moves the upper half of `node` to a new node. */
function split<V>(node: Node<V>): Node<V> {
  const half = node.keys.length >>> 1;
  const right = copyOf(node, node.generation, half);
  node.keys.length = half;
  node.items.length = half;
  return right;
}

/** Yields the leaves in order, starting at the one in which `from` would lie. */
function* leavesOf<V>(node: Node<V>, from: string): IterableIterator<Leaf<V>> {
  if (node.isLeaf) yield node;
  else
    for (let place = placeOf(node, from); place < node.items.length; place += 1)
      yield* leavesOf(childAt(node, place), from);
}
