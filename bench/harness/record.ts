/**
 * Collects the results of a benchmark. They can be read at any moment, so an interrupted run still reports what it has
 * measured. A case without samples is omitted.
 */
import type { CaseLabel } from "./label.ts";
import { Samples } from "./samples.ts";
import { type Better, type Case, type LinePosition, rateOf, summarise } from "./summary.ts";

/** A case with its samples, as it is written to a file. The label is a function, which JSON leaves out. */
export type Recorded = Case & {
  readonly better: Better;
  /** The samples of a spread, or a random subset of them (see `samples.ts`). */
  readonly samples?: readonly number[];
  readonly place?: LinePosition;
  readonly label?: CaseLabel;
};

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

  get recorded(): Recorded[] {
    return [...this.#cases].flatMap(([name, one]): Recorded[] => {
      const { unit, better = "less", place, label } = one;
      const more = { better, ...(place === undefined ? {} : { place }), ...(label === undefined ? {} : { label }) };
      if ("rate" in one) return [{ ...rateOf(name, unit, one.rate), ...more }];
      if (one.samples.count === 0) return [];
      return [{ ...summarise(name, unit, one.samples), ...more, samples: one.samples.kept }];
    });
  }
}

/** Returns only the fields that are printed. */
export function plainCase({
  better: _better,
  samples: _samples,
  place: _place,
  label: _label,
  ...plain
}: Recorded): Case {
  return plain;
}
