/**
 * `--scenario FILE`: plays scenarios, on whatever stage it is given, and tells how each came out.
 *
 * Law: all files are understood, and found to be such as this stage can play, before one is played. The exit code is 0 only
 * where each came out as it says; 1: one did not, or there is no cluster to play it on; 2: a file or an option was not
 * understood, and nothing was played.
 */

import { failureExitCode, failureMessage } from "../../i18n/error-message.ts";
import type { Environment } from "../../i18n/language.ts";
import { type Say, sayIn } from "../../i18n/messages.ts";
import { clipText, printable } from "../../i18n/text-width.ts";
import { ParseError } from "../../lab/scenario/language/cursor.ts";
import { parseScenario } from "../../lab/scenario/language/parse.ts";
import type { Scenario, Statement } from "../../lab/scenario/language/syntax.ts";
import { type Failure, unfitFor } from "../../lab/scenario/play.ts";
import { type ErrorCode, isGraftError } from "../../lib/errors.ts";
import { unreadableReason } from "../../lib/input/text-file.ts";
import {
  fileName,
  type GivenValues,
  type Invocation,
  optional,
  type Place,
  parseWords,
  placeOf,
  wholeNumber,
} from "../args/arguments.ts";
import { type Flag, PROGRAM, SEED_MAX, sharedFlags, type ValueFlag, valueFlag } from "../args/flags.ts";
import { optionLines } from "../args/help.ts";
import { NATS_FLAGS } from "../args/nats-flags.ts";
import { UsageError, usageMessage } from "../args/usage.ts";
import { VERSION } from "../version.ts";
import { failureText, parseProblemText } from "./scenario-text.ts";

export type ScenarioVerdict = {
  readonly seed: number;
  readonly failure: Failure | null;
} & ({ readonly simulatedMs: number; readonly traceHash: string } | { readonly elapsedMs: number });

export interface ScenarioWorld {
  readonly args: readonly string[];
  readonly env: Environment;
  readonly stdout: { write(text: string): unknown };
  readonly stderr: { write(text: string): unknown; readonly isTTY?: boolean };
  readonly readFile: (path: string) => Promise<string>;
  readonly writeFile: (path: string, text: string) => Promise<void>;
  /** On which the scenarios are played. */
  readonly stage: "simulator" | "live";
  readonly play: (
    scenario: Scenario,
    options: Place & {
      readonly seed: number;
      readonly onLine?: (line: string) => void;
      readonly onStatement?: (statement: Statement, atMs: number) => void;
    },
  ) => Promise<ScenarioVerdict>;
}

interface Wanted extends Place {
  readonly files: readonly string[];
  readonly seed: number;
  readonly trace: string | null;
}

type Run = Extract<Invocation<Wanted>, { type: "run" }>;

interface Story {
  readonly file: string;
  readonly scenario: Scenario;
}

/** A file cannot be used as it is; `message` is for the user. */
class Unusable extends Error {}

const flagsOf = (stage: ScenarioWorld["stage"]): readonly Flag[] => [
  ...sharedFlags("scenario"),
  valueFlag("seed", "N", "1"),
  ...(stage === "live" ? [...sharedFlags("nats", "broker"), ...NATS_FLAGS] : [valueFlag("trace", "FILE")]),
  ...sharedFlags("json", "lang", "help", "version"),
];

/** As they are called to explain themselves. */
const PROGRAMS = { live: `${PROGRAM} --scenario`, simulator: "npm run simulate -- --scenario" } as const;

export async function runScenarioCommand(world: ScenarioWorld): Promise<0 | 1 | 2> {
  const { args, env, stage, stdout } = world;
  const invocation = parseWords(args, env, flagsOf(stage), wantedOf);
  switch (invocation.type) {
    case "help":
      stdout.write(helpText(sayIn(invocation.language), stage));
      return 0;
    case "version":
      stdout.write(`${VERSION}\n`);
      return 0;
    case "misused": {
      const { language, problem, json } = invocation;
      complain(world, json, "INVALID_OPTION", usageMessage(sayIn(language), problem, PROGRAMS[stage]));
      return 2;
    }
    case "run":
      return playStories(world, invocation);
  }
}

function helpText(say: Say, stage: ScenarioWorld["stage"]): string {
  const isLive = stage === "live";
  const own = {
    scenario: "scenario.file",
    seed: isLive ? "scenario.seedLive" : "scenario.seed",
    json: "scenario.json",
  } as const;
  return [
    say(isLive ? "scenario.introLive" : "scenario.intro"),
    "",
    say("scenario.usage", { program: PROGRAMS[stage] }),
    "",
    say("help.options"),
    ...optionLines(say, flagsOf(stage), own),
    "",
    say(isLive ? "scenario.exitLive" : "scenario.exit"),
    "",
  ].join("\n");
}

