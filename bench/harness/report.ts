/**
 * Outputs the results of a run as text, as JSON and as files. Every form includes the conditions of the measurement.
 */

import { realpathSync } from "node:fs";
import { join } from "node:path";
import { prepareOutFolder, replaceFile } from "../../src/cli/commands/timing/out-folder.ts";
import { cappedHeartbeatNote } from "../../src/cli/commands/timing/report.ts";
import { timingTranslator } from "../../src/cli/commands/timing/text.ts";
import { wrapReport } from "../../src/lab/console/wrap.ts";
import { reasonOf } from "../../src/lib/errors.ts";
import { RESULT_FILE_BYTES_MAX, readTextFile, unreadableReason } from "../../src/lib/platform/text-file.ts";
import { type BenchOptions, valuesOfRun } from "./arguments.ts";
import type { Bench } from "./bench.ts";
import { drawPng, drawSvg } from "./chart.ts";
import { resultCsv } from "./csv.ts";
import { heartbeatNotes, sweepPicture } from "./latency-picture.ts";
import { type BenchTranslate, benchTranslatorFor, translateTerm } from "./messages.ts";
import { plainCase, type Recorded } from "./record.ts";
import { type EarlierResult, NoResultFileError, parseResult, type ResultFile, resultText } from "./result-file.ts";
import { commonFlagsOf, withDefaults } from "./setting.ts";
import { type BenchSummary, lineOf } from "./summary.ts";
import { failedSettingText } from "./sweep.ts";
import { histogramLines, resultTable, supportsPercentile } from "./table.ts";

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

export function print({ out, translate }: BenchOutput, result: ResultFile, bench: Bench): void {
  const { hasTable, hasHistogram } = bench;
  if (result.interrupted) out.write(`${translate("interrupted")}\n`);
  if (result.cases.length === 0) out.write(`${translate("nothing")}\n`);
  const { cases, options } = result;
  const conditions = [...conditionLines(translate, result, bench), ...caveatLines(translate, options, bench)];
  if (!hasTable || cases.length === 0) {
    out.write(`${[...cases.map(lineOf), ...conditions].join("\n")}\n`);
    return;
  }
  const hasFewSamples = cases.some((one) => "n" in one && !supportsPercentile(one.n, "p99"));
  const withHistogram = options.sweep === undefined ? cases.filter((one) => hasHistogram?.(one)) : [];
  const paragraphs = [
    ...withHistogram.map((one) => histogramOf(translate, one)),
    [...conditions, ...(hasFewSamples ? [translate("fewSamples")] : [])],
    resultTable(translate, result),
  ];
  out.write(`${wrapReport(paragraphs.map((lines) => lines.join("\n")).join("\n\n"))}\n`);
}

/** Says where the figures were measured, which values were really used, and which settings have failed. */
function conditionLines(translate: BenchTranslate, result: ResultFile, bench: Bench): string[] {
  const { options, cores, cpu, node } = result;
  const sync = translateTerm(translate, result.sync);
  const loads = { loadBefore: result.loadBefore.toFixed(2), load: result.load.toFixed(2) };
  const where = options.simulated
    ? translate("simulated.conditions", { sync })
    : translate("circumstances", { ...loads, cores, cpu, node, sync });
  if (options.setting === undefined && options.sweep === undefined) return [where];
  const settings = valuesOfRun(options);
  const plainCases = options.cases.filter((name) => bench.casesOnPlainServer?.includes(name));
  const isAllPlain = plainCases.length > 0 && plainCases.length === options.cases.length;
  const broker = options.simulated || isAllPlain ? [] : [`--broker ${options.broker}`];
  const flags = [...commonFlagsOf(settings), ...broker].join(" ");
  const used = flags === "" ? [] : [translate(options.sweep === undefined ? "used.one" : "used.all", { flags })];
  const plain = plainCases.length === 0 ? [] : [translate("used.plainServer", { cases: plainCases.join(",") })];
  const failed = (result.failed ?? []).map((failure) => failedSettingText(failure)(translate.language));
  const capped = cappedHeartbeatNote(timingTranslator(translate.language), settings.map(withDefaults));
  return [where, ...used, ...plain, ...capped, ...failed];
}

