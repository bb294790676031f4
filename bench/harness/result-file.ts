/**
 * The result file of a benchmark, `NAME.json`, in format 1.
 *
 *     { "format": 1, "bench", "date" (ISO 8601), "options", "loadBefore", "load", "cores", "cpu",
 *       "release", "node", "sync", "interrupted",
 *       "cases": [{ "name", "unit", "better", "n", "p50", "p90", "p99", "max", "mean", "samples": [...] }
 *                 | { "name", "unit", "better", "rate" }],
 *       each with "place": { "line", "x" } if it is a point on a curve }
 *
 * A rate that is a share has "trials". In a sweep, "options" has "sweep", and each case has "setting" (see
 * `SettingValues`). "failed" lists the settings whose trial has failed, and "skipped" those that could not be measured,
 * if any. A simulated run has "simulated": true.
 *
 * `samples` holds up to 50,000 values (see `samples.ts`), in `unit`, rounded to thousandths. A file is validated when
 * it is read, and an unknown format is refused.
 */

import { type SiteLayout, siteLayoutOf } from "../../src/lab/faults/sites.ts";
import type { BenchOptions } from "./arguments.ts";
import { NUMBER_LIMITS } from "./flags.ts";
import { type Recorded, SHARE_UNIT } from "./record.ts";
import { isSweptFlag, type SettingValues, type SweptFlag } from "./setting.ts";
import type { BenchSummary, Better, LinePosition } from "./summary.ts";

export const FORMAT = 1;

export interface ResultFile extends Omit<BenchSummary, "cases"> {
  readonly format: typeof FORMAT;
  readonly date: string;
  readonly options: BenchOptions;
  readonly cases: readonly Recorded[];
}

/** An earlier version may have had other options. */
export interface EarlierResult extends Omit<ResultFile, "options" | "release"> {
  /** Null in the files of version 0.13 and older. */
  readonly release: string | null;
  readonly options: Readonly<Partial<Record<keyof BenchOptions, unknown>>>;
  /** Every size and setting that `options` name. */
  readonly settings: readonly SettingValues[];
  /** The flags that a sweep has varied. */
  readonly varied: readonly SweptFlag[];
}

/** The text is JSON of another kind, such as the output of `--json`. */
export class NoResultFileError extends TypeError {}

const rounded = (value: number): number => Math.round(value * 1000) / 1000;

export const resultText = (result: ResultFile): string =>
  `${JSON.stringify(result, (key, value: unknown) => (key === "samples" && Array.isArray(value) ? value.map(rounded) : value))}\n`;

/** @throws Error that describes what is wrong with the text. */
export function parseResult(text: string): EarlierResult {
  const value = plainObject(JSON.parse(text), "the file");
  if (value.format === undefined) throw new NoResultFileError("the format is undefined");
  if (value.format !== FORMAT) throw new TypeError(`the format is ${JSON.stringify(value.format)}, not ${FORMAT}`);
  if (!Array.isArray(value.cases)) throw new TypeError("there are no cases");
  const options = plainObject(value.options ?? {}, "options");
  return {
    format: FORMAT,
    bench: string(value, "bench"),
    date: string(value, "date"),
    options,
    ...settingsIn(options),
    loadBefore: number(value, "loadBefore"),
    load: number(value, "load"),
    cores: number(value, "cores"),
    cpu: string(value, "cpu"),
    release: value.release === undefined ? null : string(value, "release"),
    node: string(value, "node"),
    sync: string(value, "sync"),
    interrupted: value.interrupted === true,
    // JSON has null for a rate that is not finite, such as a ratio to zero.
    cases: value.cases.filter((one) => one?.rate !== null).map((one: unknown) => parseCase(one, options.trials)),
  };
}

function settingsIn({
  nodes = [],
  setting,
  sweep,
}: Readonly<Record<string, unknown>>): Pick<EarlierResult, "settings" | "varied"> {
  if (sweep === undefined)
    return { settings: list(nodes, "nodes").map((size) => valuesIn({ nodes: size, setting })), varied: [] };
  const { combinations, varied } = plainObject(sweep, "sweep");
  return {
    settings: list(combinations, "combinations").map((one) => valuesIn(plainObject(one, "a combination"))),
    varied: list(varied, "varied").map(String).filter(isSweptFlag),
  };
}

