/**
 * A map for integer keys that lie close together and are mostly added and removed in order. It keeps no reference to a
 * removed value.
 *
 * V8's `Map` does keep such references. It moves to a new table again and again as entries come and go, and each old
 * table references its entries and the next table. Once one table reaches the old generation, every value that passes
 * through the map survives the young collections, is copied twice, and stays until the next full collection.
 */
export class NumberedQueue<T> {
  readonly #slots: (T | undefined)[] = [];
  /** The key of `#slots[0]`. */
  #base = 0;
  /** The first occupied slot, or `#slots.length` if all slots are empty. */
  #head = 0;
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** The value with the lowest key. */
  get first(): T | undefined {
    return this.#size === 0 ? undefined : this.#slots[this.#head];
  }

  get(number: number): T | undefined {
    return this.#slots[number - this.#base];
  }

  /** Stores `value` under `number`, replacing any previous value. */
  set(number: number, value: T): void {
    const slots = this.#slots;
    if (this.#size === 0) this.#base = number;
    for (; number < this.#base; this.#base -= 1) slots.unshift(undefined);
    const slot = number - this.#base;
    while (slots.length <= slot) slots.push(undefined);
    if (slots[slot] === undefined) this.#size += 1;
    slots[slot] = value;
    this.#head = Math.min(this.#head, slot);
  }

  /** Removes and returns the value under `number`, or returns undefined if there is none. */
  take(number: number): T | undefined {
    const slot = number - this.#base;
    const value = slot >= 0 && slot < this.#slots.length ? this.#slots[slot] : undefined;
    if (value === undefined) return undefined;
    this.#slots[slot] = undefined;
    this.#size -= 1;
    this.#compact();
    return value;
  }

  /** Removes and returns the matching values in key order. */
  takeAll(isWanted: (value: T, number: number) => boolean = () => true): T[] {
    const base = this.#base;
    const wanted = this.#slots.flatMap((value, slot) =>
      value !== undefined && isWanted(value, base + slot) ? [{ number: base + slot, value }] : [],
    );
    for (const { number } of wanted) this.take(number);
    return wanted.map(({ value }) => value);
  }

  /** Drops the leading empty slots once they make up half of the array. */
  #compact(): void {
    const slots = this.#slots;
    while (this.#head < slots.length && slots[this.#head] === undefined) this.#head += 1;
    if (2 * this.#head < slots.length) return;
    slots.splice(0, this.#head);
    this.#base += this.#head;
    this.#head = 0;
  }
}
