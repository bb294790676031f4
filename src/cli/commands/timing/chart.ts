/**
 * Draws a row for each setting, with its verdict and a bar for each figure that decides it. It writes the SVG itself, because an
 * installed package has no library for charts.
 */
import type { TimingResult } from "../../../lab/timing/measure.ts";
import { type Highlights, settingTags, settingVerdict, timingFlagsOf } from "./report.ts";
import type { TimingTranslate } from "./text.ts";

const WIDTH = 860;
const MARGIN = 20;
const ROWS_TOP = 72;
const ROW_HEIGHT = 40;
const COLUMN_WIDTH = 280;
/** The smallest flaw rejects a setting, so its bar must be visible. */
const BAR_WIDTH = { min: 3, max: 210 };
const COLORS = { recommended: "#009e73", stable: "#0072b2", rejected: "#d55e00" };

const roundedUp = (value: number): number => Math.ceil(value * 10) / 10;

const FIGURES = [
  ["failover", ({ pause }: TimingResult) => pause.p50 && Math.round(pause.p50)],
  ["elections", ({ falseElectionsPerHour }: TimingResult) => roundedUp(falseElectionsPerHour)],
  ["unleased", ({ leaseShare }: TimingResult) => roundedUp(3600 * (1 - leaseShare))],
] as const;

const label = (x: number, y: number, text: string | number): string => `<text x="${x}" y="${y}">${text}</text>`;

const box = (x: number, y: number, width: number, height: number, color: string): string =>
  `<rect x="${x}" y="${y}" width="${width}" height="${height}" fill="${color}"/>`;

const leftOf = (column: number): number => MARGIN + column * COLUMN_WIDTH;

export function timingChart(
  translate: TimingTranslate,
  results: readonly TimingResult[],
  highlights: Highlights,
): string {
  const rows = results.flatMap((result, row) => {
    const top = ROWS_TOP + row * ROW_HEIGHT;
    const isRecommended = result === highlights.recommended || result === highlights.recommendedForClients;
    const kind = isRecommended ? "recommended" : result.isStable ? "stable" : "rejected";
    const name = settingTags(translate, result, highlights) + timingFlagsOf(result.setting);
    const bars = FIGURES.flatMap(([, figureOf], column) => {
      const value = figureOf(result);
      const highest = Math.max(...results.map((one) => figureOf(one) ?? 0));
      const width = value ? Math.max(BAR_WIDTH.min, Math.round((BAR_WIDTH.max * value) / highest)) : 0;
      return [
        box(leftOf(column), top + 23, width, 10, COLORS[kind]),
        label(leftOf(column) + width + 4, top + 32, value ?? "-"),
      ];
    });
    return [
      kind === "recommended" ? box(0, top, WIDTH, ROW_HEIGHT, "#e0f5ee") : box(0, top, WIDTH, 1, "#ddd"),
      label(MARGIN, top + 16, `${name} (${settingVerdict(translate, result, highlights)})`),
      ...bars,
    ];
  });
  const height = ROWS_TOP + results.length * ROW_HEIGHT;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${height}" font-family="DejaVu Sans, sans-serif" font-size="12">`,
    box(0, 0, WIDTH, height, "#fff"),
    `<g font-size="15">${label(MARGIN, 28, translate("chart.title"))}</g>`,
    '<g font-weight="bold">',
    ...FIGURES.map(([name], column) => label(leftOf(column), ROWS_TOP - 10, translate(`chart.${name}`))),
    "</g>",
    ...rows,
    "</svg>\n",
  ].join("\n");
}
