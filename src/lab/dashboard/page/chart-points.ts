/** Chooses the points of the charts, so that no line crosses a time without samples. */
import type { Sample } from "../protocol.ts";

/** Older samples are left out, because a long gap would squeeze the new ones into a few pixels. */
const SPAN_MAX_MS = 360_000;

export interface ChartPoint {
  readonly atMs: number;
  /** Null breaks the line. */
  readonly sample: Sample | null;
}

export function pointsOf(samples: readonly Sample[]): ChartPoint[] {
  const sinceMs = (samples.at(-1)?.atMs ?? 0) - SPAN_MAX_MS;
  const recent = samples.filter(({ atMs }) => atMs >= sinceMs);
  return recent.flatMap((sample, at) => {
    const point = { atMs: sample.atMs, sample };
    const previousMs = recent[at - 1]?.atMs ?? sample.fromMs;
    return previousMs < sample.fromMs ? [{ atMs: (previousMs + sample.fromMs) / 2, sample: null }, point] : [point];
  });
}

/** Returns the positions of the values that have no neighbour. No line shows them, so each needs a dot. */
export const lonePositions = (values: readonly (number | null | undefined)[]): number[] =>
  [...values.keys()].filter((at) => isValue(values[at]) && !isValue(values[at - 1]) && !isValue(values[at + 1]));

const isValue = (value: number | null | undefined): boolean => typeof value === "number";
