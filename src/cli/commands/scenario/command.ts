/**
 * `--scenario FILE`: plays scenarios on the simulator or on a live cluster, and reports each result.
 *
 * All files are parsed and checked against the backend before the first one is played. The exit code is 0 if every
 * scenario passed, and 1 if one failed or no cluster could be started. It is 2 if a file or an option is invalid, in
 * which case nothing was played. Warnings do not change it.
 */

import { writeFile } from "node:fs/promises";
import { resolve } from "node:path";
import { failureExitCode, failureMessage } from "../../../i18n/error-message.ts";
import type { Translate } from "../../../i18n/messages.ts";
import { printable, printableJson, shortenText } from "../../../i18n/text-width.ts";
import { unreadableClause } from "../../../i18n/unreadable-clause.ts";
import { SEED_MAX } from "../../../lab/console/prompt-command.ts";
import { failureText, parseProblemText, warningText } from "../../../lab/console/scenario-text.ts";
import { ParseError } from "../../../lab/scenario/language/cursor.ts";
import { parseScenario } from "../../../lab/scenario/language/parse.ts";
import type { Scenario, Statement } from "../../../lab/scenario/language/syntax.ts";
import { unfitFor } from "../../../lab/scenario/play.ts";
import type { ScenarioResult } from "../../../lab/scenario/result.ts";
import { type ErrorCode, isGraftError, reasonOf } from "../../../lib/errors.ts";
import { readCommentedFile } from "../../../lib/platform/text-file.ts";
import { fileName, optionalFlag, wholeNumber } from "../../args/arguments.ts";
import { PROGRAM, sharedFlags, valueFlag } from "../../args/flags.ts";
import { NATS_FLAGS } from "../../args/nats-flags.ts";
import { UsageError } from "../../args/usage.ts";
import type { CommandEnvironment } from "../../environment.ts";
import type { CliCommand, CommandRequest, ExitCode } from "../../framework/command.ts";
import { defineCommand, type TypedCommand } from "../../framework/define-command.ts";
import { exitWith, thisProcess } from "../../framework/this-process.ts";
import { type ClusterServers, natsSourceOf } from "../cluster/arguments.ts";
import { SIMULATE_PROGRAM, simulatorBeside } from "../simulate/program.ts";
import type { ReplayCollector } from "./replays.ts";

export type BackendVerdict = ScenarioResult & { readonly seed: number } & (
    | { readonly simulatedMs: number; readonly traceHash: string }
    | { readonly elapsedMs: number }
  );

export interface ScenarioCommandEnvironment extends CommandEnvironment {
  readonly readFile: (path: string) => Promise<string>;
  readonly writeFile: (path: string, text: string) => Promise<void>;
  readonly backend: "simulator" | "live";
  readonly play: (
    scenario: Scenario,
    options: ClusterServers & {
      readonly seed: number;
      readonly onLine?: (line: string) => void;
      readonly onStatement?: (statement: Statement, atMs: number) => void;
      readonly onLongSearch?: (key: string) => void;
    },
  ) => Promise<BackendVerdict>;
}

interface ScenarioSettings extends ClusterServers {
  readonly files: readonly string[];
  /** Null leaves the seed to each scenario. */
  readonly seed: number | null;
  readonly trace: string | null;
  readonly html: string | null;
}

const DEFAULT_SEED = 1;

type Run = CommandRequest<ScenarioSettings>;

interface ScenarioFile {
  readonly file: string;
  readonly text: string;
  readonly scenario: Scenario;
}

/** A file cannot be read, written or parsed. `message` is already translated for the user. */
class UnusableFileError extends Error {}

