/**
 * Parses the command line of the benchmarks. All options are checked before anything is measured. An option that does
 * not apply to the chosen benchmark is refused, and each error names the option, its value and what is allowed.
 */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { plainArguments, typedValues } from "../../src/cli/args/arguments.ts";
import { type Flag, sharedFlags, valueFlag } from "../../src/cli/args/flags.ts";
import { UsageError, usageMessage } from "../../src/cli/args/usage.ts";
import type { Language } from "../../src/i18n/language.ts";
import { parseLanguageTag } from "../../src/i18n/language-tag.ts";
import { translatorFor } from "../../src/i18n/messages.ts";
import { suggest } from "../../src/i18n/suggest.ts";
import { toHalfWidth } from "../../src/lib/platform/full-width.ts";
import { type BenchTranslate, benchTranslatorFor } from "./messages.ts";
import { type BenchSetting, benchSettingOf, SETTING_FLAGS } from "./setting.ts";

export const BENCH_BROKERS = ["embedded", "nats-server"] as const;
export const PEERS = ["graft", "etcd", "jetstream", "redlock", "floor"] as const;
/** "released" is graft-ts with the greedy client of an earlier release. */
export const NEIGHBOUR_SYSTEMS = ["graft-ts", "released", "etcd", "jetstream"] as const;
export const LINES = ["loopback", "100mbit"] as const;
export type NeighbourSystem = (typeof NEIGHBOUR_SYSTEMS)[number];
export type LineName = (typeof LINES)[number];
export type BenchBroker = (typeof BENCH_BROKERS)[number];
export type PeerName = (typeof PEERS)[number];

/** The options of all benchmarks. Each benchmark reads the ones that apply to it. */
export interface BenchOptions {
  readonly trials: number;
  /** Cluster sizes. There are several only if the benchmark sets `acceptsManySizes`. */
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
  readonly commits: number;
  readonly snapshotEvery: number;
  /** How long each rate is measured. */
  readonly seconds: number;
  /** How many runs the medians are taken from. */
  readonly runs: number;
  /** Absent for the default timing on an undisturbed network. */
  readonly setting?: BenchSetting;
}

/** What a benchmark says about its options. */
export interface BenchDefaults {
  /** The default of `--trials`, chosen for a run of about a minute. */
  readonly trials: number;
  /** The default of `--nodes`. */
  readonly nodes: readonly number[];
  /** The smallest cluster that the benchmark can use. */
  readonly nodesMin: number;
  /** True if `--nodes` may list several sizes. */
  readonly acceptsManySizes: boolean;
  /** The values that `--case` accepts. The list is empty if the benchmark has no cases to select. */
  readonly cases: readonly string[];
  /** The cases that can run with a `setting`, if not all can. */
  readonly casesWithSetting?: readonly string[];
  /** The default of `--seconds`, if it is not 3. */
  readonly seconds?: number;
}

export interface BenchRequest {
  readonly name: string;
  readonly options: BenchOptions;
  /** The folder for the JSON, SVG and PNG files, or null to write none. */
  readonly out: string | null;
  /** The JSON file of an earlier run to compare with. */
  readonly against: string | null;
  readonly json: boolean;
  /** The folder for CPU profiles. */
  readonly cpuProf: string | null;
  readonly language: Language;
}

export type Parsed = { readonly help: true; readonly language: Language } | ({ readonly help: false } & BenchRequest);

/** An invalid command line. The command exits with code 2. */
export class BenchUsageError extends Error {
  /** Returns the message in the language of `translate`. */
  readonly describe: (translate: BenchTranslate) => string;

  constructor(describe: (translate: BenchTranslate) => string, options?: ErrorOptions) {
    super(describe(benchTranslatorFor("en")), options);
    this.name = "BenchUsageError";
    this.describe = describe;
  }
}

const OPTIONS = [
  ...(["trials", "nodes", "broker", "case", "outstanding", "connections", "value-bytes", "peers", "systems"] as const),
  ...(["lines", "released", "commits", "snapshot-every", "seconds", "runs", "out", "against", "cpu-prof"] as const),
  ...(["keys", "lang"] as const),
] as const;
const PATH_OPTIONS: readonly string[] = ["out", "against", "cpu-prof", "released"];

type FlagName = (typeof OPTIONS)[number] | "json" | "help";
type Values = Readonly<Partial<Record<FlagName, string>>>;

const FLAGS: readonly Flag[] = [
  ...OPTIONS.map((name) => ({ ...valueFlag(name, PATH_OPTIONS.includes(name) ? "FILE" : "N"), acceptsEmpty: true })),
  ...SETTING_FLAGS,
  ...sharedFlags("json", "help"),
];

const ON_ANY_BROKER = ["election", "failover", "transfer", "heartbeat", "quick", "commit", "coordination"];

