/**
 * Runs `npm run bench -- NAME [options]`. The exit code is 0 after a complete or interrupted run, 2 for an invalid
 * command line, and 1 for any other failure. The results so far are printed even after a failure.
 */
import { loadavg } from "node:os";
import type { Language } from "../../src/i18n/language.ts";
import { type BenchRequest, BenchUsageError, type Parsed, parse } from "./arguments.ts";
import type { Bench, BenchRun } from "./bench.ts";
import { benchTranslatorFor } from "./messages.ts";
import { ProgressLine, type ProgressStream } from "./progress.ts";
import { BenchRecorder } from "./record.ts";
import { type BenchOutput, benchSummaryOf, print, printComparison, readEarlier, writeFiles } from "./report.ts";
import { FORMAT, type ResultFile } from "./result-file.ts";
import { type BenchSummary, machineInfo } from "./summary.ts";

export interface BenchEnvironment {
  readonly args: readonly string[];
  readonly stdout: { write(text: string): unknown };
  readonly stderr: ProgressStream;
  readonly language: Language;
  readonly benches: Readonly<Record<string, Bench>>;
  /** The first Ctrl-C aborts this signal. */
  readonly signal: AbortSignal;
  /** Runs the same command in a process that profiles its threads, and returns its exit code. */
  readonly profile: (wanted: BenchRequest) => number;
  /** Called before any thread or process is started. */
  readonly prepare: (wanted: BenchRequest) => void;
}

export async function runBenchCommand(environment: BenchEnvironment): Promise<number> {
  const parsed = parseOrReport(environment);
  if (parsed === null) return 2;
  const translate = benchTranslatorFor(parsed.language);
  if (parsed.help) {
    environment.stdout.write(translate("help"));
    return 0;
  }
  const bench = environment.benches[parsed.name];
  if (bench === undefined) throw new Error(`no benchmark ${parsed.name}`);
  if (parsed.cpuProf !== null) return environment.profile(parsed);
  environment.prepare(parsed);
  return measureAndReport(environment, parsed, bench, (summary) =>
    environment.stdout.write(`${JSON.stringify(summary)}\n`),
  );
}

type RunEnvironment = Pick<BenchEnvironment, "stdout" | "stderr" | "signal">;

/** These variables configure the user's own cluster. Without them here, no thread or child process can inherit them. */
function clearClusterVariables(): void {
  for (const name of Object.keys(process.env)) if (/^(GRAFT|NATS)_/i.test(name)) delete process.env[name];
}

/** Runs one benchmark, for `graft bench` too, and returns the exit code. With `--json`, the results go to `emit`. */
export async function measureAndReport(
  environment: RunEnvironment,
  parsed: BenchRequest,
  bench: Bench,
  emit: (summary: BenchSummary) => void,
): Promise<number> {
  const translate = benchTranslatorFor(parsed.language);
  const output: BenchOutput = { out: environment.stdout, err: environment.stderr, translate };
  const earlier = parsed.against === null ? null : readEarlier(output, parsed.against, parsed.name);
  if (parsed.against !== null && earlier === null) return 2;
  clearClusterVariables();
  const { result, error } = await measure(environment, parsed, bench);
  if (parsed.json) emit(benchSummaryOf(result));
  else print(output, result, bench);
  // With `--json`, stdout holds only the JSON line, so the comparison goes to stderr.
  const comparing = parsed.json ? { ...output, out: environment.stderr } : output;
  if (parsed.against !== null && earlier !== null) printComparison(comparing, parsed.against, result, earlier, bench);
  // An empty result must not overwrite the files of an earlier run.
  const isWritten =
    parsed.out === null || result.cases.length === 0 || (await writeFiles(output, parsed.out, result, bench));
  if (error !== null) throw error;
  return isWritten ? 0 : 1;
}

function parseOrReport({ args, benches, language, stderr }: BenchEnvironment): Parsed | null {
  try {
    return parse(args, benches, language);
  } catch (error) {
    if (!(error instanceof BenchUsageError)) throw error;
    stderr.write(`${error.describe(benchTranslatorFor(requestedLanguage(args, language)))}\n`);
    return null;
  }
}

/** Finds `--lang` even in a command line that cannot be parsed. */
function requestedLanguage(args: readonly string[], language: Language): Language {
  const text = args.join(" ");
  return /--lang[= ]zh\b/.test(text) ? "zh" : /--lang[= ]en\b/.test(text) ? "en" : language;
}

/** An error ends the run, but the results measured before it are kept. */
async function measure(
  { signal, stderr }: RunEnvironment,
  { name, options, language }: BenchRequest,
  bench: Bench,
): Promise<{ result: ResultFile; error: unknown }> {
  const record = new BenchRecorder();
  const progress = new ProgressLine(stderr, benchTranslatorFor(language)("measuring"));
  progress.begin();
  const loadBefore = loadavg()[0] ?? 0;
  let error: unknown = null;
  const note: BenchRun["note"] = (line) => {
    progress.clear();
    stderr.write(`${typeof line === "string" ? line : line(language)}\n`);
  };
  try {
    await bench.run({ options, record, signal, note, progress: (done, of) => progress.show(done, of) });
  } catch (caught) {
    // An error after an interruption comes from the abandoned trial, and is ignored.
    if (!signal.aborted) error = caught;
  } finally {
    progress.clear();
  }
  const result: ResultFile = {
    format: FORMAT,
    bench: name,
    date: new Date().toISOString(),
    options,
    loadBefore,
    load: loadavg()[0] ?? 0,
    ...machineInfo(),
    sync: bench.sync,
    interrupted: signal.aborted || error !== null,
    cases: record.recorded,
  };
  return { result, error };
}
