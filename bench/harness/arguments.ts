/** Turns the flags of a benchmark into its options. All of them are checked before anything is measured. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { fileName, optionalFlag, parseOneOf, required, wholeNumber } from "../../src/cli/args/arguments.ts";
import { type Flag, valueFlag } from "../../src/cli/args/flags.ts";
import { GivenValues } from "../../src/cli/args/given-values.ts";
import { problemSentence, UsageError, usageError } from "../../src/cli/args/usage.ts";
import { measuredSitesOf, sizeOfSites } from "../../src/cli/commands/timing/arguments.ts";
import type { SiteLayout } from "../../src/lab/faults/sites.ts";
import { toHalfWidth } from "../../src/lib/platform/full-width.ts";
import {
  ALL_BENCH_FLAGS,
  BENCH_BROKERS,
  LINES,
  NEIGHBOUR_SYSTEMS,
  NUMBER_LIMITS,
  type NumberFlag,
  PEERS,
} from "./flags.ts";
import { benchText } from "./messages.ts";
import type { TrialGoal } from "./obstacles.ts";
import { type BenchSetting, type FlagTexts, type SettingValues, settingValuesOf } from "./setting.ts";
import { type SweepPlan, sweepPlanOf, valuesOfCombination } from "./sweep-plan.ts";

export type NeighbourSystem = (typeof NEIGHBOUR_SYSTEMS)[number];
export type LineName = (typeof LINES)[number];
export type BenchBroker = (typeof BENCH_BROKERS)[number];
export type PeerName = (typeof PEERS)[number];

/** The options of all benchmarks. Each benchmark reads the ones that apply to it. */
export interface BenchOptions {
  readonly trials: number;
  /** Cluster sizes. There are several only in a sweep, or for `commit` and `scale`. */
  readonly nodes: readonly number[];
  readonly broker: BenchBroker;
  /** The cases to run. */
  readonly cases: readonly string[];
  /** The numbers of concurrent requests. */
  readonly outstanding: readonly number[];
  /** The numbers of client connections. Several connections are used only if each has enough requests. */
  readonly connections: readonly number[];
  readonly valueBytes: readonly number[];
  readonly peers: readonly PeerName[];
  readonly systems: readonly NeighbourSystem[];
  readonly lines: readonly LineName[];
  /** The entry file of an earlier release's package, or null. */
  readonly released: string | null;
  /** The sizes of the store. */
  readonly keys: readonly number[];
  /** How long each rate is measured. */
  readonly seconds: number;
  /** How many runs the medians are taken from. */
  readonly runs: number;
  /** Absent for the default timing on an undisturbed network, and in a sweep. */
  readonly setting?: BenchSetting;
  /** Present if the flags list several settings. */
  readonly sweep?: SweepPlan;
  readonly simulated?: true;
}

type Refusal = ReturnType<typeof benchText>;

/** What a benchmark says about its options. */
export interface BenchDefaults {
  /** The default of `--trials`, chosen for a run of about a minute. */
  readonly trials: number;
  /** The default of `--nodes`. */
  readonly nodes: readonly number[];
  /** The smallest cluster that the benchmark can use. */
  readonly nodesMin: number;
  /** The values that `--case` accepts. The list is empty if the benchmark has no cases to select. */
  readonly cases: readonly string[];
  /** The cases that can run with a `setting`, if not all can. */
  readonly casesWithSetting?: readonly string[];
  /** Returns why the case cannot run with these sites, or without sites. Returns null if it can. */
  refusesSites?(name: string, layout: SiteLayout | undefined): Refusal | null;
  /** The default of `--seconds`, if it is not 3. */
  readonly seconds?: number;
  /** What each trial waits for. A setting with which that cannot happen is not measured. */
  waitsFor?(cases: readonly string[]): TrialGoal;
  /** Present if the benchmark takes lists of settings. */
  readonly sweep?: object;
  /** Present if the benchmark can be simulated. */
  readonly simulation?: Pick<BenchDefaults, "trials" | "cases">;
}

export interface BenchRequest {
  readonly name: string;
  readonly options: BenchOptions;
  /** The folder for the JSON, the CSV and the chart, or null to write none. */
  readonly out: string | null;
  /** The JSON file of an earlier run to compare with. */
  readonly against: string | null;
  /** A checked row passes if it is worse by less than this. */
  readonly tolerancePercent: number;
  /** The folder for CPU profiles. */
  readonly cpuProf: string | null;
}

