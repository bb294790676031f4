/**
 * A limit that the namespaces share, such as the size of a queue. Once the total is used up, only a namespace
 * that has its equal share is refused. One namespace alone can therefore use the whole limit, but can never
 * keep another from its share.
 */
export class FairBudget {
  readonly #limit: number;
  /** Holds only the namespaces that use something. */
  readonly #used = new Map<string, number>();
  #total = 0;

  constructor(limit: number) {
    this.#limit = limit;
  }

  /** `factor` stretches the limit. */
  isUsedUp(namespace: string, factor = 1): boolean {
    const limit = factor * this.#limit;
    return this.#total >= limit && (this.#used.get(namespace) ?? 0) >= limit / this.#used.size;
  }

  /** A negative `amount` gives back what was taken. */
  add(namespace: string, amount: number): void {
    const used = (this.#used.get(namespace) ?? 0) + amount;
    this.#total += amount;
    if (used === 0) this.#used.delete(namespace);
    else this.#used.set(namespace, used);
  }
}
