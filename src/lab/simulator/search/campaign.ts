/**
 * Runs many seeds on all cores. The result depends only on the seeds, not on the number of threads or the order in
 * which they finish. A campaign stops after a seed fails, and reports the lowest failing seed. If its time runs out
 * first, it finishes the seeds that it has started, so the range has no gaps.
 */
import { createHash } from "node:crypto";
import { addedUp } from "../faults/fault-counts.ts";
import { simulationPool } from "./pool.ts";
import { simulate, type Verdict } from "./run.ts";

export interface SeedsTask {
  readonly from: number;
  readonly count: number;
  /** The initial number of voters, or null to let each seed decide. */
  readonly nodes: number | null;
  /** The fault profile. Default: null, which lets each seed decide. */
  readonly profile?: string | null;
}

export interface CampaignOptions extends SeedsTask {
  readonly threads: number;
  /** Called before each task. Once it returns true, no more tasks start. Default: no time limit. */
  readonly isTimeOver?: () => boolean;
  /** Called after each task with the total number of finished seeds and their total simulated time. */
  readonly onProgress: (seeds: number, simulatedMs: number) => void;
}

export interface Campaign {
  readonly firstSeed: number;
  /** The seed at which a following campaign should start. */
  readonly nextSeed: number;
  readonly seeds: number;
  /** The verdict of the lowest failing seed, or null. */
  readonly failed: Verdict | null;
  readonly violations: number;
  readonly simulatedMs: number;
  readonly events: number;
  readonly operations: number;
  /** The longest time that a cluster needed to recover after the faults ended. */
  readonly recoveryMsMax: number;
  readonly faults: Readonly<Record<string, number>>;
  /** The hash of all trace hashes, in seed order. */
  readonly traceHash: string;
}

/** A seed takes about a second. Tasks are small, so that progress shows and Ctrl-C is answered soon. */
const TASK_SEEDS = 2;

/** Runs seeds in this thread, and stops after the first one that fails. */
export async function runSeeds({ from, count, nodes, profile = null }: SeedsTask): Promise<Verdict[]> {
  const verdicts: Verdict[] = [];
  for (let seed = from; seed < from + count; seed++) {
    const verdict = await simulate({ seed, nodes, profile });
    verdicts.push(verdict);
    if (verdict.violations.length > 0) break;
  }
  return verdicts;
}

export async function runCampaign(options: CampaignOptions): Promise<Campaign> {
  const { threads } = options;
  if (threads === 1) return gather(options, runSeeds, 1);
  const pool = simulationPool<SeedsTask, Verdict[]>(threads);
  try {
    return await gather(options, (task) => pool.run(task), threads);
  } finally {
    await pool.destroy();
  }
}

/** Keeps `threads` tasks running until all seeds are done or one has failed. */
async function gather(
  { from, count, nodes, profile = null, isTimeOver = () => false, onProgress }: CampaignOptions,
  run: (task: SeedsTask) => Promise<Verdict[]>,
  threads: number,
): Promise<Campaign> {
  const sum = new Sum(from);
  let next = from;
  let isOver = false;
  let seeds = 0;
  let simulatedMs = 0;
  const work = async (): Promise<void> => {
    while (!isOver && next < from + count && !isTimeOver()) {
      const task = { from: next, count: Math.min(TASK_SEEDS, from + count - next), nodes, profile };
      next += task.count;
      const done = await run(task);
      sum.add(task, done);
      isOver ||= done.some(({ violations }) => violations.length > 0);
      seeds += done.length;
      for (const verdict of done) simulatedMs += verdict.simulatedMs;
      onProgress(seeds, simulatedMs);
    }
  };
  await Promise.all(Array.from({ length: threads }, work));
  return sum.campaign(next);
}

/** Adds up verdicts in seed order. Only verdicts that arrive out of order are buffered. */
class Sum {
  readonly #from: number;
  #next: number;
  readonly #waiting = new Map<number, { readonly count: number; readonly verdicts: readonly Verdict[] }>();
  readonly #hash = createHash("sha256");
  #faults: Readonly<Record<string, number>> = {};
  #failed: Verdict | null = null;
  #seeds = 0;
  #violations = 0;
  #simulatedMs = 0;
  #events = 0;
  #operations = 0;
  #recoveryMsMax = 0;

  constructor(from: number) {
    this.#from = from;
    this.#next = from;
  }

  add({ from, count }: SeedsTask, verdicts: readonly Verdict[]): void {
    this.#waiting.set(from, { count, verdicts });
    for (;;) {
      const task = this.#waiting.get(this.#next);
      if (task === undefined) return;
      this.#waiting.delete(this.#next);
      this.#next += task.count;
      for (const verdict of task.verdicts) this.#count(verdict);
    }
  }

  /** `next` is the first seed that was not started. */
  campaign(next: number): Campaign {
    const failed = this.#failed;
    return {
      firstSeed: this.#from,
      nextSeed: failed === null ? next : failed.seed + 1,
      seeds: this.#seeds,
      failed,
      violations: this.#violations,
      simulatedMs: this.#simulatedMs,
      events: this.#events,
      operations: this.#operations,
      recoveryMsMax: this.#recoveryMsMax,
      faults: this.#faults,
      traceHash: this.#hash.digest("hex").slice(0, 32),
    };
  }

  /** Seeds after a failure are ignored, because whether they ran depends on thread timing. */
  #count(verdict: Verdict): void {
    if (this.#failed !== null) return;
    const { seed, violations, traceHash, faults } = verdict;
    this.#hash.update(`${seed} ${traceHash}\n`);
    if (violations.length > 0) this.#failed = verdict;
    this.#seeds += 1;
    this.#violations += violations.length;
    this.#simulatedMs += verdict.simulatedMs;
    this.#events += verdict.events;
    this.#operations += verdict.operations;
    this.#recoveryMsMax = Math.max(this.#recoveryMsMax, verdict.recoveryMs);
    this.#faults = addedUp([this.#faults, faults]);
  }
}