/** Returns the cluster size for a benchmark that accepts only one. */
export const sizeOf = ({ nodes }: BenchOptions): number => nodes[0] ?? 3;

/** Returns every size and setting that the run measures. */
export const valuesOfRun = ({ nodes, setting, sweep }: BenchOptions): SettingValues[] =>
  sweep?.combinations.map(valuesOfCombination) ?? nodes.map((size) => settingValuesOf(size, setting));

/** Returns true if the command line has given a flag of the timing or the network. */
export const isGiven = (options: BenchOptions, flag: Exclude<keyof FlagTexts, "nodes">): boolean =>
  firstSettingOf(options)?.flags.includes(`--${flag} `) === true;

/**
 * Checks the flags that were typed for one benchmark. The other flags have their defaults.
 * @throws UsageError
 */
export function benchRequestOf(name: string, bench: BenchDefaults, typed: ReadonlyMap<string, string>): BenchRequest {
  const given = new GivenValues(typed, ALL_BENCH_FLAGS, {});
  const simulation = given.has("simulated") ? bench.simulation : undefined;
  const nodes = sizesOf(given, bench);
  const settings = settingsOf(given, bench, nodes);
  const options: BenchOptions = {
    trials: given.has("trials") ? numberOf(given, "trials") : (simulation ?? bench).trials,
    nodes,
    broker: required(given, "broker", parseOneOf(BENCH_BROKERS)),
    cases: casesOf(given, bench, settings),
    ...settings,
    ...(simulation && { simulated: true }),
    outstanding: numbersOf(given, "outstanding"),
    connections: numbersOf(given, "connections"),
    valueBytes: numbersOf(given, "value-bytes"),
    peers: optionalFlag(given, "peers", someOf(PEERS)) ?? [],
    ...neighbourOptions(given),
    keys: numbersOf(given, "keys"),
    seconds: given.has("seconds") ? numberOf(given, "seconds") : (bench.seconds ?? 3),
    runs: numberOf(given, "runs"),
  };
  const liveOnly = ["broker", "peers"].find((flag) => given.has(flag));
  if (simulation !== undefined && liveOnly !== undefined)
    throw usageError(benchText("usage.notSimulated", { option: liveOnly }));
  if (given.has("sites") && options.broker !== "embedded") throw usageError(benchText("usage.sitesEmbedded"));
  if (given.has("peers") && name !== "deployed" && name !== "scale") refuseBesidePeers(given, options);
  if (given.has("fail-if-worse") && !given.has("against")) throw usageError(benchText("usage.needsAgainst"));
  if (given.has("tolerance") && !given.has("fail-if-worse")) throw usageError(benchText("usage.needsCheck"));
  const tolerancePercent = optionalFlag(given, "tolerance", parseTolerance) ?? 0;
  const path = (flag: string): string | null => optionalFlag(given, flag, fileName);
  return { name, options, out: path("out"), against: path("against"), tolerancePercent, cpuProf: path("cpu-prof") };
}

const TOLERANCE_PERCENT_MAX = 1000;

function parseTolerance(text: string): number | null {
  const percent = Number(/^(\d+(?:\.\d+)?)%$/.exec(toHalfWidth(text))?.[1]);
  return percent <= TOLERANCE_PERCENT_MAX ? percent : null;
}

/** Returns a parser for values that are separated by commas. It drops repetitions. */
const eachOf =
  <Item>(parse: (text: string) => Item | null) =>
  (text: string): Item[] | null => {
    const items = toHalfWidth(text)
      .split(",")
      .map((item) => parse(item.trim()));
    return items.every((item) => item !== null) ? [...new Set(items)] : null;
  };

/** Returns a parser for a list of names. It puts them in the order of `allowed`. */
const someOf =
  <Name extends string>(allowed: readonly Name[]) =>
  (text: string): Name[] | null => {
    const chosen = eachOf(parseOneOf(allowed))(text);
    return chosen && allowed.filter((name) => chosen.includes(name));
  };

const withinLimits = (flag: NumberFlag) => wholeNumber(NUMBER_LIMITS[flag].min, NUMBER_LIMITS[flag].max);
const numberOf = (given: GivenValues, flag: NumberFlag): number => required(given, flag, withinLimits(flag));
const numbersOf = (given: GivenValues, flag: NumberFlag): number[] => required(given, flag, eachOf(withinLimits(flag)));

