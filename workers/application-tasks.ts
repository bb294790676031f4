/**
 * The tasks of `graft simulate --app`, which run in the threads of the pool. Each thread imports and surveys
 * the user's module itself.
 */
import { pathToFileURL } from "node:url";
import type { FaultWindow } from "../src/lab/simulator/application/options.ts";
import { type SimulateSettings, simulateSettings } from "../src/lab/simulator/application/options.ts";
import { type SeedOutcome, trySeed } from "../src/lab/simulator/application/search.ts";
import { type Survey, surveyApplication } from "../src/lab/simulator/application/survey.ts";
import { checkFunction } from "../src/lib/client/values/arguments.ts";
import { reasonOf } from "../src/lib/errors.ts";
import { textPropertyOf } from "../src/lib/thrown-value.ts";

export interface ModuleTask {
  readonly file: string;
  /** What the command line gives in place of the module's own options. */
  readonly range: { readonly seed?: number; readonly seeds?: number };
}

export interface ModuleOutcome extends SeedOutcome {
  /** What the survey has made of the module's options. */
  readonly window?: FaultWindow;
}

/** A thread serves one command, and so one module. */
let surveyed: Promise<Survey> | undefined;

async function load({ file, range }: ModuleTask): Promise<SimulateSettings> {
  const module = await import(pathToFileURL(file).href);
  // A module that was compiled to CommonJS has its exports one level further down.
  const { default: create, options = create?.options } = module.default?.__esModule ? module.default : module;
  checkFunction("default export", create);
  return { ...simulateSettings(create, options), ...range };
}

export async function seedsOfModule(task: ModuleTask): Promise<Required<ModuleTask["range"]>> {
  const { seed, seeds } = await load(task);
  return { seed, seeds };
}

/**
 * `seedsOfModule` for a thread. Only the message of a failure leaves it, because a DOMException or an error that
 * holds a function cannot.
 */
export const seedsOfModuleInThread = (task: ModuleTask): Promise<Required<ModuleTask["range"]>> =>
  seedsOfModule(task).catch((error: unknown) => Promise.reject(new Error(reasonOf(error))));

/**
 * An error may not survive the way out of the thread, so the `cause` is only the frames of its stack. A text says why
 * the module cannot be used.
 */
export async function trySeedOfModule(task: ModuleTask & { readonly seed: number }): Promise<ModuleOutcome | string> {
  try {
    surveyed ??= load(task).then(surveyApplication);
    const survey = await surveyed;
    const outcome = await trySeed(survey, task.seed);
    const frames = textPropertyOf(outcome.cause, "stack")?.match(/^ +at .*\n?/gm);
    const { forMs, faults } = survey.settings;
    return { ...outcome, cause: frames?.join("").trimEnd(), window: { forMs, faults } };
  } catch (error) {
    return reasonOf(error);
  }
}
