/** Searches the seeds of an application for a failure, and reduces that failure to the faults that it needs. */
import { GraftError, reasonOf } from "../../../lib/errors.ts";
import { emitWarning } from "../../../lib/platform/stderr.ts";
import { propertyOf, textPropertyOf } from "../../../lib/thrown-value.ts";
import { fewerFaults } from "../search/shrink.ts";
import { errorLineOf } from "./blame.ts";
import { withCrashTotals } from "./crash-totals.ts";
import { drawApplicationFaults } from "./fault-plan.ts";
import type { ApplicationFault } from "./faults.ts";
import type { CreateApplication, SimulateOptions, SimulateReport, SimulateSettings } from "./options.ts";
import { hasFaults, simulateSettings } from "./options.ts";
import { foldPolls } from "./polls.ts";
import type { RunFailure, RunRecord } from "./record.ts";
import { firstLines, reportOfTally } from "./report.ts";
import { type FailedSeed, failureStory, type StoryEvent } from "./story.ts";
import { type Survey, surveyApplication } from "./survey.ts";
import { addToTally, emptyTally, type Tally } from "./tally.ts";
import { runApplication } from "./workload.ts";

export interface SeedOutcome {
  readonly tally: Tally;
  readonly failed: FailedSeed | null;
  readonly cause?: unknown;
}

/** The first seed, one in this many after it, and every seed that fails are run twice. */
const REPEAT_EVERY = 10;
const SHRINK_RUNS_MAX = 40;

export async function searchSeeds(create: CreateApplication, options?: SimulateOptions): Promise<SimulateReport> {
  const survey = await surveyApplication(simulateSettings(create, options));
  const { settings } = survey;
  const sum = emptyTally();
  for (let seed = settings.seed; sum.seeds < settings.seeds; seed++) {
    const { tally, failed, cause } = await trySeed(survey, seed);
    if (failed !== null) {
      const message = failureStory(failed, "en", `{ seed: ${seed} }`);
      const values = { seed, reason: failed.reason, process: failed.who };
      throw new GraftError("SIMULATION_FAILED", message, values, cause === undefined ? {} : { cause });
    }
    addToTally(sum, tally);
  }
  const report = reportOfTally(sum, settings, "en");
  // Most tests never read the report. One that has turned the faults off knows that they hit nothing.
  for (const warning of hasFaults(settings) ? firstLines(report.warnings, "en") : [])
    emitWarning(warning, { type: "GraftWarning", code: "GRAFT_SIMULATION" });
  return report;
}

export async function trySeed(survey: Survey, seed: number): Promise<SeedOutcome> {
  const { failed, ...outcome } = await runSeed(survey, seed);
  return { ...outcome, failed: failed && { ...failed, raisedDefaults: survey.raisedDefaults } };
}

/**
 * The first seed also runs without faults, because they would excuse an error such as LOCK_LOST that the
 * application causes itself.
 */
async function runSeed(survey: Survey, seed: number): Promise<SeedOutcome> {
  const { settings, failure } = survey;
  if (hasLeftSimulation(failure)) return failedOutcome(seed, { ...emptyTally(), seeds: 1 }, failure);
  const plan = drawApplicationFaults(seed, survey);
  const outcome = await tryPlan(settings, seed, plan);
  if (outcome.failed !== null || seed !== settings.seed || plan.length === 0) return outcome;
  const withoutFaults = await tryPlan(settings, seed, []);
  return { ...withoutFaults, tally: outcome.tally };
}

async function tryPlan(settings: SimulateSettings, seed: number, plan: ApplicationFault[]): Promise<SeedOutcome> {
  const first = await runApplication(settings, seed, plan);
  const { tally, failure } = first;
  if (hasLeftSimulation(failure)) return failedOutcome(seed, tally, failure);
  let told = first;
  if (failure !== null || (seed - settings.seed) % REPEAT_EVERY === 0) {
    const second = await runApplication({ ...settings, isForStory: failure !== null }, seed, plan);
    if (hasLeftSimulation(second.failure)) return failedOutcome(seed, tally, second.failure);
    const difference = firstDifference(first.events, second.events);
    if (difference !== undefined) {
      const cause = (first.failure ?? second.failure)?.cause;
      return failedOutcome(seed, tally, { reason: "notRepeatable", who: "setup", cause }, { difference });
    }
    told = second;
  }
  if (first.failure === null) return { tally, failed: null };
  const shown = await withFewestFaults(told, first.failure, seed, plan);
  const shownFailure = withWokenDead(shown.failure ?? first.failure, shown.events);
  const story = { events: withCrashTotals(foldPolls(shown.events)), mayLackAwait: mayLackAwait(shown) };
  return failedOutcome(seed, tally, shownFailure, story);
}

/** Code such as `redis.multi().hset()` takes the promise that a method of a service returns for its result. */
function mayLackAwait({ tally, failure }: RunRecord): boolean {
  const names = [failure?.cause, propertyOf(failure?.cause, "cause")].map((error) => propertyOf(error, "name"));
  return tally.services.size > 0 && tally.faults === 0 && names.includes("TypeError");
}

/** Such a run is not repeated, because another one would repeat its real I/O. */
const hasLeftSimulation = (
  failure: RunFailure | null,
): failure is RunFailure & { readonly reason: "realIo" | "foreignClient" } =>
  failure?.reason === "realIo" || failure?.reason === "foreignClient";

/** The texts of the events are not compared, because they may hold random ids that steer nothing. */
function firstDifference(first: readonly StoryEvent[], second: readonly StoryEvent[]): FailedSeed["difference"] {
  for (let at = 0; at < Math.max(first.length, second.length); at++) {
    const one = first[at] ?? null;
    const other = second[at] ?? null;
    if (one?.atMs !== other?.atMs || one?.who !== other?.who || one?.type !== other?.type) return [one, other];
  }
  return undefined;
}

/** Returns the run with the fewest faults that still fails in the same way. */
async function withFewestFaults(
  failed: RunRecord,
  failure: RunFailure,
  seed: number,
  plan: readonly ApplicationFault[],
): Promise<RunRecord> {
  let smallest = failed;
  let runs = 0;
  const failsAlike = async (faults: readonly ApplicationFault[]): Promise<boolean> => {
    if (++runs > SHRINK_RUNS_MAX) return false;
    const record = await runApplication(failed.settings, seed, [...faults]);
    if (record.failure !== null && kindOf(record.failure) === kindOf(failure)) smallest = record;
    return smallest === record;
  };
  if (plan.length > 0 && !(await failsAlike([])))
    await fewerFaults(plan, async (faults) => faults.length > 0 && failsAlike(faults));
  return smallest;
}

/** With fewer faults, the same mistake may show in another replica and with other numbers. */
const kindOf = ({ reason, who, cause }: RunFailure): string =>
  `${reason} ${who === "check"} ${textPropertyOf(cause, "name")}`;

/** A real process does nothing after its death, so an error that follows such a step may be the fault of a fake. */
function withWokenDead(failure: RunFailure, events: readonly StoryEvent[]): RunFailure {
  const woken = events.find(({ type }) => type === "wokenDead");
  const isThrown = failure.reason === "error" || failure.reason === "unhandled";
  return woken !== undefined && isThrown ? { ...failure, reason: "wokenDead", who: woken.who } : failure;
}

function failedOutcome(seed: number, tally: Tally, failure: RunFailure, story: Partial<FailedSeed> = {}): SeedOutcome {
  const { reason, who, cause, detail } = failure;
  const error = errorLineOf(detail ?? reasonOf(cause ?? ""));
  return { tally, cause, failed: { seed, reason, who, error, events: [], ...story } };
}
