/** Lays out results for a terminal of 100 columns: a table with a heading for each group of cases, and histograms. */
import { padEndTo, padStartTo, textWidth } from "../../src/i18n/text-width.ts";
import { type BenchTranslate, translateTerm } from "./messages.ts";
import type { Recorded } from "./record.ts";

const PERCENTILES = { p50: 50, p90: 90, p99: 99 } as const;
const STATISTICS = ["p50", "p90", "p99", "max", "mean"] as const;
const BINS = { min: 4, max: 10 };
const BAR_COLUMNS = 50;

/** A percentile needs a sample on each side of it. That takes 3 samples for p50, 10 for p90, and 100 for p99. */
export function supportsPercentile(n: number, percentile: keyof typeof PERCENTILES): boolean {
  const rank = Math.ceil((n * PERCENTILES[percentile]) / 100);
  return rank > 1 && rank < n;
}

/** Results are kept in thousandths, so smaller values have fewer digits. */
export function threeDigits(value: number): string {
  const rounded = Number(value.toPrecision(3));
  if (rounded === 0 || rounded >= 100) return String(rounded);
  return rounded.toFixed(rounded >= 10 ? 1 : rounded >= 1 ? 2 : 3);
}

function statisticOf(one: Recorded, name: (typeof STATISTICS)[number]): string {
  if ("rate" in one) return name === "mean" ? String(Number(threeDigits(one.rate))) : "";
  return name === "max" || name === "mean" || supportsPercentile(one.n, name) ? threeDigits(one[name]) : "";
}

export function resultTable(translate: BenchTranslate, cases: readonly Recorded[]): string[] {
  const shown = STATISTICS.filter((name) => cases.some((one) => statisticOf(one, name) !== ""));
  const head = ["n", ...shown.map((name) => translateTerm(translate, name)), translate("column.unit")];
  return groupedTable(translate, cases, head, (one) => [
    "rate" in one ? "" : String(one.n),
    ...shown.map((name) => statisticOf(one, name)),
    translateTerm(translate, one.unit),
  ]);
}

/** A case without a label has its whole name as the heading. In each group, single figures follow the distributions. */
export function groupedTable(
  translate: BenchTranslate,
  cases: readonly Recorded[],
  head: readonly string[],
  cellsOf: (one: Recorded) => readonly string[],
): string[] {
  const rows = cases.map((one) => {
    const { group, row } = one.label?.(translate) ?? { group: one.name, row: "" };
    return { group, isRate: "rate" in one, cells: [`  ${row}`, ...cellsOf(one)] };
  });
  const top = [translate("column.case"), ...head];
  const widths = top.map((cell, at) =>
    Math.max(textWidth(cell), ...rows.map(({ cells }) => textWidth(cells[at] ?? ""))),
  );
  const aligned = (cells: readonly string[]): string =>
    cells
      .map((cell, at) => (at === 0 || at === head.length ? padEndTo : padStartTo)(cell, widths[at] ?? 0))
      .join("  ")
      .trimEnd();
  const ordered = rows.toSorted((a, b) => Number(a.isRate) - Number(b.isRate));
  const groups = [...new Set(rows.map(({ group }) => group))];
  return [
    aligned(top),
    ...groups.flatMap((group) => [
      group,
      ...ordered.filter((row) => row.group === group).map(({ cells }) => aligned(cells)),
    ]),
  ];
}

/** Returns a bar for each of a few equal ranges from the smallest sample to the largest. `samples` must not be empty. */
export function histogramLines(samples: readonly number[], unit: string): string[] {
  const sorted = samples.toSorted((a, b) => a - b);
  const [least = 0, most = 0] = [sorted[0], sorted.at(-1)];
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
