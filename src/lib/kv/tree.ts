/**
 * An ordered map whose state can be kept at no cost. Law: what `frozen` gave stays as it was, whatever becomes of the map
 * that it was taken of, so that taking a snapshot is keeping a reference.
 *
 * An AVL tree (Adelson-Velsky and Landis, 1962): the heights of two siblings differ by at most one, so that a path is at most
 * 1.44 log2(n) nodes long. Keys compare by `<`.
 *
 * Each node names the edition of the map that made it. A map changes the nodes of its own edition in place, and copies the
 * others on its way to them; `frozen` begins a new edition for both. So after a snapshot a path is copied once, and until the
 * next one a change costs no more than in a map that is never frozen. Whatever leads to a node of this edition is of it, too.
 *
 * A path costs a comparison of texts at each node, most of them in no cache. So what `get` has found in this edition is also
 * kept by its hash.
 */
interface Node<V> {
  readonly generation: number;
  readonly key: string;
  value: V;
  left: Subtree<V>;
  right: Subtree<V>;
  height: number;
}

type Subtree<V> = Node<V> | null;

/** Of all maps: no two of them share one. */
let generations = 0;

/** A hash table grows in one step: one of millions of keys would hold up the heartbeats. */
const CACHE_SIZE_MAX = 65_536;

export class Tree<V> {
  #root: Subtree<V> = null;
  #size = 0;
  #generation = ++generations;
  /** Some of the keys, with the values that they have in the tree. */
  readonly #cache = new Map<string, V>();

  get size(): number {
    return this.#size;
  }

  /** Nodes on the longest path. */
  get height(): number {
    return heightOf(this.#root);
  }

  get(key: string): V | null {
    const found = this.#cache.get(key);
    if (found !== undefined) return found;
    const node = find(this.#root, key);
    if (node === null) return null;
    if (this.#cache.size < CACHE_SIZE_MAX) this.#cache.set(node.key, node.value);
    return node.value;
  }

  set(key: string, value: V): void {
    if (this.#cache.has(key)) this.#cache.set(key, value);
    const node = find(this.#root, key);
    if (node !== null && node.generation === this.#generation) {
      node.value = value;
      return;
    }
    if (node === null) this.#size += 1;
    this.#root = inserted(this.#root, key, value, this.#generation);
  }

  delete(key: string): void {
    if (find(this.#root, key) === null) return;
    this.#cache.delete(key);
    this.#size -= 1;
    this.#root = removed(this.#root, key, this.#generation);
  }

  /** This map as it is now. */
  frozen(): Tree<V> {
    const copy = new Tree<V>();
    copy.#root = this.#root;
    copy.#size = this.#size;
    this.#generation = ++generations;
    this.#cache.clear();
    return copy;
  }

  /** In the order of the keys, from the first that is not below `from`. Not to be used further once the map has changed. */
  *from(from: string): IterableIterator<readonly [string, V]> {
    const open: Node<V>[] = [];
    let node = this.#root;
    while (node !== null) {
      if (node.key >= from) open.push(node);
      node = node.key >= from ? node.left : node.right;
    }
    for (let next = open.pop(); next !== undefined; next = open.pop()) {
      yield [next.key, next.value];
      for (let below = next.right; below !== null; below = below.left) open.push(below);
    }
  }
}

function find<V>(root: Subtree<V>, key: string): Subtree<V> {
  let node = root;
  while (node !== null && node.key !== key) node = key < node.key ? node.left : node.right;
  return node;
}

const heightOf = (subtree: Subtree<unknown>): number => subtree?.height ?? 0;

/** `node`, or where it is of another edition a copy of this one. */
function owned<V>(node: Node<V>, generation: number): Node<V> {
  if (node.generation === generation) return node;
  const { key, value, left, right, height } = node;
  return { generation, key, value, left, right, height };
}

/** `node`, which is of this edition, with these children. */
function joined<V>(left: Subtree<V>, node: Node<V>, right: Subtree<V>): Node<V> {
  node.left = left;
  node.right = right;
  node.height = Math.max(heightOf(left), heightOf(right)) + 1;
  return node;
}

/** As `joined`, where the heights of `left` and `right` differ by two at most. */
function balanced<V>(left: Subtree<V>, node: Node<V>, right: Subtree<V>): Node<V> {
  const lean = heightOf(left) - heightOf(right);
  if (lean > 1 && left !== null) return leaningLeft(owned(left, node.generation), node, right);
  if (lean < -1 && right !== null) return leaningRight(left, node, owned(right, node.generation));
  return joined(left, node, right);
}

function leaningLeft<V>(left: Node<V>, node: Node<V>, right: Subtree<V>): Node<V> {
  if (left.right === null || heightOf(left.left) >= left.right.height)
    return joined(left.left, left, joined(left.right, node, right));
  const inner = owned(left.right, node.generation);
  const { left: innerLeft, right: innerRight } = inner;
  return joined(joined(left.left, left, innerLeft), inner, joined(innerRight, node, right));
}

function leaningRight<V>(left: Subtree<V>, node: Node<V>, right: Node<V>): Node<V> {
  if (right.left === null || heightOf(right.right) >= right.left.height)
    return joined(joined(left, node, right.left), right, right.right);
  const inner = owned(right.left, node.generation);
  const { left: innerLeft, right: innerRight } = inner;
  return joined(joined(left, node, innerLeft), inner, joined(innerRight, right, right.right));
}

function inserted<V>(subtree: Subtree<V>, key: string, value: V, generation: number): Node<V> {
  if (subtree === null) return { generation, key, value, left: null, right: null, height: 1 };
  const node = owned(subtree, generation);
  if (key === node.key) {
    node.value = value;
    return node;
  }
  if (key < node.key) return balanced(inserted(node.left, key, value, generation), node, node.right);
  return balanced(node.left, node, inserted(node.right, key, value, generation));
}

function removed<V>(subtree: Subtree<V>, key: string, generation: number): Subtree<V> {
  if (subtree === null) return null;
  if (key < subtree.key)
    return balanced(removed(subtree.left, key, generation), owned(subtree, generation), subtree.right);
  if (key > subtree.key)
    return balanced(subtree.left, owned(subtree, generation), removed(subtree.right, key, generation));
  if (subtree.right === null) return subtree.left;
  const { key: successorKey, value } = first(subtree.right);
  const successor: Node<V> = { generation, key: successorKey, value, left: null, right: null, height: 1 };
  return balanced(subtree.left, successor, removed(subtree.right, successorKey, generation));
}

function first<V>(node: Node<V>): Node<V> {
  let first = node;
  while (first.left !== null) first = first.left;
  return first;
}