export function scenarioCommand(
  backend: ScenarioCommandEnvironment["backend"],
): CliCommand<ScenarioSettings, ScenarioCommandEnvironment> {
  const isLive = backend === "live";
  return defineCommand<ScenarioSettings, ScenarioCommandEnvironment>({
    name: isLive ? PROGRAM : SIMULATE_PROGRAM,
    mode: "--scenario FILE [--scenario FILE ...]",
    intro: isLive ? "scenario.introLive" : "scenario.intro",
    flags: [
      ...sharedFlags("scenario"),
      valueFlag("seed", "N", null, { help: isLive ? "scenario.seedLive" : "scenario.seed" }),
      ...(isLive
        ? [...sharedFlags("nats", "broker"), ...NATS_FLAGS]
        : [
            valueFlag("trace", "FILE"),
            valueFlag("html", "FILE", null, { help: "scenario.html", allowed: "allowed.trace" }),
          ]),
    ],
    flagHelp: { scenario: "scenario.file", json: "scenario.json" },
    examples: [["--scenario failover.scenario --seed 7", "scenario.example"]],
    exit: isLive ? "scenario.exitLive" : "scenario.exit",
    namesStrayOperand: true,
    misuseLine: (message) => errorJson("INVALID_OPTION", message),
    settingsOf,
    perform: (run, settings, environment) => readAndPlay(environment, { ...run, settings }),
    processEnvironment: async () => ({
      ...thisProcess,
      backend,
      readFile: async (path) => readCommentedFile("--scenario", path),
      writeFile: (path, text) => writeFile(path, text),
      play: await loadPlayer(backend),
    }),
  });
}

async function loadPlayer(backend: ScenarioCommandEnvironment["backend"]): Promise<ScenarioCommandEnvironment["play"]> {
  if (backend === "simulator") return (await import("../../../lab/simulator/scenario/backend.ts")).simulateScenario;
  // Exiting is enough to clean up, because the broker and the data folder have exit handlers of their own.
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) thisProcess.onSignal(signal, () => void exitWith(130));
  return (await import("../../../lab/scenario/live/backend.ts")).playLive;
}

function settingsOf({ given, env, every }: TypedCommand): ScenarioSettings {
  const files = every("scenario");
  const trace = optionalFlag(given, "trace", fileName);
  if (trace !== null && files.length > 1) throw new UsageError({ type: "traceOfMany" });
  const html = optionalFlag(given, "html", fileName);
  const seed = optionalFlag(given, "seed", wholeNumber(0, SEED_MAX));
  return { ...natsSourceOf(given, env), files, seed, trace, html };
}

const errorJson = (code: ErrorCode, message: string): string => `${printableJson({ error: { code, message } })}\n`;

function printError({ json, stdout, stderr }: Run, code: ErrorCode, message: string): void {
  if (json) stdout.write(errorJson(code, message));
  stderr.write(`${message}\n`);
}

async function readAndPlay(environment: ScenarioCommandEnvironment, run: Run): Promise<ExitCode> {
  const { language, translate, settings } = run;
  try {
    const scenarioFiles: ScenarioFile[] = [];
    for (const file of settings.files) scenarioFiles.push(await readScenario(environment, translate, file));
    refuseOverwrite(run);
    return await playAll(environment, run, scenarioFiles);
  } catch (error) {
    if (error instanceof UnusableFileError) {
      printError(run, "INVALID_OPTION", error.message);
      return 2;
    }
    // The cluster could not be started, for example because the broker is missing or the disk is full.
    if (!isGraftError(error)) throw error;
    printError(run, error.code, failureMessage(language, error));
    return failureExitCode(error);
  }
}

async function readScenario(
  { readFile, backend }: ScenarioCommandEnvironment,
  translate: Translate,
  file: string,
): Promise<ScenarioFile> {
  const text = await readFile(file).catch((error: unknown) => {
    throw new UnusableFileError(
      translate("scenario.unreadable", {
        file: printable(file),
        reason: printable(unreadableClause(translate, error)),
      }),
    );
  });
  try {
    const scenario = parseScenario(text);
    const unfit = unfitFor(backend, scenario);
    if (unfit === null) return { file, text, scenario };
    const where = { file: printable(file), line: unfit.line, text: shortenText(printable(unfit.text), 300) };
    throw new UnusableFileError(translate("scenario.unfit", where));
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    throw new UnusableFileError(parseProblemText(translate, printable(file), error.problem));
  }
}

function refuseOverwrite({ settings: { files, trace, html }, translate }: Run): void {
  if (html !== null && [...files, trace].some((other) => other !== null && resolve(other) === resolve(html)))
    throw new UnusableFileError(translate("scenario.overwrites", { file: printable(html) }));
}

async function save(
  { writeFile }: ScenarioCommandEnvironment,
  { translate }: Run,
  file: string,
  text: string,
): Promise<void> {
  await writeFile(file, text).catch((error: unknown) => {
    throw new UnusableFileError(
      translate("scenario.unwritable", { file: printable(file), reason: printable(reasonOf(error)) }),
    );
  });
}