/** Says which given flags hardly affect the figures, and why combinations were skipped. Each reason stands once. */
export function caveatLines(translate: BenchTranslate, options: BenchOptions, bench: Bench): string[] {
  const { language } = translate;
  const caveats = (bench.caveats?.(options) ?? []).map((caveat) => caveat(language));
  const reasons = (options.sweep?.skipped ?? []).map(({ reason }) => reason(language));
  const skipped = [...new Set(reasons)].map((reason) =>
    translate("sweep.skipped", { count: reasons.filter((one) => one === reason).length, reason }),
  );
  return [...caveats, ...skipped];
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
    const problem =
      error instanceof NoResultFileError
        ? translate("against.noResultFile", { file, bench })
        : translate("against.unreadable", { file, reason: unreadableReason(error) });
    err.write(`${problem}\n`);
  }
  return null;
}

const ENDINGS = ["json", "csv", "svg", "png"] as const;

/** Creates and tries the folder of `--out` before the run. Returns false after printing why it cannot be used. */
export function checkOutFolder({ err, translate }: BenchOutput, folder: string, bench: string): boolean {
  const names = ENDINGS.map((ending) => `${bench}.${ending}`);
  try {
    prepareOutFolder(folder, names);
    return true;
  } catch (error) {
    err.write(`${translate("out.failed", { folder, reason: reasonOf(error) })}\n`);
    return false;
  }
}

function isSameFile(one: string, other: string): boolean {
  try {
    return realpathSync.native(one) === realpathSync.native(other);
  } catch {
    // A file that does not exist cannot be overwritten.
    return false;
  }
}

/**
 * Writes the JSON first, so that a failure to draw does not lose the measurements. A run that would replace the file
 * `kept` writes all its files under another name.
 */
export async function writeFiles(
  output: BenchOutput,
  { folder, kept }: { readonly folder: string; readonly kept: string | null },
  result: ResultFile,
  bench: Bench,
): Promise<boolean> {
  const { err, translate } = output;
  const keepsBaseline = kept !== null && isSameFile(kept, join(folder, `${result.bench}.json`));
  const name = keepsBaseline ? `${result.bench}-${result.interrupted ? "interrupted" : "failed"}` : result.bench;
  if (keepsBaseline) err.write(`${translate("out.baselineKept", { file: kept, name })}\n`);
  const written: string[] = [];
  const write = (ending: (typeof ENDINGS)[number], bytes: string | Uint8Array): void => {
    const file = join(folder, `${name}.${ending}`);
    replaceFile(file, bytes);
    written.push(file);
  };
  try {
    write("json", resultText(result));
    write("csv", resultCsv(result));
    const svg = chartOf(translate, result, bench);
    if (svg === null) err.write(`${translate("noPicture.nothing")}\n`);
    else {
      write("svg", svg);
      const png = await drawPng(chartOf(benchTranslatorFor("en"), result, bench) ?? svg);
      if (png !== null) write("png", png);
    }
    err.write(`${translate("written", { files: written.join(", ") })}\n`);
    return true;
  } catch (error) {
    err.write(`${translate("out.failed", { folder, reason: reasonOf(error) })}\n`);
    return false;
  }
}

/** Returns the SVG, or null if there is nothing to draw. */
function chartOf(translate: BenchTranslate, result: ResultFile, bench: Bench): string | null {
  const { options, cases } = result;
  const picture =
    options.sweep !== undefined && bench.sweep !== undefined
      ? sweepPicture(bench.sweep.chart, options.sweep, cases, translate)
      : bench.picture(cases, translate);
  if (picture === null) return null;
  const trials = bench.hasTable ? [translate("chart.source", { bench: result.bench, trials: options.trials })] : [];
  const notes = [
    ...trials,
    ...(result.interrupted ? [translate("interrupted")] : []),
    ...(options.sweep === undefined ? [] : heartbeatNotes(options.sweep, translate)),
    ...conditionLines(translate, result, bench),
    ...caveatLines(translate, options, bench),
  ];
  return drawSvg(picture, translate, notes);
}
