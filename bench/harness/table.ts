/** Lays out results for a terminal of 100 columns: a table with a heading for each group of cases, and histograms. */

import { padEndTo, padStartTo, textWidth } from "../../src/i18n/text-width.ts";
import { type BenchOptions, valuesOfRun } from "./arguments.ts";
import { type BenchTranslate, translateTerm } from "./messages.ts";
import type { Recorded } from "./record.ts";
import { differingFlagsOf, flagTextsOf, type SweptFlag } from "./setting.ts";

const PERCENTILES = { p50: 50, p90: 90, p99: 99 } as const;
const STATISTICS = ["p50", "p90", "p99", "max", "mean"] as const;
const BINS = { min: 4, max: 10 };
const BAR_COLUMNS = 50;

/** A percentile needs a sample on each side of it. That takes 3 samples for p50, 10 for p90, and 100 for p99. */
export function supportsPercentile(n: number, percentile: keyof typeof PERCENTILES): boolean {
  const rank = Math.ceil((n * PERCENTILES[percentile]) / 100);
  return rank > 1 && rank < n;
}

/** A table shows at most thousandths, so a value below 0.1 has fewer digits. */
export function threeDigits(value: number): string {
  const rounded = Number(value.toPrecision(3));
  if (rounded === 0 || rounded >= 100) return String(rounded);
  return rounded.toFixed(rounded >= 10 ? 1 : rounded >= 1 ? 2 : 3);
}

function statisticOf(one: Recorded, name: (typeof STATISTICS)[number]): string {
  if ("rate" in one) return name === "mean" ? String(Number(threeDigits(one.rate))) : "";
  return name === "max" || name === "mean" || supportsPercentile(one.n, name) ? threeDigits(one[name]) : "";
}

/** The cases of a run, and the options that say whether it was a sweep. */
export interface TableSource {
  readonly options: BenchOptions;
  readonly cases: readonly Recorded[];
}

/** The columns that follow the name or the setting of a case. */
export interface FigureColumns {
  readonly head: readonly string[];
  cellsOf(one: Recorded): readonly string[];
}

/** Returns the flags that have a column of their own, which only happens in a sweep. */
export const settingColumnsOf = (options: BenchOptions): SweptFlag[] =>
  options.sweep === undefined ? [] : differingFlagsOf(valuesOfRun(options));

export function resultTable(translate: BenchTranslate, source: TableSource): string[] {
  const shown = STATISTICS.filter((name) => source.cases.some((one) => statisticOf(one, name) !== ""));
  // A sweep has the unit in its headings.
  const hasUnit = source.options.sweep === undefined;
  const head = [
    "n",
    ...shown.map((name) => translateTerm(translate, name)),
    ...(hasUnit ? [translate("column.unit")] : []),
  ];
  const cellsOf = (one: Recorded): string[] => [
    "rate" in one ? "" : String(one.n),
    ...shown.map((name) => statisticOf(one, name)),
    ...(hasUnit ? [translateTerm(translate, one.unit)] : []),
  ];
  return caseTable(translate, source, { head, cellsOf });
}

export const caseTable = (translate: BenchTranslate, source: TableSource, columns: FigureColumns): string[] =>
  (source.options.sweep === undefined ? tableByCase : tableByMeasurement)(translate, source, columns);

/** A case without a label has its whole name as the heading. */
function tableByCase(translate: BenchTranslate, { cases }: TableSource, { head, cellsOf }: FigureColumns): string[] {
  const rows = inTableOrder(cases, (one) => one.label?.(translate).group ?? one.name).map((one) => {
    const { group, row } = one.label?.(translate) ?? { group: one.name, row: "" };
    return { heading: group, cells: [`  ${row}`, ...cellsOf(one)] };
  });
  return groupedLines([translate("column.case"), ...head], rows, (column) => column === 0 || column === head.length);
}

/** In a sweep, each measurement has a heading, so that its settings stand directly below each other. */
function tableByMeasurement(
  translate: BenchTranslate,
  { options, cases }: TableSource,
  columns: FigureColumns,
): string[] {
  const flags = settingColumnsOf(options);
  const indented = ([first = "", ...others]: readonly string[]): string[] => [`  ${first}`, ...others];
  const rows = inTableOrder(cases, (one) => one.label?.(translate).title ?? one.name).map((one) => {
    const { title, row } = one.label?.(translate) ?? { title: one.name, row: "" };
    const texts = one.setting && flagTextsOf(one.setting);
    return {
      heading: translate("sweep.heading", { title, row, unit: translateTerm(translate, one.unit) }),
      cells: indented([...flags.map((flag) => texts?.[flag] ?? ""), ...columns.cellsOf(one)]),
    };
  });
  const top = indented([...flags.map((flag) => translate(`column.${flag}`)), ...columns.head]);
  return groupedLines(top, rows, (column) => column === 0);
}

/** Keeps each group together. In a group, single figures follow the distributions. */
function inTableOrder(cases: readonly Recorded[], groupOf: (one: Recorded) => string): Recorded[] {
  const groups = cases.map(groupOf);
  return [...new Set(groups)].flatMap((group) =>
    cases.filter((_, at) => groups[at] === group).sort((a, b) => Number("rate" in a) - Number("rate" in b)),
  );
}

interface TableRow {
  readonly heading: string;
  readonly cells: readonly string[];
}

function groupedLines(
  top: readonly string[],
  rows: readonly TableRow[],
  isText: (column: number) => boolean,
): string[] {
  const widths = top.map((cell, at) =>
    Math.max(textWidth(cell), ...rows.map(({ cells }) => textWidth(cells[at] ?? ""))),
  );
  const aligned = (cells: readonly string[]): string =>
    cells
      .map((cell, at) => (isText(at) ? padEndTo : padStartTo)(cell, widths[at] ?? 0))
      .join("  ")
      .trimEnd();
  const headings = [...new Set(rows.map(({ heading }) => heading))];
  return [
    aligned(top),
    ...headings.flatMap((heading) => [
      heading,
      ...rows.filter((row) => row.heading === heading).map(({ cells }) => aligned(cells)),
    ]),
  ];
}

/**
 * Returns a bar for each of a few equal ranges from the smallest sample to the largest. `samples` must not be empty.
 */
export function histogramLines(samples: readonly number[], unit: string): string[] {
  const sorted = samples.toSorted((a, b) => a - b);
  const least = sorted[0] ?? 0;
  const most = sorted.at(-1) ?? 0;
  const wanted = Math.min(BINS.max, sorted.length, Math.max(BINS.min, Math.ceil(Math.sqrt(sorted.length))));
  const bins = least === most ? 1 : wanted;
  const edge = (bin: number): number => least + ((most - least) * bin) / bins;
  const counts = Array.from(
    { length: bins },
    (_, bin) => sorted.filter((sample) => sample >= edge(bin) && (bin === bins - 1 || sample < edge(bin + 1))).length,
  );
  const columnsEach = BAR_COLUMNS / Math.max(10, ...counts);
  const shownEdge = (bin: number): string => padStartTo(threeDigits(edge(bin)), 5);
  return counts.map(
    (count, bin) =>
      `  ${shownEdge(bin)} - ${shownEdge(bin + 1)} ${unit} |${"#".repeat(Math.ceil(count * columnsEach))} ${count}`,
  );
}
