/**
 * Chooses the chart of a benchmark of elections or heartbeats: distributions for a few settings, and a trend for more.
 */
import type { CaseTitle } from "./label.ts";
import type { BenchTranslate } from "./messages.ts";
import { type Curve, distributionOf, type Picture } from "./picture.ts";
import type { Recorded } from "./record.ts";
import { flagTextsOf, type SettingValues, type SweptFlag, withDefaults } from "./setting.ts";
import type { Spread } from "./summary.ts";
import { type SweepPlan, valuesOfCombination } from "./sweep-plan.ts";
import { supportsPercentile } from "./table.ts";

/** The latency that a benchmark draws. */
export interface LatencyChart {
  readonly title: CaseTitle;
  shows(one: Recorded): boolean;
}

type Sampled = Recorded & Spread;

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
  const valuesOf = (flag: SweptFlag): string[] => [
    ...new Set(settings.toSorted((a, b) => amountOf(flag, a) - amountOf(flag, b)).map((one) => flagTextsOf(one)[flag])),
  ];
  // The flag with the most values goes on the x axis, and each combination of the others is a line.
  const [xFlag] = varied.toSorted((a, b) => valuesOf(b).length - valuesOf(a).length);
  const isFew = settings.length <= DISTRIBUTIONS_MAX.settings && sampled.length <= DISTRIBUTIONS_MAX.curves;
  if (isFew || xFlag === undefined || sampled.length === 0)
    return distributionPicture(title, sampled, varied, translate);

  // A range of timeouts is no single number, so the ranges stand at equal distances.
  const ranges = xFlag === "election-timeout" ? valuesOf(xFlag) : null;
  const xOf = (setting: SettingValues): number =>
    ranges?.indexOf(flagTextsOf(setting)[xFlag]) ?? amountOf(xFlag, setting);
  const tail = (["p99", "p90"] as const).find((name) => sampled.every(({ n }) => supportsPercentile(n, name))) ?? "max";
  const nameOf = curveNames(
    sampled,
    varied.filter((flag) => flag !== xFlag),
    translate,
  );
  const curves = [...new Set(sampled.map(nameOf))].map((name): Curve => {
    const points = sampled.flatMap((one) =>
      nameOf(one) === name && one.setting !== undefined ? [[xOf(one.setting), one.p50, one[tail]] as const] : [],
    );
    return { name, points: points.toSorted(([a], [b]) => a - b) };
  });
  return {
    type: "lines",
    title,
    xName: translate(`axis.${xFlag}`),
    yName: translate(`axis.${tail}`),
    xTicks: [...new Map(settings.map((one) => [xOf(one), flagTextsOf(one)[xFlag]]))].sort(([a], [b]) => a - b),
    curves,
  };
}

function distributionPicture(
  title: string,
  sampled: readonly Sampled[],
  flags: readonly SweptFlag[],
  translate: BenchTranslate,
): Picture | null {
  const nameOf = curveNames(sampled, flags, translate);
  const curves = sampled.map((one) => distributionOf(`${nameOf(one)}, n = ${one.n}`, one.samples ?? []));
  return curves.length === 0 ? null : { type: "distribution", title, unit: "ms", curves };
}

/**
 * Returns a function that names a curve by its case, by its measurement if there are several, and
 * by its values of `flags`.
 */
function curveNames(
  sampled: readonly Sampled[],
  flags: readonly SweptFlag[],
  translate: BenchTranslate,
): (one: Sampled) => string {
  const hasManyRows = new Set(sampled.map(({ label }) => label?.(translate).row)).size > 1;
  return ({ name, label, setting }) => {
    const { title = name, row = "" } = label?.(translate) ?? {};
    const values = setting === undefined ? [] : flags.map((flag) => `--${flag} ${flagTextsOf(setting)[flag]}`);
    return [hasManyRows ? translate("histogram", { group: title, row }) : title, ...values].join(" ");
  };
}

function amountOf(flag: SweptFlag, setting: SettingValues): number {
  const all = withDefaults(setting);
  const amounts = {
    "election-timeout": all.electionTimeoutMinMs + all.electionTimeoutMaxMs,
    heartbeat: all.heartbeatMs,
    nodes: all.nodes,
    rtt: all.rttMs,
    loss: all.loss,
    sync: all.syncMs,
  };
  return amounts[flag];
}
