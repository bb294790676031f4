/**
 * Finds where each element of a changed array comes from. Elements are compared by identity, which is enough because a
 * command leaves the records that it has not changed as they are.
 *
 * Invariant: no source is given to two elements, so a value that is built from the sources is still a tree. Any such
 * alignment is correct, and a better one only saves copies and bytes.
 */

export const UNMATCHED = -1;

/** Equal numbers or strings may be unrelated, so they count as moved only if this many follow each other. */
const RUN_MIN = 8;
/** A string of this length is taken to be unique, like a record. */
const UNIQUE_CHARACTERS_MIN = 32;
/** At most this many places of one value are tried. */
const CANDIDATES_MAX = 8;

/**
 * Returns an index of `before` for each element of `after`: that of the same element, or else that of the element which
 * it has probably replaced, or else UNMATCHED.
 */
export function alignedSources(before: readonly unknown[], after: readonly unknown[]): readonly number[] {
  const alignment = new Alignment(before, after);
  alignment.matchIdentical();
  alignment.matchReplaced();
  return alignment.sources;
}

class Alignment {
  readonly sources: number[];
  readonly #before: readonly unknown[];
  readonly #after: readonly unknown[];
  readonly #isTaken: boolean[];
  /** The indexes of each value of `before` that were free at the first search, in descending order. */
  #places: Map<unknown, number[]> | null = null;

  constructor(before: readonly unknown[], after: readonly unknown[]) {
    this.#before = before;
    this.#after = after;
    this.sources = new Array<number>(after.length).fill(UNMATCHED);
    this.#isTaken = new Array<boolean>(before.length).fill(false);
  }

  matchIdentical(): void {
    const before = this.#before;
    const after = this.#after;
    const shorter = Math.min(before.length, after.length);
    const shift = before.length - after.length;
    let start = 0;
    for (; start < shorter && before[start] === after[start]; start += 1) this.#take(start, start);
    let end = after.length;
    for (; after.length - end < shorter - start && before[end - 1 + shift] === after[end - 1]; end -= 1)
      this.#take(end - 1, end - 1 + shift);
    if (start === end + shift) return;
    for (let at = start, expected = start; at < end; at += 1, expected += 1) {
      const source = this.#matches(at, expected) ? expected : this.#search(at, expected);
      if (source === UNMATCHED) continue;
      this.#take(at, source);
      expected = source;
    }
  }

  /** An element without a source gets the one beside its neighbour's, if that is free. */
  matchReplaced(): void {
    const { sources } = this;
    for (let at = sources.findIndex((source) => source !== UNMATCHED) - 1; at >= 0; at -= 1) {
      const source = (sources[at + 1] ?? 0) - 1;
      if (this.#isFree(source)) this.#take(at, source);
    }
    for (let at = 0, expected = 0; at < sources.length; at += 1, expected += 1) {
      const source = sources[at] ?? UNMATCHED;
      if (source !== UNMATCHED) expected = source;
      else if (this.#isFree(expected)) this.#take(at, expected);
    }
  }

  #search(at: number, expected: number): number {
    const value = this.#after[at];
    const isRecord = typeof value === "object" && value !== null;
    const isUnique = isRecord || (typeof value === "string" && value.length >= UNIQUE_CHARACTERS_MIN);
    if (!isUnique && this.#beginsRun(at + 1, expected + 1)) return UNMATCHED;
    const fits = (source: number): boolean => (isUnique ? this.#matches(at, source) : this.#beginsRun(at, source));
    if (fits(expected + 1)) return expected + 1;
    const places = this.#placesOf(value);
    while (places.length > 0 && !this.#isFree(places.at(-1) ?? UNMATCHED)) places.pop();
    return places.slice(-CANDIDATES_MAX).findLast(fits) ?? UNMATCHED;
  }

  #placesOf(value: unknown): number[] {
    if (this.#places === null) {
      this.#places = new Map();
      for (let source = this.#before.length - 1; source >= 0; source -= 1) {
        if (!this.#isFree(source)) continue;
        const places = this.#places.get(this.#before[source]);
        if (places === undefined) this.#places.set(this.#before[source], [source]);
        else places.push(source);
      }
    }
    return this.#places.get(value) ?? [];
  }

  #beginsRun(at: number, source: number): boolean {
    for (let offset = 0; offset < RUN_MIN; offset += 1) if (!this.#matches(at + offset, source + offset)) return false;
    return true;
  }

  #matches(at: number, source: number): boolean {
    return this.#isFree(source) && this.#before[source] === this.#after[at];
  }

  #isFree(source: number): boolean {
    return this.#isTaken[source] === false;
  }

  #take(at: number, source: number): void {
    this.sources[at] = source;
    this.#isTaken[source] = true;
  }
}
