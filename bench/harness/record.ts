/**
 * Collects the results of a benchmark. They can be read at any moment, so an interrupted run still reports what it has
 * measured. A case without samples is omitted.
 */

import type { CaseLabel } from "./label.ts";
import { Samples } from "./samples.ts";
import type { SettingValues } from "./setting.ts";
import type { Occurrences } from "./significance.ts";
import { type Better, type Case, type LinePosition, rateOf, summarise } from "./summary.ts";

/** A case with its samples, as it is written to a file. The label is a function, which JSON leaves out. */
export type Recorded = Case & {
  readonly better: Better;
  /** The samples of a spread, or a random subset of them (see `samples.ts`). */
  readonly samples?: readonly number[];
  /** The number of trials that a share was taken from. */
  readonly trials?: number;
  /** Present in a sweep. */
  readonly setting?: SettingValues;
  readonly place?: LinePosition;
  readonly label?: CaseLabel;
};

export const SHARE_UNIT = "% of trials";

export interface SpreadOptions {
  /** The default is "less". */
  readonly better?: Better;
  readonly place?: LinePosition;
  readonly label?: CaseLabel;
}

export interface RateOptions {
  readonly better: Better;
  readonly place?: LinePosition;
  readonly label?: CaseLabel;
}

interface OpenSpread extends SpreadOptions {
  readonly unit: string;
  readonly samples: Samples;
}

interface OpenRate extends RateOptions {
  readonly unit: string;
  readonly rate: number;
  /** Present if the rate is a share. */
  readonly counted?: Occurrences;
}

export class BenchRecorder {
  /** The cases, in the order of their first use. */
  readonly #cases = new Map<string, OpenSpread | OpenRate>();

  /**
   * Returns the samples of the case `name`, to which the caller adds. Each call with that name returns the same object.
   */
  spread(name: string, unit: string, options: SpreadOptions = {}): Samples {
    const known = this.#cases.get(name);
    if (known !== undefined && "samples" in known) return known.samples;
    const samples = new Samples();
    this.#cases.set(name, { ...options, unit, samples });
    return samples;
  }

  /** Replaces any earlier rate with the same name. */
  rate(name: string, unit: string, rate: number, options: RateOptions): void {
    this.#cases.set(name, { ...options, unit, rate });
  }

  /** Adds to a count of unwanted events. */
  count(name: string, unit: string, events: number, options: Omit<RateOptions, "better">): void {
    this.rate(name, unit, (this.#rateNamed(name)?.rate ?? 0) + events, { ...options, better: "less" });
  }

  /** Adds one trial to the share of trials in which something unwanted has happened. */
  share(name: string, hasHappened: boolean, options: Omit<RateOptions, "better">): void {
    const before = this.#rateNamed(name)?.counted ?? { hits: 0, trials: 0 };
    const counted = { hits: before.hits + Number(hasHappened), trials: before.trials + 1 };
    const rate = (100 * counted.hits) / counted.trials;
    this.#cases.set(name, { ...options, better: "less", unit: SHARE_UNIT, rate, counted });
  }

  #rateNamed(name: string): OpenRate | undefined {
    const known = this.#cases.get(name);
    return known !== undefined && "rate" in known ? known : undefined;
  }

  get recorded(): Recorded[] {
    return [...this.#cases].flatMap(([name, one]): Recorded[] => {
      const { unit, better = "less", place, label } = one;
      const more = { better, ...(place === undefined ? {} : { place }), ...(label === undefined ? {} : { label }) };
      if ("rate" in one)
        return [{ ...rateOf(name, unit, one.rate), ...more, ...(one.counted && { trials: one.counted.trials }) }];
      if (one.samples.count === 0) return [];
      return [{ ...summarise(name, unit, one.samples), ...more, samples: one.samples.kept }];
    });
  }
}

/** Returns only the fields that are printed. */
export function plainCase({
  better: _better,
  samples: _samples,
  trials: _trials,
  place: _place,
  label: _label,
  ...plain
}: Recorded): Case {
  return plain;
}
