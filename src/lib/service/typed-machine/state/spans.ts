/** Ranges of positions in an array or an object. */

/** Items that follow each other in the old container, and that a command has left as they were. */
export class KeptSpan {
  readonly from: number;
  readonly count: number;

  constructor(from: number, count: number) {
    this.from = from;
    this.count = count;
  }
}

/** Lists the positions below `size` that are in none of the spans. */
export function positionsOutside(spans: readonly KeptSpan[], size: number): number[] {
  const positions: number[] = [];
  let next = 0;
  for (const { from, count } of spans.toSorted((one, other) => one.from - other.from)) {
    for (; next < from; next += 1) positions.push(next);
    next = from + count;
  }
  for (; next < size; next += 1) positions.push(next);
  return positions;
}