/** The benchmarks that accept each option. An option that is not listed applies to all. */
export const OWNERS: Readonly<Partial<Record<FlagName, readonly string[]>>> = {
  trials: [...ON_ANY_BROKER, "figure16", "scale", "deployed"],
  nodes: [...ON_ANY_BROKER, "figure16", "scale", "endurance"],
  broker: [...ON_ANY_BROKER],
  ...Object.fromEntries(SETTING_FLAGS.map(({ name }) => [name, ["election", "failover", "heartbeat", "quick"]])),
  outstanding: ["commit"],
  connections: ["commit"],
  "value-bytes": ["commit"],
  peers: ["failover", "commit", "deployed", "scale"],
  systems: ["neighbours"],
  lines: ["neighbours"],
  released: ["deployed", "neighbours"],
  seconds: ["deployed", "neighbours", "degraded"],
  runs: ["deployed", "neighbours", "degraded", "scale"],
  keys: ["scale"],
  commits: ["endurance"],
  "snapshot-every": ["endurance"],
};

const CONNECTIONS_MAX = 256;
const VALUE_BYTES_MAX = 250 * 1024;
const SNAPSHOT_EVERY_MIN = 100;
/** A longer load of large values could fill the 2 GiB that etcd allows by default. */
const SECONDS_MAX = 20;
const RUNS_MAX = 99;
/** These fit the default quota. */
const KEYS_MAX = 2_000_000;

const badValue = (option: FlagName, value: string, allowed: string): BenchUsageError =>
  new BenchUsageError((translate) =>
    translate("usage.badValue", { option: `--${option}`, value: JSON.stringify(value), allowed }),
  );

/** @throws BenchUsageError */
export function parse(
  args: readonly string[],
  benches: Readonly<Record<string, BenchDefaults>>,
  environment: Language,
): Parsed {
  const positionals: string[] = [];
  const values = valuesOf(normalizeBenchArguments(args, Object.keys(benches)), positionals);
  const given = Object.keys(values) as FlagName[];
  const language = values.lang === undefined ? environment : languageNamed(values.lang);
  if (given.includes("help")) return { help: true, language };
  const [name, ...more] = positionals;
  if (name === undefined)
    throw new BenchUsageError((translate) => translate("usage.noBench", { known: Object.keys(benches).join(", ") }));
  if (more[0] !== undefined)
    throw new BenchUsageError((translate) => translate("usage.extra", { value: JSON.stringify(more[0]) }));
  const bench = Object.hasOwn(benches, name) ? benches[name] : undefined;
  if (bench === undefined) throw unknown("Bench", name, [...Object.keys(benches), "timing"]);
  return { help: false, ...benchRequestOf(name, bench, values), json: given.includes("json"), language };
}

/** Checks the options that were typed for one benchmark. @throws BenchUsageError */
export function benchRequestOf(
  name: string,
  bench: BenchDefaults,
  values: Values,
): Omit<BenchRequest, "json" | "language"> {
  const given = Object.keys(values) as FlagName[];
  for (const flag of given) refuseForeign(flag, name);
  const nodes = list("nodes", values.nodes, bench.nodes, bench.nodesMin, 99);
  if (nodes.length > 1 && !bench.acceptsManySizes)
    throw new BenchUsageError((translate) =>
      translate("usage.oneNumber", { option: "--nodes", value: nodes.join(",") }),
    );
  const valueBytes = list("value-bytes", values["value-bytes"], [256], 1, VALUE_BYTES_MAX);
  const peers = choices("peers", values.peers, PEERS) ?? [];
  if (peers.length > 0 && name !== "deployed" && name !== "scale")
    refuseBesidePeers(given, { nodes, "value-bytes": valueBytes });
  const options: BenchOptions = {
    trials: one("trials", values.trials, bench.trials, 1, 1_000_000),
    nodes,
    broker: among("broker", values.broker ?? BENCH_BROKERS[0], BENCH_BROKERS),
    ...casesAndSetting(values, bench),
    outstanding: list("outstanding", values.outstanding, [1, 16, 128, 256, 1024], 1, 16_384),
    connections: list("connections", values.connections, [1, 8], 1, CONNECTIONS_MAX),
    valueBytes,
    peers,
    ...neighbourOptions(values),
    keys: list("keys", values.keys, [100_000, 1_000_000], 1, KEYS_MAX),
    commits: one("commits", values.commits, 2_000_000, 1, 1_000_000_000),
    snapshotEvery: one("snapshot-every", values["snapshot-every"], 100_000, SNAPSHOT_EVERY_MIN, 1_000_000_000),
    seconds: one("seconds", values.seconds, bench.seconds ?? 3, 1, SECONDS_MAX),
    runs: one("runs", values.runs, 1, 1, RUNS_MAX),
  };
  const { out = null, against = null, "cpu-prof": cpuProf = null } = values;
  for (const [option, path] of [["out", out] as const, ["against", against] as const, ["cpu-prof", cpuProf] as const])
    if (path === "") throw new BenchUsageError((translate) => translate("usage.badPath", { option: `--${option}` }));
  return { name, options, out, against, cpuProf };
}

/** Returns the cluster size for a benchmark that accepts only one. */
export const sizeOf = ({ nodes }: BenchOptions): number => nodes[0] ?? 3;