function valuesIn({ nodes, setting = { cluster: {} } }: Readonly<Record<string, unknown>>): SettingValues {
  const { timing = {}, conditions = {}, ...lease } = plainObject(plainObject(setting, "setting").cluster, "cluster");
  return parseValues({ nodes, ...plainObject(timing, "timing"), ...lease, ...plainObject(conditions, "conditions") });
}

function parseValues(values: unknown): SettingValues {
  const { layout, ...object } = plainObject(values, "a setting");
  return {
    ...Object.fromEntries(Object.keys(object).map((key) => [key, number(object, key)])),
    nodes: number(object, "nodes"),
    ...(layout !== undefined && { layout: parseLayout(layout) }),
  };
}

function parseLayout(value: unknown): SiteLayout {
  const entriesOf = (key: keyof SiteLayout): [string, number][] =>
    Object.entries(plainObject(plainObject(value, "layout")[key], key)).map(([name, one]) => [name, finite(one, name)]);
  const layout = siteLayoutOf(entriesOf("sites"), entriesOf("rttMs"));
  if ("problem" in layout) throw new TypeError(`the layout is invalid at ${JSON.stringify(layout.value)}`);
  return layout;
}

/** Up to version 0.18, the main row of a curve of `figure16` had only the name of the curve. */
const currentName = (name: string): string => name.replace(/^timeouts \d+-\d+ ms(?=,|$)/, "$&: to a new leader");

/** A share of version 0.6.0 does not say how many trials it was taken from, so `plannedTrials` stand in. */
function parseCase(one: unknown, plannedTrials: unknown): Recorded {
  const value = plainObject(one, "a case");
  const common = {
    name: currentName(string(value, "name")),
    unit: string(value, "unit"),
    better: betterOf(value.better),
    ...(value.place === undefined ? {} : { place: placeOf(value.place) }),
    ...(value.setting === undefined ? {} : { setting: parseValues(value.setting) }),
  };
  if (common.unit === SHARE_UNIT && value.rate !== undefined)
    return { ...common, rate: percentage(value.rate), trials: trialCount(value.trials ?? plannedTrials ?? 1) };
  if (value.rate !== undefined) return { ...common, rate: number(value, "rate") };
  if (!Array.isArray(value.samples)) throw new TypeError(`${common.name} has no samples`);
  return {
    ...common,
    n: number(value, "n"),
    p50: number(value, "p50"),
    p90: number(value, "p90"),
    p99: number(value, "p99"),
    max: number(value, "max"),
    mean: number(value, "mean"),
    samples: value.samples.map((sample: unknown) => finite(sample, "a sample")),
  };
}

function placeOf(value: unknown): LinePosition {
  const place = plainObject(value, "a place");
  return { line: string(place, "line"), x: number(place, "x") };
}

function betterOf(value: unknown): Better {
  if (value === "less" || value === "more") return value;
  throw new TypeError(`better is ${JSON.stringify(value)}, not "less" or "more"`);
}

function plainObject(value: unknown, what: string): Readonly<Record<string, unknown>> {
  if (typeof value === "object" && value !== null && !Array.isArray(value)) return { ...value };
  throw new TypeError(`${what} is not an object`);
}

function list(value: unknown, what: string): readonly unknown[] {
  if (Array.isArray(value)) return value;
  throw new TypeError(`${what} is not a list`);
}

function percentage(value: unknown): number {
  if (typeof value === "number" && value >= 0 && value <= 100) return value;
  throw new TypeError(`the share ${JSON.stringify(value)} is not from 0 to 100`);
}

function trialCount(value: unknown): number {
  const { min, max } = NUMBER_LIMITS.trials;
  if (typeof value === "number" && Number.isInteger(value) && value >= min && value <= max) return value;
  throw new TypeError(`trials is ${JSON.stringify(value)}, not a whole number from ${min} to ${max}`);
}

function string(object: Readonly<Record<string, unknown>>, key: string): string {
  const value = object[key];
  if (typeof value === "string") return value;
  throw new TypeError(`${key} is not a string`);
}

const number = (object: Readonly<Record<string, unknown>>, key: string): number => finite(object[key], key);

function finite(value: unknown, what: string): number {
  if (typeof value === "number" && Number.isFinite(value)) return value;
  throw new TypeError(`${what} is not a number`);
}
