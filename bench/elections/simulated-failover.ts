/**
 * `failover --simulated`: runs the trials in batches on all cores. The number of a batch is its seed, and the batches
 * are recorded in order, so the results do not depend on the host.
 */
import { once } from "node:events";
import { availableParallelism } from "node:os";
import { formatSpan } from "../../src/i18n/format.ts";
import type { FailoversTask } from "../../src/lab/timing/simulated-failovers.ts";
import type { Trial } from "../../src/lab/timing/trial.ts";
import { sizeOf } from "../harness/arguments.ts";
import type { BenchPart, BenchRun, BenchSimulation } from "../harness/bench.ts";
import { benchText } from "../harness/messages.ts";
import { settingValuesOf, withDefaults } from "../harness/setting.ts";
import { recordFailover, recordPhases } from "./failover-record.ts";

/**
 * The other cases measure processes, a real nats-server or how the NATS client reconnects, which the
 * simulator only imitates.
 */
const CASES = {
  crash: { failure: "crash" },
  pause: { failure: "pause" },
  "cut-out": { failure: "cut-out" },
  "cut-in": { failure: "cut-in" },
  "nats-lost": { failure: "nats-lost" },
  "site-loss": { failure: "site-loss" },
  "pause-idle": { failure: "pause", isIdle: true },
} satisfies Record<string, Pick<FailoversTask, "failure" | "isIdle">>;
type CaseName = keyof typeof CASES;
const CASE_NAMES = Object.keys(CASES) as CaseName[];
const BATCH_TRIALS = 25;
/** The rough CPU time that a thread needs to start and warm up, and that one trial takes for each node. */
const COST_MS = { thread: 3000, trialPerNode: 5 };

interface Batch<Part> {
  readonly part: Part;
  readonly name: CaseName;
  readonly task: FailoversTask;
}

export const simulatedFailover: BenchSimulation = {
  trials: 200,
  cases: CASE_NAMES,
  sync: "a simulated sync takes 0.1 to 2 ms",
  run: simulate,
};

async function simulate<Part extends BenchPart>(
  run: Omit<BenchRun, "record">,
  parts: readonly Part[],
  onFailure: (part: Part, error: unknown) => void,
): Promise<void> {
  const { options, signal, progress, note } = run;
  const total = parts.length * options.cases.length * options.trials;
  const threads = Math.min(availableParallelism(), Math.ceil(total / BATCH_TRIALS));
  const meanSize = parts.reduce((sum, part) => sum + sizeOf(part.options), 0) / parts.length;
  const estimateMs = COST_MS.thread + (total * meanSize * COST_MS.trialPerNode) / threads;
  note((language) =>
    benchText("simulated.plan", { count: total, threads, span: formatSpan(estimateMs, language) })(language),
  );

  const { simulationPool } = await import("../../src/lab/simulator/search/pool.ts");
  const pool = simulationPool<FailoversTask, Trial[]>(threads);
  const stopped = (signal.aborted ? Promise.resolve() : once(signal, "abort")).then(() => []);
  const running: (Batch<Part> & { readonly trials: Promise<Trial[]> })[] = [];
  const failed = new Set<Part>();
  let done = 0;
  const recordOldest = async (): Promise<void> => {
    const oldest = running.shift();
    if (oldest === undefined || failed.has(oldest.part)) return;
    const { part, name } = oldest;
    const trials = await Promise.race([oldest.trials, stopped]).catch((error: unknown) => {
      failed.add(part);
      onFailure(part, error);
      return [];
    });
    const title = benchText(`failover.${name}`);
    for (const trial of trials) {
      recordFailover(part, title, trial);
      recordPhases(part, title, trial);
    }
    done += trials.length;
    progress(done, total);
  };
  try {
    for (const batch of batchesOf(parts, options.trials)) {
      if (signal.aborted) break;
      if (failed.has(batch.part)) continue;
      const trials = pool.run(batch.task, { name: "simulateFailovers" });
      // `recordOldest` reports a failure when the batch's turn comes.
      trials.catch(() => undefined);
      // With twice as many batches as threads, no thread waits for the oldest batch.
      if (running.push({ ...batch, trials }) > 2 * threads) await recordOldest();
    }
    while (running.length > 0) await recordOldest();
  } finally {
    await pool.destroy();
  }
}

/** The settings take turns, so that all of them have samples after an interruption. */
function* batchesOf<Part extends BenchPart>(parts: readonly Part[], trialsEach: number): Generator<Batch<Part>> {
  for (let begun = 0; begun < trialsEach; begun += BATCH_TRIALS)
    for (const part of parts) {
      const { options } = part;
      const values = withDefaults(settingValuesOf(sizeOf(options), options.setting));
      const cluster = { nodes: values.nodes, setting: values, conditions: values };
      const batch = { trials: Math.min(BATCH_TRIALS, trialsEach - begun), seed: 1 + begun / BATCH_TRIALS };
      for (const name of CASE_NAMES)
        if (options.cases.includes(name)) yield { part, name, task: { ...cluster, ...batch, ...CASES[name] } };
    }
}
