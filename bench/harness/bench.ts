/**
 * The interface of a benchmark. A benchmark only measures and records; `command.ts` handles options, progress, output
 * and comparison. Between trials a benchmark checks `signal`, and cleans up if it is aborted.
 */

import type { BenchDefaults, BenchOptions } from "./arguments.ts";
import type { CaseTitle } from "./label.ts";
import type { LatencyChart } from "./latency-picture.ts";
import type { BenchTranslate } from "./messages.ts";
import type { Picture } from "./picture.ts";
import type { BenchRecorder, Recorded } from "./record.ts";

/** One setting, and where its results go. */
export interface BenchPart {
  readonly options: BenchOptions;
  readonly record: BenchRecorder;
}

export interface BenchRun extends BenchPart {
  /** Ctrl-C aborts this signal. No further trial starts afterwards. */
  readonly signal: AbortSignal;
  /** Reports that `done` out of `of` trials have finished, over all cases. */
  progress(done: number, of: number): void;
  /** Prints a line on stderr, for example to explain why a case was skipped. */
  note(line: string | CaseTitle): void;
}

/** How a benchmark runs with `--simulated`. The fields replace those of the live benchmark. */
export interface BenchSimulation extends Pick<Bench, "trials" | "cases" | "sync"> {
  /** A part whose trial fails is passed to `onFailure`, and gets no further trials. */
  run<Part extends BenchPart>(
    run: Omit<BenchRun, "record">,
    parts: readonly Part[],
    onFailure: (part: Part, error: unknown) => void,
  ): Promise<void>;
}

export interface Bench extends BenchDefaults {
  /**
   * Present if the benchmark takes lists of settings. `run` is then called for each setting and round,
   * and adds to its recorder.
   */
  readonly sweep?: {
    readonly chart: LatencyChart;
    /** Returns roughly how long `run` takes with these options. */
    estimateMs(options: BenchOptions): number;
  };
  readonly simulation?: BenchSimulation;
  /** The cases that ignore `--broker`, and start a nats-server with its default configuration. */
  readonly casesOnPlainServer?: readonly string[];
  /** Describes what has been synced to disk when an operation counts as done. */
  readonly sync: string;
  /** Prints the distributions as a table, instead of a line for each. */
  readonly hasTable?: boolean;
  /** Selects the cases whose distribution is drawn above the table. */
  readonly hasHistogram?: (one: Recorded) => boolean;
  run(run: BenchRun): Promise<void>;
  /**
   * Returns a sentence for each given flag that hardly affects what is measured, so that a flat result misleads nobody.
   */
  caveats?(options: BenchOptions): CaseTitle[];
  /** Returns a chart of the results, or null if there is nothing to draw. */
  picture(recorded: readonly Recorded[], translate: BenchTranslate): Picture | null;
}
