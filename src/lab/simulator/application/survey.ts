/**
 * Runs an application once without faults, and records what it does and when. The faults of all seeds
 * are drawn from this survey.
 *
 * Invariant: the survey depends on the options but not on `seed` or `seeds`, so a seed means the same
 * faults alone as among others.
 */
import { JOBS_PREFIX } from "../../../lib/client/jobs/records.ts";
import { extendedCommands } from "../../../lib/wire/store-codec.ts";
import type { ExecutedCommand } from "../environment/checkers.ts";
import { generalAimsOf, type ReplicaMoment, stepAimsOf, WRITE_STEP } from "./moments.ts";
import { calmMsFor, hasFaults, type SimulateSettings } from "./options.ts";
import type { RunFailure } from "./record.ts";
import type { RaisedDefault } from "./story.ts";
import { observeApplication } from "./workload.ts";

/** The moments of the survey that match one aim. */
export interface SurveyedAim {
  readonly aim: string;
  /** Null for an aim that matches the moments of any work. */
  readonly work: string | null;
  readonly isCall: boolean;
  readonly timesMs: readonly number[];
}

export interface Survey {
  /** The settings, with the defaults of `forMs` and `calmMs` fitted to the application. */
  readonly settings: SimulateSettings;
  readonly raisedDefaults: readonly RaisedDefault[];
  /** The aims that have a moment within `forMs`. */
  readonly aims: readonly SurveyedAim[];
  /** The TTLs of the clients' leases, and the time limits of their calls. */
  readonly clientLimitsMs: readonly number[];
  /** The longest TTL of a key or a `once` that a freeze may outlast, or 0. */
  readonly longestTtlMs: number;
  /** A failure ends the survey early. Most failures are left to the seeds, which shrink and tell them. */
  readonly failure: RunFailure | null;
}

const SURVEY_SEED = 0;
/**
 * The default of `forMs` grows to reach a step that first occurs by this time: a minute, and the
 * time in which a tick starts.
 */
const FIRST_STEP_MS_MAX = 62_000;
/** Faults go on for this long after such a step, so that they also reach the replica that takes the work over. */
export const AFTER_STEP_MS = 10_000;
const TTL_MS_MAX = 120_000;

export async function surveyApplication(given: SimulateSettings): Promise<Survey> {
  if (!hasFaults(given))
    return { settings: given, raisedDefaults: [], aims: [], clientLimitsMs: [], longestTtlMs: 0, failure: null };
  const aims = new Map<string, SurveyedAim & { readonly timesMs: number[] }>();
  let forMs = given.forMs;
  let longestTtlMs = 0;

  function onMoment(moment: ReplicaMoment, atMs: number): void {
    const general = generalAimsOf(moment).map((aim) => ({ aim, work: null }));
    for (const { aim, work } of [...general, ...stepAimsOf(moment)]) {
      const surveyed = aims.get(aim) ?? { aim, work, isCall: moment.call !== undefined, timesMs: [] };
      aims.set(aim, surveyed);
      surveyed.timesMs.push(atMs);
      // Shards write their own records at any time, and a write of the application is followed
      // by a step for its answer.
      const isNewStep = surveyed.timesMs.length === 1 && moment.step !== WRITE_STEP;
      const isInReach = given.isDefault.forMs && atMs <= FIRST_STEP_MS_MAX;
      if (isNewStep && isInReach && atMs >= given.forMs) forMs = Math.floor(atMs + AFTER_STEP_MS);
    }
  }

  function onCommand(executed: ExecutedCommand): void {
    longestTtlMs = Math.max(longestTtlMs, ...ttlsOf(executed).filter((ttlMs) => ttlMs <= TTL_MS_MAX));
  }

  const surveyMs = given.isDefault.forMs ? FIRST_STEP_MS_MAX + AFTER_STEP_MS : given.forMs;
  const record = await observeApplication({ ...given, forMs: surveyMs }, SURVEY_SEED, { onMoment, onCommand });
  const clientLimitsMs = [...record.clientLimitsMs];
  // The key of a dead replica may keep the others from working until it expires.
  const calmMs = given.isDefault.calmMs ? Math.max(calmMsFor(clientLimitsMs), 2 * longestTtlMs) : given.calmMs;
  const reached = Array.from(aims.values(), (aim) => ({ ...aim, timesMs: aim.timesMs.filter((ms) => ms < forMs) }));
  const hasSchedules = [...record.tally.work.values()].some(({ kind }) => kind === "schedule");
  const settings = { ...given, forMs, calmMs, hasSchedules };
  const raised = (["forMs", "calmMs"] as const).filter((option) => settings[option] > given[option]);
  return {
    settings,
    raisedDefaults: raised.map((option) => ({ option, fromMs: given[option], toMs: settings[option] })),
    aims: reached.filter(({ timesMs }) => timesMs.length > 0),
    clientLimitsMs,
    longestTtlMs,
    failure: record.failure,
  };
}

/** Returns the TTLs that a command of the application sets. */
function ttlsOf({ kind, command }: ExecutedCommand): number[] {
  const decoded = kind === "client" || kind === "extended" ? extendedCommands.decode(command) : null;
  const writes = [...(decoded?.transaction?.writes ?? []), ...(decoded?.increment ? [decoded.increment] : [])];
  const ownWrites = writes.filter(({ key }) => !key.startsWith(JOBS_PREFIX));
  return [...ownWrites.map(({ ttlMs }) => ttlMs), decoded?.release?.keepMs ?? 0];
}
