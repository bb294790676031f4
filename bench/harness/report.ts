/**
 * Outputs the results of a run as text, as JSON and as files. Every form includes the conditions of the measurement.
 */

import { mkdirSync, renameSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { wrapReport } from "../../src/lab/console/wrap.ts";
import { codeOf, reasonOf } from "../../src/lib/errors.ts";
import { RESULT_FILE_BYTES_MAX, readTextFile, unreadableReason } from "../../src/lib/platform/text-file.ts";
import type { Bench } from "./bench.ts";
import { draw } from "./chart.ts";
import { type Comparison, compare, type FigureChange } from "./compare.ts";
import { type BenchTranslate, translateTerm } from "./messages.ts";
import { plainCase, type Recorded } from "./record.ts";
import { type EarlierResult, parseResult, type ResultFile, resultText } from "./result-file.ts";
import { type BenchSummary, lineOf } from "./summary.ts";
import { groupedTable, histogramLines, resultTable, supportsPercentile } from "./table.ts";

export interface BenchOutput {
  readonly out: { write(text: string): unknown };
  readonly err: { write(text: string): unknown };
  readonly translate: BenchTranslate;
}

export const benchSummaryOf = ({
  format: _format,
  date: _date,
  options: _options,
  ...result
}: ResultFile): BenchSummary => ({
  ...result,
  cases: result.cases.map(plainCase),
});

export function print({ out, translate }: BenchOutput, result: ResultFile, { hasTable, hasHistogram }: Bench): void {
  if (result.interrupted) out.write(`${translate("interrupted")}\n`);
  if (result.cases.length === 0) out.write(`${translate("nothing")}\n`);
  const { cases, loadBefore, load, cores, cpu, node } = result;
  const sync = translateTerm(translate, result.sync);
  const circumstances = translate("circumstances", {
    loadBefore: loadBefore.toFixed(2),
    load: load.toFixed(2),
    cores,
    cpu,
    node,
    sync,
  });
  if (!hasTable || cases.length === 0) {
    out.write(`${[...cases.map(lineOf), circumstances].join("\n")}\n`);
    return;
  }
  const hasFewSamples = cases.some((one) => "n" in one && !supportsPercentile(one.n, "p99"));
  const paragraphs = [
    ...cases.filter((one) => hasHistogram?.(one)).map((one) => histogramOf(translate, one)),
    [circumstances, ...(hasFewSamples ? [translate("fewSamples")] : [])],
    resultTable(translate, cases),
  ];
  out.write(`${wrapReport(paragraphs.map((lines) => lines.join("\n")).join("\n\n"))}\n`);
}

const histogramOf = (translate: BenchTranslate, { name, label, samples = [], unit }: Recorded): string[] => [
  label === undefined ? name : translate("histogram", label(translate)),
  ...histogramLines(samples, unit),
];

/**
 * Reads the file of `--against` before the run, so that a typo wastes no run. If the file is unreadable or belongs to
 * another benchmark, prints the reason and returns null.
 */
export function readEarlier({ err, translate }: BenchOutput, file: string, bench: string): EarlierResult | null {
  try {
    const earlier = parseResult(readTextFile("--against", file, RESULT_FILE_BYTES_MAX));
    if (earlier.bench === bench) return earlier;
    err.write(`${translate("against.otherBench", { file, found: earlier.bench, bench })}\n`);
  } catch (error) {
    err.write(`${translate("against.unreadable", { file, reason: unreadableReason(error) })}\n`);
  }
  return null;
}

export function printComparison(
  output: BenchOutput,
  file: string,
  result: ResultFile,
  earlier: EarlierResult,
  { hasTable }: Bench,
): void {
  const { out, translate } = output;
  out.write(`${translate("against.head", { file, date: earlier.date })}\n`);
  const [before, now] = [machine(earlier), machine(result)];
  if (before !== now) out.write(`${translate("against.otherMachine", { before, now })}\n`);
  const others = SIGNIFICANT_OPTIONS.filter(
    (name) => name in earlier.options && `${earlier.options[name]}` !== `${result.options[name]}`,
  );
  const of = ({ options }: EarlierResult): string => others.map((name) => `${name} ${options[name]}`).join(", ");
  if (others.length > 0) out.write(`${translate("against.otherOptions", { before: of(earlier), now: of(result) })}\n`);
  if (hasTable) {
    const lines = groupedTable(translate, result.cases, ["p50", "p99"], (one) =>
      comparisonCells(translate, one, earlier),
    );
    out.write(`${wrapReport(lines.join("\n"))}\n`);
  } else for (const one of compare(result.cases, earlier.cases)) out.write(`${comparisonLine(translate, one)}\n`);
}

/** A percentile is compared only if both runs support it. */
function comparisonCells(translate: BenchTranslate, now: Recorded, earlier: EarlierResult): string[] {
  const [one] = compare([now], earlier.cases);
  const cell = ({ ratio, verdict }: FigureChange): string =>
    translate("against.cell", { ratio: ratio.toFixed(2), verdict: translate(`verdict.${verdict}`) });
  if (one === undefined || one.type === "missing") return [translate("against.new")];
  if (one.type === "rate") return [cell(one.rate)];
  const both = [now, ...earlier.cases.filter(({ name }) => name === now.name)];
  return (["p50", "p99"] as const).map((name) =>
    both.every((run) => "n" in run && supportsPercentile(run.n, name)) ? cell(one[name]) : "-",
  );
}

/** These options affect the figures, but do not appear in the name of every case. */
const SIGNIFICANT_OPTIONS = ["nodes", "broker", "valueBytes", "commits", "snapshotEvery", "seconds"] as const;

const machine = ({ cpu, node }: Pick<BenchSummary, "cpu" | "node">): string => `${cpu}, node ${node}`;

function comparisonLine(translate: BenchTranslate, one: Comparison): string {
  const { name } = one;
  const ratio = (change: FigureChange): string => change.ratio.toFixed(2);
  const verdict = (change: FigureChange): string => translate(`verdict.${change.verdict}`);
  if (one.type === "missing") return translate("against.missing", { name });
  if (one.type === "rate")
    return translate("against.rate", { name, ratio: ratio(one.rate), verdict: verdict(one.rate) });
  const { p50, p99 } = one;
  const verdicts = { medianVerdict: verdict(p50), tailVerdict: verdict(p99) };
  return translate("against.spread", { name, median: ratio(p50), tail: ratio(p99), ...verdicts });
}

/** Writes the JSON first, so that a failure to draw does not lose the measurements. */
export async function writeFiles(
  output: BenchOutput,
  folder: string,
  result: ResultFile,
  bench: Bench,
): Promise<boolean> {
  const { err, translate } = output;
  const written: string[] = [];
  const write = (ending: string, bytes: string | Uint8Array): void => {
    const file = join(folder, `${result.bench}.${ending}`);
    const aside = join(folder, `.${basename(file)}.new`);
    writeFileSync(aside, bytes);
    renameSync(aside, file);
    written.push(file);
  };
  try {
    mkdirSync(folder, { recursive: true });
    write("json", resultText(result));
    const picture = bench.picture(result.cases);
    const drawn =
      picture === null ? translate("noPicture.nothing") : await drawnOrReason(translate, () => draw(picture));
    if (typeof drawn === "string") err.write(`${drawn}\n`);
    else {
      write("svg", drawn.svg);
      write("png", drawn.png);
    }
    err.write(`${translate("written", { files: written.join(", ") })}\n`);
    return true;
  } catch (error) {
    err.write(`${translate("out.failed", { folder, reason: reasonOf(error) })}\n`);
    return false;
  }
}

async function drawnOrReason<T>(translate: BenchTranslate, make: () => Promise<T>): Promise<T | string> {
  try {
    return await make();
  } catch (error) {
    if (!isMissing(error)) throw error;
    return translate("noPicture.packages");
  }
}

const isMissing = (error: unknown): boolean => ["ERR_MODULE_NOT_FOUND", "MODULE_NOT_FOUND"].includes(codeOf(error));
