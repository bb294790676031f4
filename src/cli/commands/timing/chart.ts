/** Draws a row for each setting, with its verdict and a bar for each figure that decides it. */
import { formatSpan } from "../../../i18n/format.ts";
import type { TimingResult } from "../../../lab/timing/measure.ts";
import { CHART_COLORS, CHART_WIDTH, svgBox, svgChart, svgText } from "../../svg.ts";
import { type Highlights, settingTags, settingVerdict, usedFlagsOf, whileWatched } from "./report.ts";
import type { TimingTranslate } from "./text.ts";

const MARGIN = 20;
const ROWS_TOP = 72;
const ROW_HEIGHT = 40;
const COLUMN_WIDTH = 280;
/** The smallest flaw rejects a setting, so its bar must be visible. */
const BAR_WIDTH = { min: 3, max: 130 };
const COLORS = { recommended: CHART_COLORS.green, stable: CHART_COLORS.blue, rejected: CHART_COLORS.red };

interface Figure {
  readonly name: "failover" | "elections" | "unleased";
  /** Settings are watched for different times, so the length of a bar is a rate, while its text says what was seen. */
  size(result: TimingResult): number;
  text(result: TimingResult, translate: TimingTranslate): string;
}

const FIGURES: readonly Figure[] = [
  { name: "failover", size: ({ pause }) => pause.p50 ?? 0, text: ({ pause }) => pause.p50?.toFixed(0) ?? "-" },
  {
    name: "elections",
    size: ({ falseElectionsPerHour }) => falseElectionsPerHour,
    text: (result, translate) => whileWatched(translate, result, result.falseElections),
  },
  {
    name: "unleased",
    size: ({ leaseShare }) => 1 - leaseShare,
    text: (result, translate) =>
      whileWatched(translate, result, formatSpan(result.watchedMs * (1 - result.leaseShare), translate.language)),
  },
];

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
    const name = settingTags(translate, result, highlights) + usedFlagsOf(translate, result.setting);
    const bars = FIGURES.flatMap(({ size, text }, column) => {
      const largest = Math.max(...results.map(size));
      const width = size(result) === 0 ? 0 : Math.max(BAR_WIDTH.min, (BAR_WIDTH.max * size(result)) / largest);
      return [
        svgBox(leftOf(column), top + 23, width, 10, COLORS[kind]),
        svgText(leftOf(column) + width + 4, top + 32, text(result, translate)),
      ];
    });
    return [
      isRecommended ? svgBox(0, top, CHART_WIDTH, ROW_HEIGHT, "#e0f5ee") : svgBox(0, top, CHART_WIDTH, 1, "#ddd"),
      svgText(MARGIN, top + 16, `${name} (${settingVerdict(translate, result, highlights)})`),
      ...bars,
    ];
  });
  const heads = FIGURES.map(({ name }, column) =>
    svgText(leftOf(column), ROWS_TOP - 10, translate(`chart.${name}`), { "font-weight": "bold" }),
  );
  return svgChart(translate("chart.title"), ROWS_TOP + results.length * ROW_HEIGHT, [...heads, ...rows]);
}
