/**
 * The interface of a benchmark. A benchmark only measures and records; `command.ts` handles options, progress, output
 * and comparison. Between trials a benchmark checks `signal`, and cleans up if it is aborted.
 */
import type { BenchDefaults, BenchOptions } from "./arguments.ts";
import type { CaseTitle } from "./label.ts";
import type { Picture } from "./picture.ts";
import type { BenchRecorder, Recorded } from "./record.ts";

export interface BenchRun {
  readonly options: BenchOptions;
  readonly record: BenchRecorder;
  /** Ctrl-C aborts this signal. No further trial starts afterwards. */
  readonly signal: AbortSignal;
  /** Reports that `done` out of `of` trials have finished, over all cases. */
  progress(done: number, of: number): void;
  /** Prints a line on stderr, for example to explain why a case was skipped. */
  note(line: string | CaseTitle): void;
}

export interface Bench extends BenchDefaults {
  /** Describes what has been synced to disk when an operation counts as done. */
  readonly sync: string;
  /** Prints the distributions as a table, instead of a line for each. */
  readonly hasTable?: boolean;
  /** Selects the cases whose distribution is drawn above the table. */
  readonly hasHistogram?: (one: Recorded) => boolean;
  run(run: BenchRun): Promise<void>;
  /** Returns a chart of the results, or null if there is nothing to draw. */
  picture(recorded: readonly Recorded[]): Picture | null;
}
