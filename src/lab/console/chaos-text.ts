/** Formats the progress and the verdict of a chaos run for people. */

import { formatSpan } from "../../i18n/format.ts";
import type { Translate } from "../../i18n/messages.ts";
import { printable } from "../../i18n/text-width.ts";
import type { ChaosLevel } from "../chaos/plan.ts";
import type { ChaosReport } from "../chaos/report.ts";
import { translateWarning } from "../chaos/warnings.ts";
import { momentSpan, noteLine } from "../cluster/text/event-line.ts";
import { type Span, span } from "../cluster/text/span.ts";

/** An event of the chaos run itself, as opposed to an event of the cluster. */
export type ChaosNote =
  | { readonly type: "chaosBegins"; readonly level: ChaosLevel; readonly seed: number }
  | { readonly type: "chaosCalm" }
  | { readonly type: "chaosViolation"; readonly checker: string; readonly what: string }
  | { readonly type: "chaosEnded"; readonly report: ChaosReport };

export function chaosLines(translate: Translate, note: ChaosNote, atMs: number): Span[][] {
  switch (note.type) {
    case "chaosBegins":
      return [noteLine(translate("chaos.begins", { level: note.level, seed: note.seed }), atMs)];
    case "chaosCalm":
      return [noteLine(translate("chaos.calm"), atMs)];
    case "chaosViolation":
      return violationLines(translate, note.checker, note.what, atMs);
    case "chaosEnded":
      return endLines(translate, note.report, atMs);
  }
}

/** A checker's description of a violation may span several lines. */
function violationLines(translate: Translate, checker: string, what: string, atMs: number): Span[][] {
  const [first = "", ...rest] = what.split("\n").map(printable);
  const head = span(translate("chaos.violation", { checker, what: first }), "red");
  return [[momentSpan(atMs), head], ...rest.map((line) => [span(`    ${line}`)])];
}

function endLines(translate: Translate, report: ChaosReport, atMs: number): Span[][] {
  const { violations, level, seed, operations, unknown, faults, leaderChanges, durationMs, longestOutageMs } = report;
  const count = Object.values(faults).reduce((sum, one) => sum + one, 0);
  const values = { level, seed, operations, unknown, leaderChanges, faults: count };
  const summary = translate("chaos.summary", {
    ...values,
    duration: formatSpan(durationMs, translate.language),
    outage: formatSpan(longestOutageMs, translate.language),
  });
  const verdict =
    violations.length === 0
      ? span(translate("chaos.ok"), "green")
      : span(translate("chaos.violated", { count: violations.length }), "red");
  const again = violations.length === 0 ? [] : [[span(translate("chaos.again", { level, seed }))]];
  const { historyFailure: reason } = report;
  const cut = reason === null ? [] : [[span(translate("chaos.historyCut", { reason: printable(reason) }), "yellow")]];
  const warnings = report.warnings.map((warning) => [
    span(translate("chaos.warning", { warning: translateWarning(translate, warning) }), "yellow"),
  ]);
  const { coordination } = report;
  const counts =
    coordination.grants === 0 ? [] : [noteLine(translate("chaos.coordination", { ...coordination }), atMs)];
  return [noteLine(summary, atMs), ...counts, [verdict], ...warnings, ...cut, ...again];
}
