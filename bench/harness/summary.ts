/** The summary of a benchmark: the statistics of each case, and the conditions under which they were measured. */

import { availableParallelism, cpus } from "node:os";
import { atShare } from "../../src/lab/timing/percentile.ts";
import { VERSION } from "../../src/lib/platform/version.ts";
import { Samples } from "./samples.ts";
import type { SettingValues } from "./setting.ts";

/** Says whether a lower or a higher figure is better. */
export type Better = "less" | "more";

/** The distribution of a repeated measurement. */
export interface Spread {
  readonly name: string;
  readonly n: number;
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
  readonly max: number;
  readonly mean: number;
  readonly unit: string;
}

/** A single figure, such as operations per second or CPU per commit. */
export interface Rate {
  readonly name: string;
  readonly rate: number;
  readonly unit: string;
}

export type Case = Spread | Rate;

/** The position of a case in a line chart: its curve and its x value. */
export interface LinePosition {
  readonly line: string;
  readonly x: number;
}

export interface FailedSetting {
  readonly setting: SettingValues;
  readonly reason: string;
}

export interface BenchSummary {
  readonly bench: string;
  readonly cases: readonly Case[];
  /** The host's one-minute load average before the run. `load` is the same at the end. */
  readonly loadBefore: number;
  readonly load: number;
  readonly sync: string;
  /** The version of graft-ts. */
  readonly release: string;
  readonly node: string;
  readonly cpu: string;
  readonly cores: number;
  /** True if the run stopped before it was complete. */
  readonly interrupted: boolean;
  /** Present if the figures come from the simulator. */
  readonly simulated?: true;
  /** Present if settings of a sweep have failed. */
  readonly failed?: readonly FailedSetting[];
  /** Present if a sweep has left out combinations that cannot be measured. */
  readonly skipped?: readonly FailedSetting[];
}

/** Rounds to thousandths, but keeps three digits, because the charts show the inverse of a ratio such as 0.00125. */
const rounded = (value: number): number =>
  Math.abs(value) < 0.1 ? Number(value.toPrecision(3)) : Math.round(value * 1000) / 1000;

/** `samples` must hold at least one value, in `unit`. */
export function summarise(name: string, unit: string, samples: Samples | ArrayLike<number>): Spread {
  const all = samples instanceof Samples ? samples : samplesOf(samples);
  const sorted = Float64Array.from(all.kept).sort();
  return {
    name,
    n: all.count,
    p50: rounded(atShare(sorted, 0.5)),
    p90: rounded(atShare(sorted, 0.9)),
    p99: rounded(atShare(sorted, 0.99)),
    max: rounded(all.max),
    mean: rounded(all.mean),
    unit,
  };
}

function samplesOf(values: ArrayLike<number>): Samples {
  const samples = new Samples();
  samples.addAll(Array.from(values));
  return samples;
}

export const rateOf = (name: string, unit: string, rate: number): Rate => ({ name, rate: rounded(rate), unit });

/** Describes the versions of graft-ts and Node.js, and the host's processors. */
export const machineInfo = (): Pick<BenchSummary, "release" | "node" | "cpu" | "cores"> => ({
  release: VERSION,
  node: process.version,
  cpu: `${cpus().length} x ${cpus()[0]?.model ?? "unknown"}`,
  cores: availableParallelism(),
});

/** Formats a case as a line of text. */
export function lineOf(one: Case): string {
  if ("rate" in one) return `${one.name}: ${one.rate} ${one.unit}`;
  const { name, n, p50, p90, p99, max, mean, unit } = one;
  return `${name}: n ${n}, p50 ${p50}, p90 ${p90}, p99 ${p99}, max ${max}, mean ${mean} ${unit}`;
}
