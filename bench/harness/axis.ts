/** The axes of a chart: where a value stands on them, and their ticks. */

export type AxisTick = readonly [value: number, text: string];

export interface ChartAxis {
  readonly ticks: readonly AxisTick[];
  /** Returns 0 at the start of the axis and 1 at its end. */
  shareOf(value: number): number;
}

const LINEAR_STEPS_MAX = 8;
/** On a logarithmic axis with more decades than this, only the powers of ten have ticks. */
const DETAILED_DECADES_MAX = 3;
/** The share of an axis that stays free before its first given tick, and after its last. */
const PADDING = 0.08;

/** Formats a figure with about three digits, such as `0.25`, `120` or `16.4k`. */
export function shortFigure(value: number): string {
  if (value >= 1000 && value % 1000 === 0) return `${value / 1000}k`;
  return value >= 10_000 ? `${(value / 1000).toFixed(1)}k` : String(Number(value.toPrecision(3)));
}

const plainTicks = (values: readonly number[]): AxisTick[] =>
  values.map((value) => [value, value < 10_000 ? String(Number(value.toPrecision(6))) : shortFigure(value)]);

/** Returns an axis from 0 to a round number that covers the values. */
export function linearAxis(values: readonly number[]): ChartAxis {
  const largest = Math.max(0, ...values) || 1;
  const power = 10 ** Math.floor(Math.log10(largest / LINEAR_STEPS_MAX));
  const step = power * ([1, 2, 5].find((times) => largest / (power * times) <= LINEAR_STEPS_MAX) ?? 10);
  const steps = Math.ceil(largest / step);
  return {
    ticks: plainTicks(Array.from({ length: steps + 1 }, (_, at) => at * step)),
    shareOf: (value) => value / (steps * step),
  };
}

/** Returns an axis of whole decades that covers the positive values. Any other value stands at its start. */
export function logAxis(values: readonly number[]): ChartAxis {
  const powers = values.filter((value) => value > 0).map(Math.log10);
  if (powers.length === 0) return linearAxis(values);
  const first = Math.floor(Math.min(...powers));
  const decades = Math.max(1, Math.ceil(Math.max(...powers)) - first);
  const multiples = decades <= DETAILED_DECADES_MAX ? [1, 2, 5] : [1];
  const ticks = Array.from({ length: decades }, (_, at) => multiples.map((times) => times * 10 ** (first + at))).flat();
  return {
    ticks: plainTicks([...ticks, 10 ** (first + decades)]),
    shareOf: (value) => (value > 0 ? (Math.log10(value) - first) / decades : 0),
  };
}

/** Returns a linear axis that spans the given ticks, which must be ascending. */
export function axisOfTicks(ticks: readonly AxisTick[]): ChartAxis {
  const first = ticks[0]?.[0] ?? 0;
  const span = (ticks.at(-1)?.[0] ?? 0) - first || 1;
  return { ticks, shareOf: (value) => PADDING + ((1 - 2 * PADDING) * (value - first)) / span };
}
