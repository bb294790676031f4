/** Describes charts as plain values, which `chart.ts` renders. Curves are thinned to about a hundred points. */
import type { AxisTick } from "./axis.ts";
import type { Recorded } from "./record.ts";

export interface Curve {
  /** A heading that consecutive curves share: in the legend, or above their panel if lines have several groups. */
  readonly group?: string;
  readonly name: string;
  /** With `upTo`, a line has a range at that point, such as from a median up to a p99. */
  readonly points: readonly (readonly [x: number, y: number, upTo?: number])[];
}

/** A figure published elsewhere, which is drawn beside our curves. */
export interface Mark {
  readonly name: string;
  readonly x: number;
  readonly y: number;
}

export type Picture =
  /** The share of samples at or below x. */
  | {
      readonly type: "distribution";
      readonly title: string;
      readonly unit: string;
      readonly curves: readonly Curve[];
      readonly marks?: readonly Mark[];
    }
  /** Curves of y against x. */
  | {
      readonly type: "lines";
      readonly title: string;
      readonly xName: string;
      readonly yName: string;
      /** Replaces the round numbers on the x axis. */
      readonly xTicks?: readonly AxisTick[];
      /** True if the values on the x axis have no order. The dots are then not joined. */
      readonly isUnordered?: boolean;
      readonly xLog?: boolean;
      readonly yLog?: boolean;
      readonly curves: readonly Curve[];
      readonly marks?: readonly Mark[];
    }
  /** One bar for each name. */
  | {
      readonly type: "bars";
      readonly title: string;
      readonly unit: string;
      /** True if the values are ratios. The bars then start at 1, on a logarithmic axis. */
      readonly isRatio?: boolean;
      readonly bars: readonly { readonly name: string; readonly value: number }[];
    };

const POINTS_MAX = 100;

/** Returns the cumulative distribution in percent. It keeps evenly spaced ranks, and more of them in the tail. */
export function distributionOf(name: string, samples: readonly number[]): Curve {
  const sorted = [...samples].sort((a, b) => a - b);
  const count = sorted.length;
  const step = Math.max(1, count / POINTS_MAX);
  const ranks = new Set<number>();
  for (let rank = step; rank < count; rank += step) ranks.add(Math.round(rank));
  for (let left = count; left >= 1; left = Math.floor(left / 2)) ranks.add(count - left + 1);
  ranks.add(count);
  const points = [...ranks]
    .filter((rank) => rank >= 1)
    .sort((a, b) => a - b)
    .map((rank) => [round(sorted[rank - 1] ?? 0), round((100 * rank) / count)] as const);
  return { name, points };
}

/** Returns the distributions of all sampled cases with this unit. */
export const distributions = (recorded: readonly Recorded[], unit: string): Curve[] =>
  recorded.flatMap((one) =>
    one.samples !== undefined && one.unit === unit ? [distributionOf(one.name, one.samples)] : [],
  );

/** Groups the cases that have a `place` into curves. A case is left out if `y` returns null for it. */
export function linesOf(recorded: readonly Recorded[], y: (one: Recorded) => number | null): Curve[] {
  const lines = new Map<string, [number, number][]>();
  for (const one of recorded) {
    const value = y(one);
    if (one.place === undefined || value === null) continue;
    const { line, x } = one.place;
    lines.set(line, [...(lines.get(line) ?? []), [x, value]]);
  }
  return [...lines].map(([name, points]) => ({ name, points: points.sort(([a], [b]) => a - b) }));
}

const round = (value: number): number => Number(value.toPrecision(5));