function wantedOf(given: GivenValues, env: Environment, every: (option: ValueFlag) => readonly string[]): Wanted {
  const files = every("scenario");
  const trace = optional(given, "trace", fileName);
  if (trace !== null && files.length > 1) throw new UsageError({ type: "traceOfMany" });
  const seed = optional(given, "seed", wholeNumber(0, SEED_MAX)) ?? 1;
  return { ...placeOf(given, env), files, seed, trace };
}

function complain({ stdout, stderr }: ScenarioWorld, json: boolean, code: ErrorCode, message: string): void {
  if (json) stdout.write(`${JSON.stringify({ error: { code, message } })}\n`);
  stderr.write(`${message}\n`);
}

async function playStories(world: ScenarioWorld, run: Run): Promise<0 | 1 | 2> {
  const { language, json, settings } = run;
  try {
    const stories: Story[] = [];
    for (const file of settings.files) stories.push({ file, scenario: await storyOf(world, sayIn(language), file) });
    return await playAll(world, run, stories);
  } catch (error) {
    if (error instanceof Unusable) {
      complain(world, json, "INVALID_OPTION", error.message);
      return 2;
    }
    // No broker, no room: there is no cluster to play on.
    if (!isGraftError(error)) throw error;
    complain(world, json, error.code, failureMessage(language, error));
    return failureExitCode(error);
  }
}

async function storyOf({ readFile, stage }: ScenarioWorld, say: Say, file: string): Promise<Scenario> {
  const text = await readFile(file).catch((error: unknown) => {
    throw new Unusable(say("scenario.unreadable", { file: printable(file), reason: shownReasonOf(error) }));
  });
  try {
    const scenario = parseScenario(text);
    const unfit = unfitFor(stage, scenario);
    if (unfit === null) return scenario;
    const where = { file: printable(file), line: unfit.line, text: clipText(printable(unfit.text), 300) };
    throw new Unusable(say("scenario.unfit", where));
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    throw new Unusable(parseProblemText(say, printable(file), error.problem));
  }
}

const shownReasonOf = (error: unknown): string => printable(unreadableReason(error));

async function playAll(world: ScenarioWorld, run: Run, stories: readonly Story[]): Promise<0 | 1> {
  const { json, settings } = run;
  let failures = 0;
  for (const story of stories) if (!(await playOne(world, run, story))) failures += 1;
  if (json) world.stdout.write(`${JSON.stringify({ scenarios: stories.length, failures, seed: settings.seed })}\n`);
  return failures === 0 ? 0 : 1;
}

async function playOne(world: ScenarioWorld, run: Run, { file, scenario }: Story): Promise<boolean> {
  const { stdout, stderr, writeFile, stage } = world;
  const { language, json, settings } = run;
  const { seed, trace, nats, broker } = settings;
  const say = sayIn(language);
  const lines: string[] = [];
  const onStatement = ({ line, text }: Statement, atMs: number): void => {
    if (stderr.isTTY === true && !json) stderr.write(`  ${(atMs / 1_000).toFixed(3)} s  ${line}: ${text}\n`);
  };
  const onLine = (line: string): void => void lines.push(line);
  const verdict = await world.play(scenario, {
    nats,
    broker,
    seed,
    onStatement,
    ...(trace === null ? {} : { onLine }),
  });
  if (trace !== null)
    await writeFile(trace, `${lines.join("\n")}\n`).catch((error: unknown) => {
      throw new Unusable(say("scenario.unwritable", { file: printable(trace), reason: shownReasonOf(error) }));
    });
  const { failure, seed: _, ...measured } = verdict;
  const statements = scenario.statements.length;
  if (json) stdout.write(`${JSON.stringify({ scenario: file, seed, failure, statements, ...measured })}\n`);
  else if (failure === null) stdout.write(`${passedText(say, file, statements, verdict)}\n`);
  const replay = trace === null && stage === "simulator" ? replayText(say, seed, file) : "";
  if (failure !== null) stderr.write(`${failureText(say, file, failure)}\n${replay}`);
  return failure === null;
}

function passedText(say: Say, file: string, statements: number, verdict: ScenarioVerdict): string {
  if ("elapsedMs" in verdict)
    return say("scenario.passedLive", { file, statements, seconds: (verdict.elapsedMs / 1_000).toFixed(1) });
  return say("scenario.passed", { file, statements, seconds: (verdict.simulatedMs / 1_000).toFixed(1) });
}

const replayText = (say: Say, seed: number, file: string): string =>
  `  ${say("scenario.replay", { command: `${PROGRAMS.simulator} ${file} --seed ${seed} --trace trace.txt` })}\n`;
