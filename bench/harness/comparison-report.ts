/** Prints the comparison that `--against` asks for. */
import { printable } from "../../src/i18n/text-width.ts";
import { wrapReport } from "../../src/lab/console/wrap.ts";
import type { Bench } from "./bench.ts";
import { type Comparison, compareCases, type FigureChange } from "./compare.ts";
import { changedFlags, counterpartOf } from "./counterpart.ts";
import type { BenchTranslate } from "./messages.ts";
import type { Recorded } from "./record.ts";
import { type EarlierResult, parseResult, type ResultFile, resultText } from "./result-file.ts";
import type { BenchSummary } from "./summary.ts";
import { caseTable, supportsPercentile } from "./table.ts";

export function comparisonText(
  translate: BenchTranslate,
  file: string,
  result: ResultFile,
  earlier: EarlierResult,
  { hasTable }: Bench,
): string {
  // The options of both runs are seen as their files describe them.
  const now = parseResult(resultText({ ...result, cases: [] }));
  // A ratio to zero has no value that could be compared.
  const cases = result.cases.filter((one) => !("rate" in one) || Number.isFinite(one.rate));
  const heading = wrapReport(headingLines(translate, file, now, earlier).map(printable).join("\n"));
  if (!hasTable) {
    const lineOf = (one: Recorded): string =>
      comparisonLine(translate, one.name, compareCases(one, counterpartOf(one, now, earlier)));
    return [heading, ...cases.map(lineOf)].join("\n");
  }
  const head = ["p50", "p99"];
  const cellsOf = (one: Recorded): string[] => comparisonCells(translate, one, counterpartOf(one, now, earlier));
  return `${heading}\n${wrapReport(caseTable(translate, { ...result, cases }, { head, cellsOf }).join("\n"))}`;
}

const hostOf = ({ cpu, node }: Pick<BenchSummary, "cpu" | "node">): string => `${cpu}, node ${node}`;

function headingLines(translate: BenchTranslate, file: string, now: EarlierResult, earlier: EarlierResult): string[] {
  const changes = changedFlags(now, earlier).map((change) => `  ${translate("against.flag", { ...change })}`);
  const hosts = { before: hostOf(earlier), now: hostOf(now) };
  return [
    translate("against.head", { file, date: earlier.date }),
    ...(earlier.interrupted ? [translate("against.interrupted")] : []),
    ...(hosts.before === hosts.now ? [] : [translate("against.otherMachine", hosts)]),
    ...(changes.length === 0 ? [] : [translate("against.otherFlags"), ...changes]),
  ];
}

/** A figure that was 0 has no ratio. */
const changeText = (translate: BenchTranslate, { ratio, verdict }: FigureChange): string =>
  Number.isFinite(ratio)
    ? translate("against.cell", { ratio: ratio.toFixed(2), verdict: translate(`verdict.${verdict}`) })
    : translate("against.fromZero", { verdict: translate(`verdict.${verdict}`) });

/** The p99 is compared only if both runs have enough samples to show one. */
function comparisonCells(translate: BenchTranslate, now: Recorded, before: Recorded | undefined): string[] {
  const comparison = compareCases(now, before);
  if (comparison.type === "missing") return [translate("against.new")];
  if (comparison.type === "rate") return [changeText(translate, comparison.rate)];
  const hasTail = [now, before].every((one) => one !== undefined && "n" in one && supportsPercentile(one.n, "p99"));
  return [changeText(translate, comparison.p50), hasTail ? changeText(translate, comparison.p99) : "-"];
}

function comparisonLine(translate: BenchTranslate, name: string, comparison: Comparison): string {
  if (comparison.type === "missing") return translate("against.missing", { name });
  if (comparison.type === "rate")
    return translate("against.rate", { name, change: changeText(translate, comparison.rate) });
  const { p50, p99 } = comparison;
  return translate("against.spread", { name, median: changeText(translate, p50), tail: changeText(translate, p99) });
}
