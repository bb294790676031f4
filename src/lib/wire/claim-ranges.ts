/**
 * Lists claims by their numbers (`AwaitClaim.waiting` in proto/store.proto), as pairs: how many numbers to skip, and
 * how many to take. A client numbers its claims in sequence, so a long queue takes a few bytes.
 */

/** `ids` must be different numbers from 1, in ascending order. */
export function rangesOf(ids: Iterable<number>): number[] {
  const pairs: [skipped: number, taken: number][] = [];
  let next = 1;
  for (const id of ids) {
    const last = pairs.at(-1);
    if (last !== undefined && id === next) last[1] += 1;
    else pairs.push([id - next, 1]);
    next = id + 1;
  }
  return pairs.flat();
}

export const countOfClaims = (ranges: readonly number[]): number =>
  ranges.reduce((sum, count, at) => (at % 2 === 1 ? sum + count : sum), 0);

/** The caller must check `countOfClaims` first. */
export function claimsIn(ranges: readonly number[]): number[] {
  const ids: number[] = [];
  let next = 1;
  for (const [at, count] of ranges.entries()) {
    if (at % 2 === 1) for (let offset = 0; offset < count; offset += 1) ids.push(next + offset);
    next += count;
  }
  return ids;
}
