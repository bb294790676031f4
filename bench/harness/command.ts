/**
 * What `graft bench` and `npm run bench` share: their syntax, and the run of one benchmark from its options to its
 * output. The results so far are printed even after an interruption or a failure.
 */

import { loadavg } from "node:os";
import type { CommandEnvironment } from "../../src/cli/environment.ts";
import type { ExitCode } from "../../src/cli/framework/command.ts";
import type { CommandDefinition, CommandRun } from "../../src/cli/framework/define-command.ts";
import type { BENCH_EN } from "../../src/i18n/en/bench.ts";
import { tuneGarbageCollection } from "../../src/lab/cluster/memory.ts";
import { wrapReport } from "../../src/lab/console/wrap.ts";
import { type BenchRequest, benchRequestOf } from "./arguments.ts";
import type { Bench, BenchRun } from "./bench.ts";
import { checkVerdicts, type RowCheck } from "./check.ts";
import { comparedSummaryOf, comparisonText } from "./comparison-report.ts";
import { OWNERS } from "./flags.ts";
import { benchText, benchTranslatorFor } from "./messages.ts";
import { ProgressLine } from "./progress.ts";
import { BenchRecorder } from "./record.ts";
import {
  type BenchOutput,
  benchSummaryOf,
  caveatLines,
  checkOutFolder,
  print,
  readEarlier,
  writeFiles,
} from "./report.ts";
import { FORMAT, type ResultFile } from "./result-file.ts";
import { type BenchSummary, machineInfo } from "./summary.ts";
import { BenchSweep } from "./sweep.ts";
import { timingAdvice } from "./timing-advice.ts";

/** The name of a benchmark, which has a line in the help. */
export type BenchName<Key = keyof typeof BENCH_EN> = Key extends `about.${infer Name}` ? Name : never;
export type Benches = Readonly<Partial<Record<BenchName, Bench>>>;

export interface BenchTask extends BenchRequest, RowCheck {
  readonly bench: Bench;
}

type BenchSyntax = Required<
  Pick<CommandDefinition<BenchTask, CommandEnvironment>, "subcommands" | "flagHelp" | "takenBy" | "settingsOf">
>;

/**
 * Returns the parts of a command's definition that follow from its benchmarks. `others` are only listed in the help.
 */
export function benchSyntax(benches: Benches, others: readonly BenchName[] = []): BenchSyntax {
  const names = Object.keys(benches) as BenchName[];
  return {
    subcommands: [...names, ...others].map((name) => ({ name, synopsis: name, help: benchText(`about.${name}`) })),
    flagHelp: {
      "election-timeout": benchText("help.election-timeout"),
      heartbeat: benchText("help.heartbeat"),
      lang: benchText("help.lang"),
      lease: benchText("help.lease"),
      pause: benchText("help.pause"),
      rtt: benchText("help.rtt"),
    },
    takenBy: { ...OWNERS, case: names.filter((name) => benches[name]?.cases.length !== 0) },
    settingsOf({ command, operands, given, every, badArguments }) {
      const bench = benches[command as BenchName];
      if (bench === undefined || operands.length > 0) throw badArguments();
      return { ...benchRequestOf(command, bench, given.typed), bench, failIfWorse: every("fail-if-worse") };
    },
  };
}

/** These variables configure the user's own cluster. Without them here, no thread or child process can inherit them. */
function clearClusterVariables(): void {
  for (const name of Object.keys(process.env)) if (/^(GRAFT|NATS)_/i.test(name)) delete process.env[name];
}

/** Runs one benchmark until it ends or `signal` is aborted. With `--json`, the results go to `emit`. */
export async function measureAndReport(
  run: CommandRun,
  task: BenchTask,
  signal: AbortSignal,
  emit: (summary: BenchSummary) => void,
): Promise<ExitCode> {
  const { name, options, bench, against, out } = task;
  const output: BenchOutput = { out: run.stdout, err: run.stderr, translate: benchTranslatorFor(run.language) };
  const earlier = against === null ? null : readEarlier(output, against, name);
  if (against !== null && earlier === null) return 2;
  if (out !== null && !checkOutFolder(output, out, name)) return 1;
  // With `--json`, stdout holds only the JSON line, so the caveats, the comparison and the advice go to stderr.
  if (run.json) for (const line of caveatLines(output.translate, options, bench)) run.stderr.write(`${line}\n`);
  clearClusterVariables();
  tuneGarbageCollection(Math.max(...options.nodes));
  const { result, error } = await measure(run, task, signal);
  const hasBaseline = against !== null && earlier !== null;
  if (run.json) emit(hasBaseline ? comparedSummaryOf(against, result, earlier) : benchSummaryOf(result));
  else print(output, result, bench);
  const prose = run.json ? run.stderr : run.stdout;
  if (hasBaseline) prose.write(`${comparisonText(output.translate, against, result, earlier, bench)}\n`);
  const checks = hasBaseline ? checkVerdicts(output.translate, task, result, earlier) : [];
  const hasFailed = result.failed !== undefined || checks.some(({ hasPassed }) => !hasPassed);
  const kept = hasFailed || result.interrupted ? against : null;
  // An empty result must not overwrite the files of an earlier run.
  const isWritten =
    out === null || result.cases.length === 0 || (await writeFiles(output, { folder: out, kept }, result, bench));
  const advice = result.cases.length === 0 ? null : timingAdvice(output.translate, options);
  if (advice !== null) prose.write(`\n${advice}\n`);
  if (error !== null) throw error;
  for (const check of checks) (check.hasPassed ? prose : run.stderr).write(`\n${check.text}\n`);
  return isWritten && !hasFailed ? 0 : 1;
}

/** An error ends the run, but the results measured before it are kept. */
async function measure(
  { stderr, language }: CommandRun,
  { name, options, bench }: BenchTask,
  signal: AbortSignal,
): Promise<{ result: ResultFile; error: unknown }> {
  const record = new BenchRecorder();
  const simulation = options.simulated && bench.simulation;
  const progress = new ProgressLine(stderr, benchTranslatorFor(language));
  progress.begin();
  const loadBefore = loadavg()[0] ?? 0;
  let error: unknown = null;
  const note: BenchRun["note"] = (line) => {
    progress.clear();
    stderr.write(`${typeof line === "string" ? line : wrapReport(line(language))}\n`);
    progress.begin();
  };
  const run: BenchRun = { options, record, signal, note, progress: (done, of) => progress.show(done, of) };
  const sweep = options.sweep && new BenchSweep(bench, run, options.sweep);
  try {
    if (sweep !== undefined) await sweep.measure();
    else if (simulation === undefined) await bench.run(run);
    else
      await simulation.run(run, [run], (_, failure) => {
        throw failure;
      });
  } catch (caught) {
    // An error after an interruption comes from the abandoned trial, and is ignored.
    if (!signal.aborted) error = caught;
  } finally {
    progress.clear();
  }
  const skipped = (options.sweep?.skipped ?? []).map(({ setting, reason }) => ({ setting, reason: reason("en") }));
  const result: ResultFile = {
    format: FORMAT,
    bench: name,
    date: new Date().toISOString(),
    options,
    loadBefore,
    load: loadavg()[0] ?? 0,
    ...machineInfo(),
    sync: (simulation ?? bench).sync,
    interrupted: signal.aborted || error !== null,
    ...(simulation && { simulated: true }),
    ...(sweep !== undefined && sweep.failed.length > 0 && { failed: sweep.failed }),
    ...(skipped.length > 0 && { skipped }),
    cases: (sweep ?? record).recorded,
  };
  return { result, error };
}
