/** Searches the seeds of an application for a failure, and reduces that failure to the faults that it needs. */
import { stripVTControlCharacters } from "node:util";
import { GraftError, reasonOf } from "../../../lib/errors.ts";
import { fewerFaults } from "../search/shrink.ts";
import { type ApplicationFault, drawApplicationFaults } from "./faults.ts";
import type { CreateApplication, SimulateOptions, SimulateReport, SimulateSettings } from "./options.ts";
import { simulateSettings } from "./options.ts";
import type { RunFailure } from "./record.ts";
import { type FailedSeed, failureStory } from "./story.ts";
import { runApplication } from "./workload.ts";

export interface SeedOutcome {
  readonly report: SimulateReport;
  readonly failed: FailedSeed | null;
  readonly cause?: unknown;
}

/** The first seed, one in this many after it, and every seed that fails are run twice. */
const REPEAT_EVERY = 10;
const SHRINK_RUNS_MAX = 40;
const ERROR_LENGTH_MAX = 400;

export const NOTHING_TRIED: SimulateReport = { seeds: 0, faults: 0, lostClaims: 0, uncertainWrites: 0 };

export const sumOfReports = (a: SimulateReport, b: SimulateReport): SimulateReport => ({
  seeds: a.seeds + b.seeds,
  faults: a.faults + b.faults,
  lostClaims: a.lostClaims + b.lostClaims,
  uncertainWrites: a.uncertainWrites + b.uncertainWrites,
});

export async function searchSeeds(create: CreateApplication, options?: SimulateOptions): Promise<SimulateReport> {
  const settings = simulateSettings(create, options);
  let sum = NOTHING_TRIED;
  for (let seed = settings.seed; sum.seeds < settings.seeds; seed++) {
    const { report, failed, cause } = await trySeed(settings, seed);
    if (failed !== null) {
      const message = failureStory(failed, "en", `{ seed: ${seed} }`);
      const values = { seed, reason: failed.reason, process: failed.who };
      throw new GraftError("SIMULATION_FAILED", message, values, cause === undefined ? {} : { cause });
    }
    sum = sumOfReports(sum, report);
  }
  return sum;
}

/** The first seed also runs without faults, because they would excuse an error such as LOCK_LOST that the application causes itself. */
export async function trySeed(settings: SimulateSettings, seed: number): Promise<SeedOutcome> {
  const plan = drawApplicationFaults(seed, settings);
  const outcome = await tryPlan(settings, seed, plan);
  if (outcome.failed !== null || seed !== settings.seed || plan.length === 0) return outcome;
  return { ...(await tryPlan(settings, seed, [])), report: outcome.report };
}

async function tryPlan(settings: SimulateSettings, seed: number, plan: ApplicationFault[]): Promise<SeedOutcome> {
  let shown = await runApplication(settings, seed, plan);
  const { counts: report, failure, fingerprint } = shown;
  const outcome = ({ reason, who, cause, detail }: RunFailure, events = shown.events): SeedOutcome => {
    const text = stripVTControlCharacters(detail ?? reasonOf(cause ?? ""));
    const error = text.replace(/\s+/g, " ").trim().slice(0, ERROR_LENGTH_MAX);
    return { report, cause, failed: { seed, reason, who, error, events } };
  };
  // Another run would repeat the real I/O.
  if (failure?.reason === "realIo") return outcome(failure, []);
  if (failure !== null || (seed - settings.seed) % REPEAT_EVERY === 0) {
    const second = await runApplication(settings, seed, plan);
    if (second.failure?.reason === "realIo") return outcome(second.failure, []);
    // A state machine that keeps something outside its state diverges, which says more.
    if (second.fingerprint !== fingerprint && failure?.reason !== "diverges")
      return outcome({ reason: "notRepeatable", who: "setup", cause: (failure ?? second.failure)?.cause }, []);
  }
  if (failure === null) return { report, failed: null };
  let runs = 0;
  const failsAlike = async (faults: Readonly<typeof plan>): Promise<boolean> => {
    if (++runs > SHRINK_RUNS_MAX) return false;
    const record = await runApplication(settings, seed, [...faults]);
    if (record.failure !== null && kindOf(record.failure) === kindOf(failure)) shown = record;
    return shown === record;
  };
  if (plan.length > 0 && !(await failsAlike([])))
    await fewerFaults(plan, async (faults) => faults.length > 0 && failsAlike(faults));
  return outcome(shown.failure ?? failure);
}

/** With fewer faults, the same mistake may show in another replica and with other numbers. */
const kindOf = ({ reason, who, cause }: RunFailure): string => `${reason} ${who === "check"} ${Object(cause).name}`;
