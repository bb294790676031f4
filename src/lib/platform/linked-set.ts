/**
 * A set in the order of insertion whose first item is found in constant time. A `Set` skips all its deleted slots to
 * find that item, so emptying one from the front takes quadratic time.
 */

interface Link<T> {
  readonly item: T;
  previous: Link<T> | null;
  next: Link<T> | null;
}

export class LinkedSet<T> {
  readonly #links = new Map<T, Link<T>>();
  #first: Link<T> | null = null;
  #last: Link<T> | null = null;

  get size(): number {
    return this.#links.size;
  }

  get first(): T | undefined {
    return this.#first?.item;
  }

  /** `item` must not be in the set. */
  add(item: T): void {
    const link: Link<T> = { item, previous: this.#last, next: null };
    if (this.#last === null) this.#first = link;
    else this.#last.next = link;
    this.#last = link;
    this.#links.set(item, link);
  }

  delete(item: T): boolean {
    const link = this.#links.get(item);
    if (link === undefined) return false;
    if (link.previous === null) this.#first = link.next;
    else link.previous.next = link.next;
    if (link.next === null) this.#last = link.previous;
    else link.next.previous = link.previous;
    return this.#links.delete(item);
  }

  [Symbol.iterator](): IterableIterator<T> {
    return this.#links.keys();
  }
}