/** Like `optionalFlag`, for a flag whose allowed values depend on the benchmark. */
function flagOfBench<Value>(
  given: GivenValues,
  option: string,
  parse: (text: string) => Value | null,
  allowed: NonNullable<Flag["allowed"]>,
): Value | null {
  const text = given.get(option);
  if (text === undefined) return null;
  const value = parse(text);
  if (value !== null) return value;
  const syntax = { flags: [valueFlag(option, "", null, { allowed })] };
  throw new UsageError({
    type: "other",
    describe: (translate) => problemSentence(translate, { type: "badValue", option, value: text }, syntax),
  });
}

function sizesOf(given: GivenValues, bench: BenchDefaults): readonly number[] {
  const limits = { min: bench.nodesMin, max: NUMBER_LIMITS.nodes.max };
  // `--rtt` may be a list here. It is checked for each of its values later.
  const withoutRtt = new Map([...given.typed].filter(([option]) => option !== "rtt"));
  const layout = measuredSitesOf(new GivenValues(withoutRtt, given.flags, {}));
  if (layout !== null) return [sizeOfSites(layout, limits)];
  const parse = eachOf(wholeNumber(limits.min, limits.max));
  return flagOfBench(given, "nodes", parse, benchText("allowed.numbers", limits)) ?? bench.nodes;
}

type Settings = Pick<BenchOptions, "setting" | "sweep">;

function settingsOf(given: GivenValues, bench: BenchDefaults, sizes: readonly number[]): Settings {
  if (bench.sweep === undefined) return {};
  const cases = someOf(bench.cases)(given.get("case") ?? "") ?? bench.cases;
  const sweep = sweepPlanOf(given.typed, sizes, bench.waitsFor?.(cases));
  if (sweep.combinations.length > 1) return { sweep };
  const setting = sweep.combinations[0]?.setting;
  return setting === undefined ? {} : { setting };
}

const firstSettingOf = ({ setting, sweep }: Settings): BenchSetting | undefined =>
  setting ?? sweep?.combinations[0]?.setting;

/** All settings of a run have the same sites, though their round trips may differ. */
export const layoutOfRun = (settings: Settings): SiteLayout | undefined =>
  firstSettingOf(settings)?.cluster.conditions.layout;

function casesOf(given: GivenValues, bench: BenchDefaults, settings: Settings): readonly string[] {
  const simulation = given.has("simulated") ? bench.simulation : undefined;
  const names = simulation?.cases ?? (firstSettingOf(settings) && bench.casesWithSetting) ?? bench.cases;
  const refusalOf = (name: string): Refusal | null => bench.refusesSites?.(name, layoutOfRun(settings)) ?? null;
  const possible = names.filter((name) => refusalOf(name) === null);
  const allowed = benchText(simulation ? "allowed.simulatedCases" : "allowed.names", { names: possible.join(", ") });
  const chosen = flagOfBench(given, "case", someOf(names), allowed);
  const [refusal] = chosen?.flatMap((name) => refusalOf(name) ?? []) ?? [];
  if (refusal !== undefined) throw usageError(refusal);
  return chosen ?? possible;
}

/**
 * In `failover` and `commit`, a comparison with peers uses one cluster size and one value size, and
 * runs all comparable cases.
 */
function refuseBesidePeers(given: GivenValues, options: BenchOptions): void {
  const { nodes, valueBytes } = options;
  const setting = firstSettingOf(options);
  if (setting !== undefined) throw usageError(benchText("usage.notBesidePeers", { option: setting.flags }));
  if (given.has("case")) throw usageError(benchText("usage.notBesidePeers", { option: "--case" }));
  for (const [option, values] of Object.entries({ "--nodes": nodes, "--value-bytes": valueBytes }))
    if (values.length > 1) throw usageError(benchText("usage.oneBesidePeers", { option, value: values.join(",") }));
}

function neighbourOptions(given: GivenValues): Pick<BenchOptions, "systems" | "lines" | "released"> {
  const folder = optionalFlag(given, "released", fileName);
  const released = folder === null ? null : resolve(folder, "dist/index.js");
  if (released !== null && !existsSync(released)) throw usageError(benchText("usage.noPackage", { file: released }));
  const available = NEIGHBOUR_SYSTEMS.filter((system) => system !== "released" || released !== null);
  const systems = optionalFlag(given, "systems", someOf(NEIGHBOUR_SYSTEMS)) ?? available;
  if (systems.includes("released") !== (released !== null)) throw usageError(benchText("usage.releasedTogether"));
  return { systems, lines: optionalFlag(given, "lines", someOf(LINES)) ?? LINES, released };
}
