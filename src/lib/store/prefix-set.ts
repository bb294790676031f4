/** A set of prefixes and of single keys, against which a key is matched by one binary search. */
import type { ByteString } from "./keys/bytes.ts";

/** Returns the index of the first item of `sorted` that is not below `text`, or its length if there is none. */
export function firstNotBelow(sorted: readonly ByteString[], text: ByteString): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] ?? text) < text) low = middle + 1;
    else high = middle;
  }
  return low;
}

export class PrefixSet {
  /** No prefix here begins with another. So the only one that can match a key is the last one that is not above the key. */
  readonly sorted: readonly ByteString[];
  /** These match only themselves. */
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
    // V8 looks the index -1 up as a named property, which is far slower.
    const before = at === 0 ? undefined : this.sorted[at - 1];
    return this.sorted[at] === key || (before !== undefined && key.startsWith(before));
  }
}
