/** A set of prefixes and of single keys, against which a key is matched by one binary search. */
import type { ByteString } from "./keys/bytes.ts";

/** Returns the index of the first item of `sorted` that is not below `text`, or its length if there is none. */
export function firstNotBelow(sorted: readonly ByteString[], text: ByteString): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] ?? text) < text) low = middle + 1;
    else high = middle;
  }
  return low;
}

export class PrefixSet {
  /**
   * The prefixes in order, without those that begin with another. So only the last prefix that is not above a key can
   * match that key.
   */
  readonly sorted: readonly ByteString[];
  /** The single keys, which match only themselves. */
  readonly keys: ReadonlySet<ByteString>;

  constructor(prefixes: readonly ByteString[], keys: readonly ByteString[] = []) {
    this.keys = new Set(keys);
    const sorted: ByteString[] = [];
    for (const prefix of [...prefixes].sort()) {
      const previous = sorted.at(-1);
      if (previous === undefined || !prefix.startsWith(previous)) sorted.push(prefix);
    }
    this.sorted = sorted;
  }

  matches(key: ByteString): boolean {
    if (this.keys.has(key)) return true;
    const at = firstNotBelow(this.sorted, key);
    // Avoid the index -1. V8 looks it up as a named property, which is far slower.
    const before = at === 0 ? undefined : this.sorted[at - 1];
    return this.sorted[at] === key || (before !== undefined && key.startsWith(before));
  }
}
