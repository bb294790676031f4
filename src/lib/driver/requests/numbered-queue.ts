/**
 * What waits under numbers that lie close together, and mostly comes and goes in their order.
 * Law: what was taken is held by nothing here.
 *
 * A `Map` does not keep that law in V8. As entries come and go it moves to a new table again and again, and each table that it has
 * left holds its entries and the next table. Once one of them is in the old generation, all that passes through the map counts as
 * alive for the collector of the young one, is copied twice, and stays until the whole heap is marked.
 */
export class NumberedQueue<T> {
  readonly #slots: (T | undefined)[] = [];
  /** The number of the slot at 0. */
  #base = 0;
  /** The first slot that is not empty; behind the last one where all are. */
  #head = 0;
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** That of the lowest number. */
  get first(): T | undefined {
    return this.#size === 0 ? undefined : this.#slots[this.#head];
  }

  /** In the place of what had this number. */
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

  /** undefined: nothing waits under this number. */
  take(number: number): T | undefined {
    const slot = number - this.#base;
    const value = slot >= 0 && slot < this.#slots.length ? this.#slots[slot] : undefined;
    if (value === undefined) return undefined;
    this.#slots[slot] = undefined;
    this.#size -= 1;
    this.#compact();
    return value;
  }

  /** In the order of their numbers. */
  takeAll(isWanted: (value: T, number: number) => boolean = () => true): T[] {
    const base = this.#base;
    const wanted = this.#slots.flatMap((value, slot) =>
      value !== undefined && isWanted(value, base + slot) ? [{ number: base + slot, value }] : [],
    );
    for (const { number } of wanted) this.take(number);
    return wanted.map(({ value }) => value);
  }

  /** The empty slots in front are let go once they are half of all. */
  #compact(): void {
    const slots = this.#slots;
    while (this.#head < slots.length && slots[this.#head] === undefined) this.#head += 1;
    if (2 * this.#head < slots.length) return;
    slots.splice(0, this.#head);
    this.#base += this.#head;
    this.#head = 0;
  }
}
