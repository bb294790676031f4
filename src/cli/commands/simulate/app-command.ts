/** `graft simulate --app FILE`: runs the seeds of a user's application on all cores, and tells and draws the lowest one that fails. */

import type { ModuleTask } from "../../../../workers/application-tasks.ts";
import { textsOf } from "../../../i18n/messages.ts";
import { printable, printableJson } from "../../../i18n/text-width.ts";
import { SEEDS_MAX } from "../../../lab/simulator/application/options.ts";
import { NOTHING_TRIED, type SeedOutcome, sumOfReports } from "../../../lab/simulator/application/search.ts";
import {
  applicationTranslator,
  type FailedSeed,
  failureStory,
  toldEvents,
} from "../../../lab/simulator/application/story.ts";
import { simulationPool } from "../../../lab/simulator/search/pool.ts";
import { reasonOf } from "../../../lib/errors.ts";
import { fileName, optionalFlag, required } from "../../args/arguments.ts";
import { valueFlag } from "../../args/flags.ts";
import type { CommandRequest, ExitCode } from "../../command.ts";
import { defineCommand } from "../../define-command.ts";
import { ProgressBar } from "../../terminal/progress-bar.ts";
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
  const { report, failed, cause, nextSeed, seedsLeft } = found;
  const failure = failed && (await reportFailedSeed(request, environment, failed, cause));
  if (json) stdout.write(`${printableJson({ ...report, failure })}\n`);
  if (failure !== null) return 1;
  if (!json) stdout.write(`${translate("passed", report)}\n`);
  if (seedsLeft === 0) return 0;
  stderr.write(`${request.translate("simulate.stopped", { options: `--seed ${nextSeed} --seeds ${seedsLeft}` })}\n`);
  return 130;
}

/** Takes the outcomes in the order of the seeds, so that the result does not depend on the number of threads. */
async function search(
  { settings, language, json, stdout, stderr }: Request,
  { cores, nowMs, isStopped }: Environment,
): Promise<SeedOutcome & { readonly nextSeed: number; readonly seedsLeft: number }> {
  const threads = Math.min(settings.threads ?? cores, settings.range.seeds ?? SEEDS_MAX);
  const pool = simulationPool<object, never>(threads);
  const progress = new ProgressBar(stderr, nowMs);
  for (const { stdout: printed } of pool.threads) {
    printed.unpipe().setEncoding("utf8");
    printed.on("data", () => progress.clear());
    printed.on("data", (output: string) => (json ? stderr : stdout).write(output)).resume();
  }
  try {
    const { seed: first, seeds }: Required<ModuleTask["range"]> = await pool.run(settings, { name: "seedsOfModule" });
    const running: Promise<SeedOutcome | string>[] = [];
    let sum: SeedOutcome = { report: NOTHING_TRIED, failed: null };
    for (let started = 0; sum.failed === null && !isStopped?.(); ) {
      while (started < seeds && running.length < 4 * threads) {
        const seed = first + started++;
        const task = pool.run({ ...settings, seed }, { name: "trySeedOfModule" });
        running.push(task.catch((error: unknown) => endedThread(seed, error)));
      }
      progress.showText(applicationTranslator(language)("progress"), `${sum.report.seeds}/${seeds}`);
      const outcome = await running.shift();
      if (outcome === undefined) break;
      if (typeof outcome === "string") throw new Error(outcome);
      sum = { ...outcome, report: sumOfReports(sum.report, outcome.report) };
    }
    return { ...sum, nextSeed: first + sum.report.seeds, seedsLeft: seeds - sum.report.seeds };
  } finally {
    progress.clear();
    await pool.destroy();
  }
}

/** An endless loop or a lack of memory can end a thread in the middle of a seed. */
const endedThread = (seed: number, error: unknown): SeedOutcome => ({
  report: { ...NOTHING_TRIED, seeds: 1 },
  failed: { seed, reason: "error", who: "thread", error: reasonOf(error), events: [] },
});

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
