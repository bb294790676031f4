/** `graft simulate --app FILE`: runs the seeds of a user's application on all cores, and tells and draws the lowest one that fails. */

import type { ModuleTask } from "../../../../workers/application-tasks.ts";
import { printable, printableJson } from "../../../i18n/text-width.ts";
import { FIRST_SEED_MAX, SEEDS_MAX } from "../../../lab/simulator/application/options.ts";
import { NOTHING_TRIED, type SeedOutcome, sumOfReports } from "../../../lab/simulator/application/search.ts";
import {
  applicationTranslator,
  type FailedSeed,
  failureStory,
  toldEvents,
} from "../../../lab/simulator/application/story.ts";
import { simulationPool } from "../../../lab/simulator/search/pool.ts";
import { reasonOf } from "../../../lib/errors.ts";
import {
  describeSimulatorMisuse,
  SIMULATE_FLAGS,
  SIMULATE_PROGRAM,
  simulatorParser,
  wholeNumberOption,
} from "../../args/simulate-arguments.ts";
import type { CliCommand, CommandRequest, ExitCode } from "../../command.ts";
import { ProgressBar } from "../../terminal/progress-bar.ts";
import { CAMPAIGN_COMMAND, type CampaignCommandEnvironment as Environment } from "./command.ts";
import { failurePicture } from "./picture.ts";

interface AppSettings extends ModuleTask {
  readonly threads: number | null;
  readonly picture: string | null;
}

type Request = CommandRequest<AppSettings>;

const TEXT = { type: "string" } as const;
const OPTIONS = { app: TEXT, seeds: TEXT, seed: TEXT, threads: TEXT, picture: TEXT };

export const APP_COMMAND: CliCommand<AppSettings, Environment> = {
  name: SIMULATE_PROGRAM,
  parse: simulatorParser({ options: OPTIONS }, ({ app = "", seed, seeds, threads, picture = null }) => ({
    file: app,
    range: {
      ...(seed !== undefined && { seed: wholeNumberOption("seed", seed, 0, FIRST_SEED_MAX), seeds: 1 }),
      ...(seeds !== undefined && { seeds: wholeNumberOption("seeds", seeds, 1, SEEDS_MAX) }),
    },
    threads: threads === undefined ? null : wholeNumberOption("threads", threads, 1, 256),
    picture,
  })),
  flags: SIMULATE_FLAGS,
  help: ({ language }, program) => applicationTranslator(language)("help", { program }),
  describeMisuse: describeSimulatorMisuse,
  processEnvironment: CAMPAIGN_COMMAND.processEnvironment,
  run,
};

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
    printed.on("data", (text: string) => (json ? stderr : stdout).write(text)).resume();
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
