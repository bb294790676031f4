/** The verdict of `--fail-if-worse`. A row that cannot be compared fails it, and so does a setting without rows. */
import { printable } from "../../src/i18n/text-width.ts";
import { compareCases, type FigureChange } from "./compare.ts";
import { asInFile, changeText, isComparable } from "./comparison-report.ts";
import { counterpartOf } from "./counterpart.ts";
import { type BenchTranslate, benchTranslatorFor } from "./messages.ts";
import type { Recorded } from "./record.ts";
import type { EarlierResult, ResultFile } from "./result-file.ts";
import { commonFlagsOf } from "./setting.ts";
import { failedSettingText } from "./sweep.ts";

export interface RowCheck {
  /** Each row whose name contains one of these texts must be as good as in the earlier run. */
  readonly failIfWorse: readonly string[];
  readonly tolerancePercent: number;
}

export interface CheckVerdict {
  readonly hasPassed: boolean;
  readonly text: string;
}

const failed = (heading: string, details: Iterable<string> = []): CheckVerdict => ({
  hasPassed: false,
  text: [heading, ...[...details].map((line) => `  ${line}`)].map(printable).join("\n"),
});

/** Returns nothing if no row is checked. */
export function checkVerdicts(
  translate: BenchTranslate,
  { failIfWorse, tolerancePercent }: RowCheck,
  result: ResultFile,
  earlier: EarlierResult,
): CheckVerdict[] {
  if (failIfWorse.length === 0) return [];
  if (result.interrupted) return [failed(translate("check.interrupted"))];
  const verdicts = failIfWorse.map((part) => checkRows(translate, part, tolerancePercent, result, earlier));
  const incomplete = incompleteSettings(translate, result);
  if (incomplete.length === 0) return verdicts;
  return [...verdicts.filter(({ hasPassed }) => !hasPassed), failed(translate("check.incomplete"), incomplete)];
}

/** A combination that a node would refuse is no failure, because it only arises from crossing two lists. */
function incompleteSettings(translate: BenchTranslate, { options, failed: failures = [] }: ResultFile): string[] {
  const leaderless = options.sweep?.skipped.filter(({ isLeaderless }) => isLeaderless) ?? [];
  return [
    ...leaderless.map(({ setting }) => translate("check.leaderless", { flags: commonFlagsOf([setting]).join(" ") })),
    ...failures.map((failure) => failedSettingText(failure)(translate.language)),
  ];
}

function checkRows(
  translate: BenchTranslate,
  part: string,
  tolerance: number,
  result: ResultFile,
  earlier: EarlierResult,
): CheckVerdict {
  const rows = result.cases.filter(({ name }) => name.includes(part));
  if (rows.length === 0) return failed(translate("check.noRow", { part }), new Set(result.cases.map(rowNameOf)));
  if (hasOldNetwork(earlier)) return failed(translate("check.oldNetwork"));
  const now = asInFile(result);
  const failures = rows.flatMap((one) => {
    const comparison = compareCases(one, isComparable(one) ? counterpartOf(one, now, earlier) : undefined);
    if (comparison.type === "missing") return [translate("against.missing", { name: one.name })];
    const change = comparison.type === "rate" ? comparison.rate : comparison.p50;
    if (passes(change, tolerance)) return [];
    return [translate("against.rate", { name: one.name, change: changeText(translate, change) })];
  });
  if (failures.length > 0) return failed(translate("check.failed"), failures);
  const values = { part, count: rows.length, tolerance };
  return { hasPassed: true, text: printable(translate(tolerance > 0 ? "check.tolerated" : "check.passed", values)) };
}

/** The change is a share of the earlier figure. It is rounded, because 1.2 - 1 is just below 0.2 in floating point. */
function passes({ ratio, verdict }: FigureChange, tolerancePercent: number): boolean {
  if (verdict === "worse") return Number((100 * Math.abs(ratio - 1)).toFixed(6)) < tolerancePercent;
  return verdict !== "tooFew";
}

/** A case without a table has no row. The cases of a sweep differ in what stands before the colon. */
const rowNameOf = ({ label, name }: Recorded): string =>
  label?.(benchTranslatorFor("en")).row ?? name.split(": ").at(-1) ?? name;

/** Version 0.13 has changed what `--rtt` and `--jitter` measure, and only later versions name themselves in a file. */
const hasOldNetwork = ({ release, settings }: EarlierResult): boolean =>
  release === null && settings.some(({ rttMs = 0, jitterMs = 0 }) => rttMs + jitterMs > 0);
