/** Turns the tally of a search into its report, with a warning for each thing that the pass has not checked. */
import type { Language } from "../../../i18n/language.ts";
import { printable, shortenText, tableLines } from "../../../i18n/text-width.ts";
import { type FaultWindow, hasFaults, type SimulateReport } from "./options.ts";
import { applicationTranslator } from "./story.ts";
import { AFTER_STEP_MS } from "./survey.ts";
import type { Tally, UnwrappedFake, WorkName, WorkTally } from "./tally.ts";

/** The table and the warnings each print at most this many lines. The report itself has all of them. */
const LINES_MAX = 20;
const NAME_COLUMNS_MAX = 60;
const METHODS_NAMED_MAX = 5;
/** The replicas need a moment to store a new schedule before its first tick. */
const LEAD_MS_MIN = 2000;
const LEAD_MS_MAX = 10_000;

export function reportOfTally(tally: Tally, window: FaultWindow, language: Language): SimulateReport {
  const { seeds, faults, lostClaims, uncertainWrites, crashes } = tally;
  return {
    seeds,
    faults,
    lostClaims,
    uncertainWrites,
    crashes: [...crashes.values()].reduce((sum, count) => sum + count, 0),
    crashCauses: Object.fromEntries(crashes),
    work: Array.from(tally.work.values(), ({ kind, name, runs, struck }) => ({ kind, name, runs, struck })),
    services: Array.from(tally.services.values(), (row) => ({ ...row })),
    warnings: warningsOf(tally, window, language),
    ...(tally.searchStoppedAt.size > 0 && { searchStoppedAt: [...tally.searchStoppedAt] }),
    ...(tally.noLateRequestsAt.size > 0 && { noLateRequestsAt: [...tally.noLateRequestsAt] }),
  };
}

/** The gravest come first, because only the first lines are printed. */
function warningsOf(tally: Tally, window: FaultWindow, language: Language): string[] {
  const translate = applicationTranslator(language);
  const { seeds, faults, calls, wokenDead, work, errorAfterCheck } = tally;
  const warnings: string[] = [];
  if (errorAfterCheck !== null) warnings.push(printable(translate("warning.afterCheck", { error: errorAfterCheck })));
  if (wokenDead > 0) warnings.push(translate("warning.wokenDead", { count: wokenDead }));
  for (const fake of tally.unwrappedFakes.values()) warnings.push(unwrappedWarning(fake, language));
  for (const row of work.values()) if (row.struck === 0) warnings.push(warningFor(row, window, language));
  // A warning about a fake already explains why no call was seen.
  if (seeds > 0 && calls === 0 && warnings.length === 0) warnings.push(translate("warning.idle"));
  // An application without claims has no rows that could say so.
  if (work.size === 0 && faults === 0 && hasFaults(window)) warnings.push(translate("warning.nothingHit"));
  return warnings;
}

/** Returns the lines that the command prints for a pass, apart from the warnings. What was hit least comes first. */
export function passLines(report: SimulateReport, language: Language): string[] {
  const translate = applicationTranslator(language);
  const { seeds, faults, lostClaims, uncertainWrites, crashes } = report;
  const lines = [translate("passed", { seeds, faults, lostClaims, uncertainWrites })];
  if (report.work.length > 0) {
    const heading = [translate("table.work"), translate("table.runs"), translate("table.struck")];
    const work = report.work.toSorted((a, b) => a.struck - b.struck);
    const rows = work.map((row) => [workLabel(row, language), String(row.runs), String(row.struck)]);
    lines.push("", ...firstLines(tableLines([heading, ...rows]), language));
  }
  if (report.services.length > 0) {
    const heading = [translate("table.service"), translate("table.calls"), translate("table.struck")];
    const services = report.services.toSorted((a, b) => a.struck - b.struck);
    const rows = services.map(({ name, calls, struck }) => [nameLabel(name), String(calls), String(struck)]);
    lines.push("", ...firstLines(tableLines([heading, ...rows]), language));
  }
  if (crashes > 0) {
    const causes = Object.entries(report.crashCauses).map(([cause, count]) => `${cause} ${count}`);
    lines.push("", printable(translate("crashes", { crashes, causes: causes.join(", ") })));
  }
  if (report.noLateRequestsAt !== undefined)
    lines.push("", translate("noLateRequests", { methods: methodsLabel(report.noLateRequestsAt) }));
  if (report.searchStoppedAt !== undefined)
    lines.push("", translate("searchStopped", { methods: methodsLabel(report.searchStoppedAt) }));
  return lines;
}

export function firstLines(lines: readonly string[], language: Language): string[] {
  if (lines.length <= LINES_MAX) return [...lines];
  return [...lines.slice(0, LINES_MAX), applicationTranslator(language)("more", { count: lines.length - LINES_MAX })];
}

const nameLabel = (name: string): string => shortenText(printable(name), NAME_COLUMNS_MAX);

function methodsLabel(methods: readonly string[]): string {
  const named = methods.slice(0, METHODS_NAMED_MAX).map(nameLabel);
  return (methods.length > named.length ? [...named, "…"] : named).join(", ");
}

const workLabel = ({ kind, name }: WorkName, language: Language): string =>
  applicationTranslator(language)(`work.${kind}`, { name: nameLabel(name) });

const unwrappedWarning = ({ source, method, line }: UnwrappedFake, language: Language): string =>
  printable(applicationTranslator(language)("warning.unwrappedFake", { source, method, line }));

function warningFor(row: WorkTally, { forMs, faults }: FaultWindow, language: Language): string {
  const translate = applicationTranslator(language);
  const work = workLabel(row, language);
  if (row.runs === 0 && row.nextTickMs !== null) {
    const leadMs = Math.min(LEAD_MS_MAX, Math.max(LEAD_MS_MIN, forMs / 2));
    const startAt = new Date(row.nextTickMs - leadMs).toISOString().replace(/\.\d+Z$/, "Z");
    return translate("warning.noTick", { work, startAt });
  }
  if (row.runs === 0) return translate("warning.neverRan", { work });
  if (faults.length === 0) return translate("warning.noFaults", { work });
  if (row.firstRunMs < forMs) return translate("warning.neverHit", { work });
  return translate("warning.afterFaults", { work, forMs: 1000 * Math.ceil((row.firstRunMs + AFTER_STEP_MS) / 1000) });
}