async function openCollector({ language, stderr }: Run): Promise<ReplayCollector> {
  const replays = await import("./replays.ts");
  return new replays.ReplayCollector(language, (message) => stderr.write(`${printable(message)}\n`));
}

const seedOf = ({ cluster }: Scenario, { seed }: ScenarioSettings): number => seed ?? cluster.seed ?? DEFAULT_SEED;

async function playAll(
  environment: ScenarioCommandEnvironment,
  run: Run,
  scenarioFiles: readonly ScenarioFile[],
): Promise<0 | 1> {
  const { json, settings, translate, stdout } = run;
  const { html } = settings;
  const collector = html === null ? null : await openCollector(run);
  let failures = 0;
  for (const scenarioFile of scenarioFiles)
    if (!(await playOne(environment, run, scenarioFile, collector))) failures += 1;
  if (html !== null && collector !== null) await save(environment, run, html, collector.html());
  // Scenarios that pin different seeds have no seed in common.
  const [seed, ...otherSeeds] = new Set(scenarioFiles.map(({ scenario }) => seedOf(scenario, settings)));
  const summary = { scenarios: scenarioFiles.length, failures, seed: otherSeeds.length === 0 ? seed : null };
  if (json) stdout.write(`${printableJson(html === null ? summary : { ...summary, html })}\n`);
  else if (html !== null) stdout.write(`${translate("scenario.wroteHtml", { file: printable(html) })}\n`);
  return failures === 0 ? 0 : 1;
}

async function playOne(
  environment: ScenarioCommandEnvironment,
  run: Run,
  { file, text, scenario }: ScenarioFile,
  collector: ReplayCollector | null,
): Promise<boolean> {
  const { backend } = environment;
  const { translate, json, settings, stdout, stderr } = run;
  const { trace, nats, broker } = settings;
  const seed = seedOf(scenario, settings);
  const lines: string[] = [];
  const onStatement = (statement: Statement, atMs: number): void => {
    if (stderr.isTTY && !json) stderr.write(`  ${(atMs / 1_000).toFixed(3)} s  ${statement.line}: ${statement.text}\n`);
  };
  const onLine = (line: string): void => void lines.push(line);
  const onLongSearch = (key: string): void =>
    void stderr.write(`${printable(translate("scenario.longSearch", { file, key }))}\n`);
  const options = { nats, broker, seed, onStatement, onLongSearch, ...(trace === null ? {} : { onLine }) };
  const verdict = await (collector?.play(file, text, scenario, options) ?? environment.play(scenario, options));
  if (trace !== null) await save(environment, run, trace, `${lines.join("\n")}\n`);
  const { failure, seed: _, warnings: unchecked, ...measured } = verdict;
  const warnings = unchecked.map((warning) => warningText(translate, file, warning));
  const statements = scenario.statements.length;
  const { leaseMs } = scenario.cluster;
  const lease = leaseMs === 0 ? translate("scenario.withoutLease") : translate("scenario.withLease", { leaseMs });
  const result = { scenario: file, seed, failure, warnings, statements, leaseMs, ...measured };
  if (json) stdout.write(`${printableJson(result)}\n`);
  else if (failure === null) stdout.write(`${passedText(translate, file, { statements, lease }, verdict)}\n`);
  if (!json) for (const warning of warnings) stderr.write(`${translate("scenario.warning", { warning })}\n`);
  const replay = trace === null && backend === "simulator" ? replayText(run, seed, file) : "";
  if (failure !== null) stderr.write(`${failureText(translate, file, failure)}\n  (${lease})\n${replay}`);
  return failure === null;
}

function passedText(
  translate: Translate,
  file: string,
  played: { statements: number; lease: string },
  verdict: BackendVerdict,
): string {
  if ("elapsedMs" in verdict)
    return translate("scenario.passedLive", { file, ...played, seconds: (verdict.elapsedMs / 1_000).toFixed(1) });
  return translate("scenario.passed", { file, ...played, seconds: (verdict.simulatedMs / 1_000).toFixed(1) });
}

const replayText = ({ translate, program }: Run, seed: number, file: string): string =>
  `  ${translate("scenario.replay", { command: `${simulatorBeside(program)} --scenario ${file} --seed ${seed} --trace trace.txt` })}\n`;
