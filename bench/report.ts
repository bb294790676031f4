/**
 * Outputs the results of a run as text, as JSON and as files. Every form includes the conditions of the measurement.
 */

import { mkdirSync, renameSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { tableLines } from "../src/i18n/text-width.ts";
import { codeOf, reasonOf } from "../src/lib/errors.ts";
import { RESULT_FILE_BYTES_MAX, readTextFile, unreadableReason } from "../src/lib/platform/text-file.ts";
import type { Bench } from "./bench.ts";
import { draw } from "./chart.ts";
import { type Comparison, compare, type FigureChange } from "./compare.ts";
import type { BenchTranslate } from "./messages.ts";
import { plainCase } from "./record.ts";
import { type EarlierResult, parseResult, type ResultFile, resultText } from "./result-file.ts";
import { type BenchSummary, type Case, lineOf } from "./summary.ts";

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

export function print({ out, translate }: BenchOutput, result: ResultFile, { hasTable }: Bench): void {
  if (result.interrupted) out.write(`${translate("interrupted")}\n`);
  if (result.cases.length === 0) out.write(`${translate("nothing")}\n`);
  const cases = result.cases.map(plainCase);
  for (const line of hasTable ? tableOf(translate, cases) : cases.map(lineOf)) out.write(`${line}\n`);
  const { loadBefore, load, cores, cpu, node, sync } = result;
  const values = { loadBefore: loadBefore.toFixed(2), load: load.toFixed(2), cores, cpu, node, sync };
  out.write(`${translate("circumstances", values)}\n`);
}

const STATISTICS = ["n", "p50", "p90", "p99", "max", "mean"] as const;

/** Single figures have no statistics, so they precede the table. */
function tableOf(translate: BenchTranslate, cases: readonly Case[]): string[] {
  const head = [...STATISTICS, translate("column.unit"), translate("column.case")];
  const rows = cases.flatMap((one) =>
    "rate" in one ? [] : [[...STATISTICS.map((name) => String(one[name])), one.unit, one.name]],
  );
  return [...cases.filter((one) => "rate" in one).map(lineOf), ...(rows.length > 0 ? tableLines([head, ...rows]) : [])];
}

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

export function printComparison(output: BenchOutput, file: string, result: ResultFile, earlier: EarlierResult): void {
  const { out, translate } = output;
  out.write(`${translate("against.head", { file, date: earlier.date })}\n`);
  const [before, now] = [machine(earlier), machine(result)];
  if (before !== now) out.write(`${translate("against.otherMachine", { before, now })}\n`);
  const others = SIGNIFICANT_OPTIONS.filter(
    (name) => name in earlier.options && `${earlier.options[name]}` !== `${result.options[name]}`,
  );
  const of = ({ options }: EarlierResult): string => others.map((name) => `${name} ${options[name]}`).join(", ");
  if (others.length > 0) out.write(`${translate("against.otherOptions", { before: of(earlier), now: of(result) })}\n`);
  for (const one of compare(result.cases, earlier.cases)) out.write(`${comparisonLine(translate, one)}\n`);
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
    return translate("noPicture.packages", { reason: reasonOf(error).split("\n")[0] ?? "" });
  }
}

const isMissing = (error: unknown): boolean => ["ERR_MODULE_NOT_FOUND", "MODULE_NOT_FOUND"].includes(codeOf(error));
