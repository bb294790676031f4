/** Draws failover time against false elections. It writes the SVG itself, because an installed package has no library for charts. */
import type { TimingResult } from "../../../lab/timing/measure.ts";
import { timingFlagsOf } from "./report.ts";
import type { TimingTranslate } from "./text.ts";

const WIDTH = 860;
const PLOT = { left: 80, right: 820, top: 90, bottom: 380 };
const LEGEND_TOP = 450;
const ROW = 20;
const LABEL_SIZE = 14;
const TICKS = 5;
const COLORS = { recommended: "#009e73", stable: "#0072b2", unstable: "#d55e00" };

const label = (x: number, y: number, text: string | number, anchor = "middle"): string =>
  `<text x="${x}" y="${y}" text-anchor="${anchor}">${text}</text>`;

const dot = (x: number, y: number, color: string): string =>
  `<circle cx="${x}" cy="${y}" r="5" fill="${color}" stroke="#fff"/>`;

/** Returns round ticks from 0 that cover the values, and the position of a value between `from` and `to`. */
function axisOf(values: readonly number[], from: number, to: number) {
  const least = Math.max(TICKS, ...values) / TICKS;
  const power = 10 ** Math.floor(Math.log10(least));
  const step = Math.ceil(least / power) * power;
  return {
    ticks: Array.from({ length: TICKS + 1 }, (_, tick) => tick * step),
    at: (value: number): number => Math.round(from + ((to - from) * value) / (step * TICKS)),
  };
}

export function timingChart(
  translate: TimingTranslate,
  results: readonly TimingResult[],
  recommended: TimingResult | null,
): string {
  const { left, right, top, bottom } = PLOT;
  const xs = axisOf(
    results.map(({ pause }) => pause.p50 ?? 0),
    left,
    right,
  );
  const ys = axisOf(
    results.map((result) => result.falseElectionsPerHour),
    bottom,
    top,
  );
  const grid = [
    ...xs.ticks.map((x) => `M${xs.at(x)} ${top}V${bottom}`),
    ...ys.ticks.map((y) => `M${left} ${ys.at(y)}H${right}`),
  ];
  const numbers: { x: number; y: number }[] = [];
  const settings = results.flatMap((result, at) => {
    const kind = result === recommended ? "recommended" : result.isStable ? "stable" : "unstable";
    const row = LEGEND_TOP + at * ROW;
    const name = `${at + 1}: ${timingFlagsOf(result.setting)} (${translate(`chart.${kind}`)})`;
    const legend = [dot(left, row - 4, COLORS[kind]), label(left + LABEL_SIZE, row, name, "start")];
    if (result.pause.p50 === null) return legend;
    const [x, y] = [xs.at(result.pause.p50), ys.at(result.falseElectionsPerHour)];
    // The numbers of points that lie close together are stacked.
    const number = { x, y: y - 9 };
    while (numbers.some((other) => Math.abs(other.x - x) < LABEL_SIZE && Math.abs(other.y - number.y) < LABEL_SIZE))
      number.y -= LABEL_SIZE;
    numbers.push(number);
    return [...legend, dot(x, y, COLORS[kind]), label(x, number.y, at + 1)];
  });
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${LEGEND_TOP + results.length * ROW}" font-family="DejaVu Sans, sans-serif" font-size="12">`,
    '<rect width="100%" height="100%" fill="#fff"/>',
    `<g font-size="15">${label(WIDTH / 2, 28, translate("chart.title"))}</g>`,
    `<path d="${grid.join("")}" stroke="#ddd"/>`,
    ...xs.ticks.map((x) => label(xs.at(x), bottom + ROW, x)),
    ...ys.ticks.map((y) => label(left - 10, ys.at(y) + 4, y, "end")),
    label(WIDTH / 2, bottom + 2 * ROW, translate("chart.x")),
    label(ROW, top - 2 * LABEL_SIZE, translate("chart.y"), "start"),
    ...settings,
    "</svg>\n",
  ].join("\n");
}
