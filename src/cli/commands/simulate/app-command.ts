/**
 * `graft simulate --app FILE`: runs the seeds of a user's application on all cores, and tells and draws
 * the lowest one that fails.
 */

import type { ModuleOutcome, ModuleTask } from "../../../../workers/application-tasks.ts";
import { textsOf } from "../../../i18n/messages.ts";
import { printable, printableJson } from "../../../i18n/text-width.ts";
import { SEEDS_MAX } from "../../../lab/simulator/application/options.ts";
import { firstLines, passLines, reportOfTally } from "../../../lab/simulator/application/report.ts";
import {
  applicationTranslator,
  type FailedSeed,
  failureStory,
  toldEvents,
} from "../../../lab/simulator/application/story.ts";
import { addToTally, emptyTally } from "../../../lab/simulator/application/tally.ts";
import { reasonOf } from "../../../lib/errors.ts";
import { fileName, optionalFlag, required } from "../../args/arguments.ts";
import { valueFlag } from "../../args/flags.ts";
import type { CommandRequest, ExitCode } from "../../framework/command.ts";
import { defineCommand } from "../../framework/define-command.ts";
import { ProgressBar } from "../../terminal/progress-bar.ts";
import { openAppRunner } from "./app-runner.ts";
import { CAMPAIGN_COMMAND, type CampaignCommandEnvironment as Environment } from "./command.ts";
import { optionalNumber, requiredNumber, SEED_FLAG, SEEDS_FLAG, THREADS_FLAG } from "./flags.ts";
import { failurePicture } from "./picture.ts";
import { SIMULATE_PROGRAM } from "./program.ts";

interface AppSettings extends ModuleTask {
  readonly threads: number | null;
  readonly picture: string | null;
}

type Request = CommandRequest<AppSettings>;

const text = textsOf(applicationTranslator);

export const APP_COMMAND = defineCommand<AppSettings, Environment>({
  name: SIMULATE_PROGRAM,
  mode: "--app FILE",
  intro: text("help.intro"),
  flags: [
    valueFlag("app", "FILE", null, { help: text("help.app"), allowed: "simulate.allowed.app" }),
    // The module's own options come before the defaults.
    { ...SEEDS_FLAG, default: null, help: text("help.seeds") },
    { ...SEED_FLAG, default: null, help: text("help.seed") },
    THREADS_FLAG,
    valueFlag("picture", "FILE", null, { help: text("help.picture"), allowed: "allowed.trace" }),
  ],
  flagHelp: { json: "simulate.help.json" },
  examples: [["--app app.mjs --seeds 500", text("help.example")]],
  exit: text("help.exit"),
  namesStrayOperand: true,
  settingsOf: ({ given }) => ({
    file: required(given, "app", fileName),
    range: {
      ...(given.has("seed") && { seed: requiredNumber(given, SEED_FLAG), seeds: 1 }),
      ...(given.has("seeds") && { seeds: requiredNumber(given, SEEDS_FLAG) }),
    },
    threads: optionalNumber(given, THREADS_FLAG),
    picture: optionalFlag(given, "picture", fileName),
  }),
  perform: (request, settings, environment) => run({ ...request, settings }, environment),
  processEnvironment: CAMPAIGN_COMMAND.processEnvironment,
});

async function run(request: Request, environment: Environment): Promise<ExitCode> {
  const { settings, language, json, stdout, stderr } = request;
  const translate = applicationTranslator(language);
  const found = await search(request, environment).catch(reasonOf);
  if (typeof found === "string") {
    stderr.write(`${printable(translate("unusable", { file: settings.file, reason: found }))}\n`);
    return 2;
  }
  const { tally, failed, cause, window = { forMs: 0, faults: [] }, nextSeed, seedsLeft } = found;
  const report = reportOfTally(tally, window, language);
  const failure = failed && (await reportFailedSeed(request, environment, failed, cause));
  // The warnings are about a pass. A failure ends the search before it has reached all work.
  if (json) stdout.write(`${printableJson({ ...report, ...(failure && { warnings: [] }), failure })}\n`);
  if (failure !== null) return 1;
  if (!json) {
    stdout.write(`${passLines(report, language).join("\n")}\n`);
    for (const warning of firstLines(report.warnings, language)) stderr.write(`${translate("warning", { warning })}\n`);
  }
  if (seedsLeft === 0) return 0;
  stderr.write(`${request.translate("simulate.stopped", { options: `--seed ${nextSeed} --seeds ${seedsLeft}` })}\n`);
  return 130;
}

/** Takes the outcomes in the order of the seeds, so that the result does not depend on the number of threads. */
async function search(
  { settings, language, json, stdout, stderr }: Request,
  { cores, nowMs, isStopped }: Environment,
): Promise<ModuleOutcome & { readonly nextSeed: number; readonly seedsLeft: number }> {
  const translate = applicationTranslator(language);
  const threads = Math.min(settings.threads ?? cores, settings.range.seeds ?? SEEDS_MAX);
  const progress = new ProgressBar(stderr, nowMs);
  const print = (output: string): void => {
    progress.clear();
    (json ? stderr : stdout).write(output);
  };
  const runner = await openAppRunner(settings, threads, print, language);
  try {
    const { seed: first, seeds } = runner;
    if (runner.isInMainThread) stderr.write(`${translate("oneThread")}\n`);
    const running: Promise<ModuleOutcome | string>[] = [];
    const sum = emptyTally();
    let latest: ModuleOutcome = { tally: sum, failed: null };
    for (let started = 0; latest.failed === null && !isStopped?.(); ) {
      while (started < seeds && running.length < runner.concurrency) running.push(runner.trySeed(first + started++));
      progress.showText(translate("progress"), `${sum.seeds}/${seeds}`);
      const outcome = await running.shift();
      if (outcome === undefined) break;
      if (typeof outcome === "string") throw new Error(outcome);
      addToTally(sum, outcome.tally);
      latest = outcome;
    }
    return { ...latest, tally: sum, nextSeed: first + sum.seeds, seedsLeft: seeds - sum.seeds };
  } finally {
    progress.clear();
    await runner.close();
  }
}

/** Returns the failure as `--json` prints it. */
async function reportFailedSeed(
  { settings, language, stderr }: Request,
  { writeFile }: Environment,
  failed: FailedSeed,
  stack: unknown,
): Promise<object> {
  const { seed, reason, who, error, events } = failed;
  const translate = applicationTranslator(language);
  const failure = { seed, reason, process: who, error, story: toldEvents(events), picture: null };
  stderr.write(`${failureStory(failed, language, `--seed ${seed}`)}\n`);
  if (stack !== undefined) stderr.write(`\n${printable(error)}\n${stack}\n\n`);
  if (events.length === 0) return failure;
  const path = settings.picture ?? `seed-${seed}.svg`;
  const problem = await writeFile(path, failurePicture(failed, language)).then(() => null, reasonOf);
  stderr.write(
    `${problem === null ? translate("drawn", { path }) : translate("notDrawn", { path, reason: problem })}\n`,
  );
  return problem === null ? { ...failure, picture: path } : failure;
}
