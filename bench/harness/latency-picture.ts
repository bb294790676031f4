/**
 * Chooses the chart of a benchmark of elections or heartbeats: distributions for a few settings, and a trend for more.
 */
import { isHeartbeatCapped } from "../../src/cli/commands/timing/report.ts";
import { joinClauses } from "../../src/i18n/clauses.ts";
import type { CaseTitle } from "./label.ts";
import type { BenchTranslate } from "./messages.ts";
import { type Curve, distributionOf, type Picture } from "./picture.ts";
import type { Recorded } from "./record.ts";
import { differingFlagsOf, flagTextsOf, type SettingValues, type SweptFlag, withDefaults } from "./setting.ts";
import type { Spread } from "./summary.ts";
import { ascendingBy, sweepAxisOf } from "./sweep-axis.ts";
import { type SweepPlan, valuesOfCombination } from "./sweep-plan.ts";
import { supportsPercentile } from "./table.ts";

/** The latency that a benchmark draws. */
export interface LatencyChart {
  readonly title: CaseTitle;
  shows(one: Recorded): boolean;
}

type Sampled = Recorded & Spread;

/** The results of one curve, with its entry in the legend. */
interface Series extends Omit<Curve, "points"> {
  readonly results: readonly Sampled[];
}

/** More distributions than this are hard to tell apart. */
const DISTRIBUTIONS_MAX = { settings: 4, curves: 8 };

const sampledOf = (chart: LatencyChart, cases: readonly Recorded[]): Sampled[] =>
  cases.filter((one): one is Sampled => "n" in one && one.unit === "ms" && chart.shows(one));

/** Returns the `picture` of a benchmark that draws one distribution for each case. */
export const latencyPicture =
  (chart: LatencyChart) =>
  (cases: readonly Recorded[], translate: BenchTranslate): Picture | null =>
    distributionPicture(chart.title(translate.language), sampledOf(chart, cases), [], translate);

export function sweepPicture(
  chart: LatencyChart,
  { varied, combinations }: SweepPlan,
  cases: readonly Recorded[],
  translate: BenchTranslate,
): Picture | null {
  const sampled = sampledOf(chart, cases);
  const title = chart.title(translate.language);
  const settings = combinations.map(valuesOfCombination);
  const countOf = (flag: SweptFlag): number => new Set(settings.map((one) => askedTextOf(flag, one))).size;
  // The flag with the most values goes on the x axis, and each combination of the others is a line.
  const [xFlag] = varied.toSorted((a, b) => countOf(b) - countOf(a));
  const isFew = settings.length <= DISTRIBUTIONS_MAX.settings && sampled.length <= DISTRIBUTIONS_MAX.curves;
  if (isFew || xFlag === undefined || sampled.length === 0)
    return distributionPicture(title, sampled, varied, translate);

  const { xOf, ticks, isOrdered } = sweepAxisOf(xFlag, settings);
  const tail = (["p99", "p90"] as const).find((name) => sampled.every(({ n }) => supportsPercentile(n, name))) ?? "max";
  const lineFlags = varied.filter((flag) => flag !== xFlag);
  const byX = (a: Sampled, b: Sampled): number => xOf(settingOf(a)) - xOf(settingOf(b));
  const lines = groupsOf(sampled, (one) => {
    const { title, row } = labelOf(one, translate);
    return [title, row, ...lineFlags.map((flag) => askedTextOf(flag, settingOf(one)))].join("\n");
  }).map((line) => line.toSorted(byX));
  const curves = seriesOf(lines, lineFlags, translate).map(
    ({ results, ...entry }): Curve => ({
      ...entry,
      points: results.map((one) => [xOf(settingOf(one)), one.p50, one[tail]]),
    }),
  );
  return {
    type: "lines",
    title,
    xName: translate(xFlag === "election-timeout" && isOrdered ? "axis.timeoutMiddle" : `axis.${xFlag}`),
    yName: translate(`axis.${tail}`),
    xTicks: ticks,
    isUnordered: !isOrdered,
    curves,
  };
}

/**
 * Returns a note with the heartbeats of each election timeout, if they are capped or follow the timeout. The axis or
 * the legend shows any other heartbeats that differ, and one that all settings share stands among the common flags.
 */
export function heartbeatNotes({ varied, combinations }: SweepPlan, translate: BenchTranslate): string[] {
  const settings = combinations.map(valuesOfCombination);
  if (!differingFlagsOf(settings).includes("heartbeat")) return [];
  if (varied.includes("heartbeat") && !settings.map(withDefaults).some(isHeartbeatCapped)) return [];
  const sorted = ascendingBy("election-timeout", ascendingBy("heartbeat", settings)).map(flagTextsOf);
  const clauses = groupsOf(sorted, (texts) => texts["election-timeout"]).map((group) =>
    translate("chart.heartbeatsOf", {
      timeout: group[0]?.["election-timeout"] ?? "",
      heartbeats: [...new Set(group.map(({ heartbeat }) => heartbeat))].join(", "),
    }),
  );
  return [translate("chart.heartbeats", { list: joinClauses(translate.language, clauses) })];
}

function distributionPicture(
  title: string,
  sampled: readonly Sampled[],
  flags: readonly SweptFlag[],
  translate: BenchTranslate,
): Picture | null {
  const lines = sampled.map((one) => [one]);
  const curves = seriesOf(lines, flags, translate).flatMap(({ results, name, ...heading }) =>
    results.map(({ n, samples = [] }) => ({ ...heading, ...distributionOf(`${name}, n = ${n}`, samples) })),
  );
  return curves.length === 0 ? null : { type: "distribution", title, unit: "ms", curves };
}

/**
 * Names each line by its case, by its measurement if there are several, and by its values of `flags`. If a case has
 * several lines, the titles of the cases become headings.
 */
function seriesOf(lines: readonly Sampled[][], flags: readonly SweptFlag[], translate: BenchTranslate): Series[] {
  const sampled = lines.flat();
  const hasManyRows = new Set(sampled.map((one) => labelOf(one, translate).row)).size > 1;
  const cases = groupsOf(lines, ([first]) => labelOf(first, translate).title);
  return cases.flat().map((results) => {
    const { title, row } = labelOf(results[0], translate);
    const values = flags.map((flag) => `--${flag} ${askedTextOf(flag, settingOf(results[0]))}`);
    const details = hasManyRows ? [row, ...values] : values;
    if (cases.length < lines.length && details.length > 0) return { group: title, name: details.join(" "), results };
    const subject = hasManyRows ? translate("histogram", { group: title, row }) : title;
    return { name: [subject, ...values].join(" "), results };
  });
}

const labelOf = (one: Sampled | undefined, translate: BenchTranslate): { title: string; row: string } =>
  one?.label?.(translate) ?? { title: one?.name ?? "", row: "" };

/** Only the results of a sweep have a setting. The others all get the same one. */
const settingOf = (one: Sampled | undefined): SettingValues => one?.setting ?? { nodes: 0 };

/** Returns the value before any cap, so that one heartbeat stays one line under different leases. */
const askedTextOf = (flag: SweptFlag, setting: SettingValues): string =>
  flag === "heartbeat" ? String(withDefaults(setting).heartbeatMs) : flagTextsOf(setting)[flag];

function groupsOf<T>(items: readonly T[], keyOf: (item: T) => string): T[][] {
  const keys = items.map(keyOf);
  return [...new Set(keys)].map((key) => items.filter((_, at) => keys[at] === key));
}
