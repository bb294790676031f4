/**
 * Measures every setting of a sweep, each with a recorder of its own.
 *
 * One live cluster runs at a time. The trials are divided into rounds, and the settings take turns in each
 * round, so that a busy minute of the host does not favour one of them. Simulated trials do not depend on the
 * host, and all run at once.
 *
 * A setting whose trial fails is reported and gets no further trials. The others are still measured.
 */
import { formatSpan } from "../../src/i18n/format.ts";
import { reasonOf } from "../../src/lib/errors.ts";
import type { BenchOptions } from "./arguments.ts";
import type { Bench, BenchPart, BenchRun } from "./bench.ts";
import type { CaseTitle } from "./label.ts";
import { benchText } from "./messages.ts";
import { BenchRecorder, type Recorded } from "./record.ts";
import { commonFlagsOf, type SettingValues } from "./setting.ts";
import type { FailedSetting } from "./summary.ts";
import { type SweepPlan, valuesOfCombination } from "./sweep-plan.ts";

/** Each round costs a new cluster and its warm-up, so there are only a few. */
const ROUNDS = { min: 2, max: 3 };

/** `options` are those with which the setting would be measured alone. */
interface SweepPart extends BenchPart {
  readonly setting: SettingValues;
}

export const failedSettingText = ({ setting, reason }: FailedSetting): CaseTitle =>
  benchText("sweep.failed", { flags: commonFlagsOf([setting]).join(" "), reason });

export class BenchSweep {
  readonly #bench: Bench;
  readonly #run: Omit<BenchRun, "record">;
  readonly #parts: readonly SweepPart[];
  readonly #failed = new Map<SweepPart, FailedSetting>();

  constructor(bench: Bench, run: Omit<BenchRun, "record">, { combinations }: SweepPlan) {
    const { sweep: _, ...options } = run.options;
    this.#bench = bench;
    this.#run = run;
    this.#parts = combinations.map((combination) => ({
      options: { ...options, ...combination, nodes: [combination.nodes] },
      record: new BenchRecorder(),
      setting: valuesOfCombination(combination),
    }));
  }

  /**
   * The cases so far, each with its setting. A name that does not say the size gets it appended,
   * so that all names differ.
   */
  get recorded(): Recorded[] {
    return this.#parts.flatMap(({ setting, record }) => {
      const size = `, ${setting.nodes} nodes`;
      return record.recorded.map((one) => ({
        ...one,
        name: one.name.includes(size) ? one.name : one.name + size,
        setting,
      }));
    });
  }

  get failed(): FailedSetting[] {
    return [...this.#failed.values()];
  }

  measure(): Promise<void> {
    const simulation = this.#run.options.simulated && this.#bench.simulation;
    return simulation?.run(this.#run, this.#parts, (part, error) => this.#fail(part, error)) ?? this.#takeTurns();
  }

  async #takeTurns(): Promise<void> {
    const { options, signal, progress, note } = this.#run;
    const rounds = trialsOfRounds(options.trials);
    // Every other round runs backwards, which evens out a load that rises or falls steadily.
    const turns = rounds.flatMap((trials, round) =>
      (round % 2 === 0 ? this.#parts : this.#parts.toReversed()).map((part) => ({
        part,
        own: { ...part.options, trials },
      })),
    );
    const estimateMs = turns.reduce((sum, { own }) => sum + (this.#bench.sweep?.estimateMs(own) ?? 0), 0);
    const plan = { count: this.#parts.length, rounds: rounds.length };
    note((language) => benchText("sweep.plan", { ...plan, span: formatSpan(estimateMs, language) })(language));
    const total = this.#parts.length * trialsOfAllCases(options);
    let finished = 0;
    for (const { part, own } of turns) {
      if (signal.aborted) return;
      const onProgress = (done: number, of: number): void =>
        progress(finished + Math.floor((trialsOfAllCases(own) * done) / of), total);
      if (!this.#failed.has(part))
        await this.#bench
          .run({ ...this.#run, options: own, record: part.record, progress: onProgress })
          .catch((error: unknown) => this.#fail(part, error));
      finished += trialsOfAllCases(own);
    }
  }

  /** An error after an interruption comes from the abandoned trial, and is ignored. */
  #fail(part: SweepPart, error: unknown): void {
    if (this.#run.signal.aborted) return;
    const failure = { setting: part.setting, reason: reasonOf(error) };
    this.#failed.set(part, failure);
    this.#run.note(failedSettingText(failure));
  }
}

const trialsOfAllCases = ({ trials, cases }: BenchOptions): number => trials * Math.max(1, cases.length);

/** Returns the number of trials in each round. */
function trialsOfRounds(trials: number): number[] {
  const rounds = Math.min(trials, trials < 2 * ROUNDS.max ? ROUNDS.min : ROUNDS.max);
  return Array.from({ length: rounds }, (_, round) => Math.ceil((trials - round) / rounds));
}
