/**
 * Maps real time to screen time for slow motion. Waiting is slowed only a little, and a caller can give any interval
 * more screen time, such as that of a message.
 *
 * Invariant: screen time increases with real time, so events keep their real order.
 */

/** Screen times, in ms at normal speed. */
const WAIT_MAX = 2500;
const SLOWDOWN = 4;

export class TimeScale {
  /** Pairs of a real time and its screen time. Between them, time passes evenly. */
  readonly #points: [atMs: number, at: number][];

  constructor(fromMs: number) {
    this.#points = [[fromMs, 0]];
  }

  /** The screen time of the latest point. */
  get end(): number {
    return this.#points.at(-1)?.[1] ?? 0;
  }

  /** Adds a point that lies no earlier than `earliest` on the screen, and returns its screen time. */
  advance(atMs: number, earliest = 0): number {
    const [lastMs, last] = this.#points.at(-1) ?? [atMs, 0];
    const at = Math.max(earliest, last + Math.min(WAIT_MAX, (atMs - lastMs) * SLOWDOWN));
    this.#points.push([atMs, at]);
    return at;
  }

  screenTime(atMs: number): number {
    return this.#interpolate(atMs, 0, 1);
  }

  realTime(at: number): number {
    return this.#interpolate(at, 1, 0);
  }

  #interpolate(value: number, from: 0 | 1, to: 0 | 1): number {
    const index = this.#points.findLastIndex((point) => point[from] <= value);
    const before = this.#points[index];
    const after = this.#points[index + 1];
    if (before === undefined || after === undefined) return (before ?? after)?.[to] ?? 0;
    return before[to] + ((after[to] - before[to]) * (value - before[from])) / (after[from] - before[from]);
  }
}