/** Converts the full-width characters of everything but paths. */
export const normalizeBenchArguments = (args: readonly string[], commands: readonly string[]): string[] =>
  plainArguments(args, FLAGS, commands);

function valuesOf(args: readonly string[], positionals: string[]): Values {
  try {
    return Object.fromEntries(typedValues(args, FLAGS, (positional) => positionals.push(positional)));
  } catch (error) {
    if (!(error instanceof UsageError && "option" in error.problem)) throw error;
    const { type, option } = error.problem;
    if (type === "unknownOption")
      throw unknown(
        "Option",
        option,
        FLAGS.map(({ name }) => `--${name}`),
      );
    const key = type === "missingValue" ? "usage.noValue" : "usage.noValueWanted";
    throw new BenchUsageError((translate) => translate(key, { option: `--${option}` }));
  }
}

function unknown(kind: "Bench" | "Option", typed: string, known: readonly string[]): BenchUsageError {
  const suggestion = suggest(typed, known);
  const value = JSON.stringify(typed);
  if (suggestion === null)
    return new BenchUsageError((translate) => translate(`usage.unknown${kind}`, { value, known: known.join(", ") }));
  return new BenchUsageError((translate) => translate(`usage.unknown${kind}Near`, { value, suggestion }));
}

function refuseForeign(flag: FlagName, bench: string): void {
  const owners = OWNERS[flag];
  if (owners === undefined || owners.includes(bench)) return;
  throw new BenchUsageError((translate) =>
    translate("usage.foreign", { option: `--${flag}`, bench, owners: owners.join(", ") }),
  );
}

/** In `failover` and `commit`, a comparison with peers uses one cluster size and one value size, and runs all comparable cases. */
function refuseBesidePeers(
  given: readonly FlagName[],
  sizes: Readonly<Record<"nodes" | "value-bytes", readonly number[]>>,
): void {
  if (given.includes("case"))
    throw new BenchUsageError((translate) => translate("usage.notBesidePeers", { option: "--case" }));
  for (const [flag, each] of Object.entries(sizes))
    if (each.length > 1)
      throw new BenchUsageError((translate) =>
        translate("usage.oneBesidePeers", { option: `--${flag}`, value: each.join(",") }),
      );
}

function casesAndSetting(values: Values, bench: BenchDefaults): Pick<BenchOptions, "cases" | "setting"> {
  try {
    const setting = benchSettingOf(values);
    const allowed = (setting && bench.casesWithSetting) ?? bench.cases;
    const cases = choices("case", values.case, allowed) ?? allowed;
    if (setting === null) return { cases };
    if (values.peers === undefined) return { cases, setting };
    throw new BenchUsageError((translate) => translate("usage.notBesidePeers", { option: setting.flags }));
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new BenchUsageError(
      ({ language }) =>
        usageMessage(translatorFor(language), error.problem, "npm run bench --", { flags: SETTING_FLAGS }),
      { cause: error },
    );
  }
}

function neighbourOptions(values: Values): Pick<BenchOptions, "systems" | "lines" | "released"> {
  const released = values.released === undefined ? null : resolve(values.released, "dist/index.js");
  if (released !== null && !existsSync(released))
    throw new BenchUsageError((translate) => translate("usage.noPackage", { file: released }));
  const available = NEIGHBOUR_SYSTEMS.filter((system) => system !== "released" || released !== null);
  const systems = choices("systems", values.systems, NEIGHBOUR_SYSTEMS) ?? available;
  if (systems.includes("released") !== (released !== null))
    throw new BenchUsageError((translate) => translate("usage.releasedTogether"));
  return { systems, lines: choices("lines", values.lines, LINES) ?? LINES, released };
}

function languageNamed(name: string): Language {
  const language = parseLanguageTag(name);
  if (language !== null) return language;
  throw badValue("lang", name, "en, zh");
}

function one(option: FlagName, text: string | undefined, fallback: number, min: number, max: number): number {
  if (text === undefined) return fallback;
  const value = Number(text);
  if (/^\d{1,15}$/.test(text) && value >= min && value <= max) return value;
  throw badValue(option, text, `${min} – ${max}`);
}

function list(
  option: FlagName,
  text: string | undefined,
  fallback: readonly number[],
  min: number,
  max: number,
): readonly number[] {
  return text === undefined
    ? fallback
    : [...new Set(text.split(",").map((each) => one(option, each.trim(), 0, min, max)))];
}

function among<T extends string>(option: FlagName, text: string, allowed: readonly T[]): T {
  const found = allowed.find((each) => each.toLowerCase() === text.trim().toLowerCase());
  if (found !== undefined) return found;
  throw badValue(option, text, allowed.join(", "));
}

/** Returns null if the option was not given. */
function choices<T extends string>(
  option: FlagName,
  text: string | undefined,
  allowed: readonly T[],
): readonly T[] | null {
  if (text === undefined) return null;
  const chosen = new Set(
    toHalfWidth(text)
      .split(",")
      .map((each) => among(option, each, allowed)),
  );
  return allowed.filter((each) => chosen.has(each));
}
