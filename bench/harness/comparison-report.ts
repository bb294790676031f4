/** Reports the comparison that `--against` asks for, as text and as JSON. */
import { printable } from "../../src/i18n/text-width.ts";
import { wrapReport } from "../../src/lab/console/wrap.ts";
import type { Bench } from "./bench.ts";
import { type Comparison, compareCases, type FigureChange } from "./compare.ts";
import { changedFlags, counterpartOf, type FlagChange } from "./counterpart.ts";
import type { BenchTranslate } from "./messages.ts";
import { plainCase, type Recorded } from "./record.ts";
import { benchSummaryOf } from "./report.ts";
import { type EarlierResult, parseResult, type ResultFile, resultText } from "./result-file.ts";
import type { BenchSummary, Case } from "./summary.ts";
import { caseTable, supportsPercentile } from "./table.ts";

/** The output of `--json` with `--against`. JSON has null for a ratio that is not finite. */
export interface ComparedSummary extends BenchSummary {
  readonly against: Pick<EarlierResult, "date" | "release" | "interrupted"> & {
    readonly file: string;
    readonly changedFlags: readonly FlagChange[];
  };
  readonly cases: readonly (Case & { readonly against: CaseChanges | null })[];
}

type CaseChanges = Readonly<Record<"p50" | "p99", FigureChange>> | { readonly rate: FigureChange };

/** The options of both runs are compared as their files describe them. */
export const asInFile = (result: ResultFile): EarlierResult => parseResult(resultText({ ...result, cases: [] }));

/** A ratio to zero has no value that could be compared. */
export const isComparable = (one: Recorded): boolean => !("rate" in one) || Number.isFinite(one.rate);

export function comparedSummaryOf(file: string, result: ResultFile, earlier: EarlierResult): ComparedSummary {
  const now = asInFile(result);
  const { date, release, interrupted } = earlier;
  const changesOf = (one: Recorded): CaseChanges | null => {
    const comparison = compareCases(one, isComparable(one) ? counterpartOf(one, now, earlier) : undefined);
    if (comparison.type === "missing") return null;
    return comparison.type === "rate" ? { rate: comparison.rate } : { p50: comparison.p50, p99: comparison.p99 };
  };
  return {
    ...benchSummaryOf(result),
    against: { file, date, release, interrupted, changedFlags: changedFlags(now, earlier) },
    cases: result.cases.map((one) => ({ ...plainCase(one), against: changesOf(one) })),
  };
}

export function comparisonText(
  translate: BenchTranslate,
  file: string,
  result: ResultFile,
  earlier: EarlierResult,
  { hasTable }: Bench,
): string {
  const now = asInFile(result);
  const cases = result.cases.filter(isComparable);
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

function headingLines(translate: BenchTranslate, file: string, now: EarlierResult, earlier: EarlierResult): string[] {
  const changes = changedFlags(now, earlier).map((change) => `  ${translate("against.flag", { ...change })}`);
  return [
    translate("against.head", { file, date: earlier.date }),
    ...(earlier.interrupted ? [translate("against.interrupted")] : []),
    ...releaseLines(translate, now, earlier),
    ...hostLines(translate, now, earlier),
    ...(changes.length === 0 ? [] : [translate("against.otherFlags"), ...changes]),
  ];
}

/** A release may change what a case measures. */
function releaseLines(translate: BenchTranslate, now: EarlierResult, { release: before }: EarlierResult): string[] {
  if (before === null) return [translate("against.noRelease")];
  return before === now.release ? [] : [translate("against.otherRelease", { before, now: String(now.release) })];
}

function hostLines(translate: BenchTranslate, now: EarlierResult, earlier: EarlierResult): string[] {
  // Simulated figures are the same on every host.
  if (now.options.simulated === true && earlier.options.simulated === true) return [];
  const hostOf = ({ cores, cpu, node }: EarlierResult): string => translate("against.host", { cores, cpu, node });
  const hosts = { before: hostOf(earlier), now: hostOf(now) };
  return hosts.before === hosts.now ? [] : [translate("against.otherMachine", hosts)];
}

/** A figure that was 0 has no ratio. */
export const changeText = (translate: BenchTranslate, { ratio, verdict }: FigureChange): string =>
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
